/** Stores the user's bookmarks: named times on any branch of the history. Loading another cluster drops them. */

import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import type { SavedBookmark } from '../../protocol/autosave.ts';
import type { Micros } from '../../protocol/events.ts';
import { timeText } from '../narration/time-text.ts';
import { useCluster, type ViewId } from '../state/cluster-store.ts';
import { noteUserWork } from '../state/stored-work.ts';
import { seekTo, showBranch } from './time-control.ts';

export interface Bookmark {
  id: number;
  name: string;
  at: Micros;
  branch: number;
  /** The view that was open; null for an imported bookmark. */
  view: ViewId | null;
}

interface BookmarkState {
  /** The bookmarks are sorted by time. */
  list: readonly Bookmark[];
  sessionNumber: number;
}

export const useBookmarks = create<BookmarkState>()(() => ({ list: [], sessionNumber: -1 }));

let lastId = 0;

export function bookmarksOf(state: BookmarkState, sessionNumber: number): readonly Bookmark[] {
  return state.sessionNumber === sessionNumber ? state.list : NO_BOOKMARKS;
}
const NO_BOOKMARKS: readonly Bookmark[] = [];

export function defaultName(at: Micros): string {
  const time = timeText(at, 1);
  return t`Bookmark ${time}`;
}

/** Bookmarks the time that is shown and returns the bookmark's id. */
export function addBookmark(): number {
  const { snapshot, branch, sessionNumber, view } = useCluster.getState();
  const at = snapshot?.now ?? 0;
  lastId += 1;
  const bookmark = { id: lastId, name: defaultName(at), at, branch, view };
  const list = [...bookmarksOf(useBookmarks.getState(), sessionNumber), bookmark].sort((a, b) => a.at - b.at);
  useBookmarks.setState({ list, sessionNumber });
  noteUserWork();
  return lastId;
}

/** Imports the bookmarks of a shared or autosaved session. */
export function importBookmarks(marks: readonly SavedBookmark[]): void {
  const { branch: shown, sessionNumber } = useCluster.getState();
  const list = marks.map(({ at, name, branch = shown }) => ({ id: ++lastId, name, at, branch, view: null }));
  useBookmarks.setState({ list: list.sort((a, b) => a.at - b.at), sessionNumber });
}

/** Returns the bookmarks of all branches, for sharing and autosave. */
export function exportBookmarks(): SavedBookmark[] {
  const all = bookmarksOf(useBookmarks.getState(), useCluster.getState().sessionNumber);
  return all.map(({ at, name, branch }) => ({ at, name, branch }));
}

export function renameBookmark(id: number, name: string): void {
  useBookmarks.setState(({ list }) => ({ list: list.map((one) => (one.id === id ? { ...one, name } : one)) }));
  noteUserWork();
}

export function removeBookmark(id: number): void {
  useBookmarks.setState(({ list }) => ({ list: list.filter((one) => one.id !== id) }));
  noteUserWork();
}

export async function goToBookmark({ branch, at }: Bookmark): Promise<void> {
  if (useCluster.getState().branch !== branch) await showBranch(branch);
  await seekTo({ at });
}
