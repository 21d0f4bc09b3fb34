/** Sorts the page's bookmarks into the branches of a shared session, and collects them again. */

import type { SavedBookmark } from '../../protocol/autosave.ts';
import type { Micros } from '../../protocol/events.ts';
import type { SavedRun, SavedSession } from './saved-session.ts';

/** `shown` is the id of the branch that is shown. A bookmark after the end of its saved run is left out, unless `keepsUndone`. */
export function withBookmarks(
  session: SavedSession,
  marks: readonly SavedBookmark[],
  shown: number,
  { keepsUndone = false } = {},
): SavedSession {
  const marked = <Run extends SavedRun>(run: Run, id: number): Run => {
    const own = marks.filter(({ at, branch = shown }) => branch === id && (keepsUndone || at <= run.at));
    return own.length > 0 ? { ...run, marks: own.map(({ at, name }) => ({ at, name })) } : run;
  };
  const branches = session.branches?.map((branch) => marked(branch, branch.id));
  return { ...marked(session, shown), ...(branches && { branches }) };
}

export function bookmarksOf({ marks = [], branches }: SavedSession): readonly SavedBookmark[] {
  if (!branches) return marks;
  return branches.flatMap(({ id, marks: own = [] }) => own.map(({ at, name }) => ({ at, name, branch: id })));
}

/** Moves bookmarks along with a replay in which everything happens later. */
export function delayBookmarks(marks: readonly SavedBookmark[], delay: Micros): SavedBookmark[] {
  return marks.map((mark) => ({ ...mark, at: mark.at + delay }));
}
