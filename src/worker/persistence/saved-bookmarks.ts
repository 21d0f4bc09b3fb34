/** Sorts the page's bookmarks into the branches of a shared session, and collects them again. */

import type { Mark } from '../../protocol/autosave.ts';
import type { Micros } from '../../protocol/events.ts';
import type { SavedRun, SharedMoment } from './saved-session.ts';

/** `shown` is the id of the branch that is shown. A bookmark after the end of its saved run is left out. */
export function withMarks(moment: SharedMoment, marks: readonly Mark[], shown: number): SharedMoment {
  const marked = <Run extends SavedRun>(run: Run, id: number): Run => {
    const own = marks.filter(({ at, branch = shown }) => branch === id && at <= run.at);
    return own.length > 0 ? { ...run, marks: own.map(({ at, name }) => ({ at, name })) } : run;
  };
  const branches = moment.branches?.map((branch) => marked(branch, branch.id));
  return { ...marked(moment, shown), ...(branches && { branches }) };
}

export function marksOf({ marks = [], branches }: SharedMoment): readonly Mark[] {
  if (!branches) return marks;
  return branches.flatMap(({ id, marks: own = [] }) => own.map(({ at, name }) => ({ at, name, branch: id })));
}

/** Moves bookmarks along with a replay in which everything happens later. */
export function delayed(marks: readonly Mark[], delay: Micros): Mark[] {
  return marks.map((mark) => ({ ...mark, at: mark.at + delay }));
}
