/** Named timestamps on any branch. They are dropped when another cluster is loaded. */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import type { SavedBookmark } from '../../protocol/autosave.ts';
import type { Micros } from '../../protocol/events.ts';
import { timeText } from '../narration/time-text.ts';
import { type Lens, useWorld } from '../state/cluster-store.ts';
import { lookAt, showBranch } from './time-control.ts';

export interface Bookmark {
  id: number;
  name: string;
  at: Micros;
  branch: number;
  /** The view that was open; null for an imported bookmark. */
  lens: Lens | null;
}

interface BookmarkState {
  /** In order of time. */
  list: readonly Bookmark[];
  worldNumber: number;
}

export const useBookmarks = create<BookmarkState>()(() => ({ list: [], worldNumber: -1 }));

let last = 0;

/** Returns the bookmarks of the loaded cluster. */
export function bookmarksOf(state: BookmarkState, worldNumber: number): readonly Bookmark[] {
  return state.worldNumber === worldNumber ? state.list : none;
}
const none: readonly Bookmark[] = [];

/** Returns the name of a bookmark that the user has not named. */
export function usualName(at: Micros): string {
  const time = timeText(at, 1);
  return t`Moment ${time}`;
}

/** Bookmarks the moment that is shown and returns the bookmark's id. */
export function addBookmark(name?: string): number {
  const { snapshot, branch, worldNumber, lens } = useWorld.getState();
  const at = snapshot?.now ?? 0;
  last += 1;
  const bookmark = { id: last, name: name ?? usualName(at), at, branch, lens };
  const list = [...bookmarksOf(useBookmarks.getState(), worldNumber), bookmark].sort((a, b) => a.at - b.at);
  useBookmarks.setState({ list, worldNumber });
  return last;
}

/** Imports the bookmarks of a shared or autosaved session. */
export function takeBookmarks(marks: readonly SavedBookmark[]): void {
  const { branch: shown, worldNumber } = useWorld.getState();
  const list = marks.map(({ at, name, branch = shown }) => ({ id: ++last, name, at, branch, lens: null }));
  useBookmarks.setState({ list: list.sort((a, b) => a.at - b.at), worldNumber });
}

/** Returns the bookmarks of all branches, for sharing and autosave. */
export function marksNow(): SavedBookmark[] {
  const all = bookmarksOf(useBookmarks.getState(), useWorld.getState().worldNumber);
  return all.map(({ at, name, branch }) => ({ at, name, branch }));
}

export function renameBookmark(id: number, name: string): void {
  useBookmarks.setState(({ list }) => ({ list: list.map((one) => (one.id === id ? { ...one, name } : one)) }));
}

export function removeBookmark(id: number): void {
  useBookmarks.setState(({ list }) => ({ list: list.filter((one) => one.id !== id) }));
}

/** Shows it: its branch, and its moment there. */
export async function goToBookmark({ branch, at }: Bookmark): Promise<void> {
  if (useWorld.getState().branch !== branch) await showBranch(branch);
  await lookAt({ at });
}
