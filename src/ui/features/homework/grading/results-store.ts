/** The class that is being graded. It lasts as long as the tab, and is never stored, because it holds students' names. */
import { create } from 'zustand';
import type { Assignment } from '../../../../course/grading/assignment.ts';
import type { GradedResult, MarkingScheme, RejectedFile } from '../../../../course/grading/roster.ts';
import { protectWork } from '../../../state/unsaved-work.ts';
import type { Sorting } from './roster-order.ts';

export interface ResultFile {
  file: string;
  text: string;
  /** As the result states it. It serves only to look for the teacher's copy. */
  assignment: Pick<Assignment, 'id' | 'title'>;
}

/** An assignment that the results could be graded against. */
export interface Copy {
  assignment: Assignment;
  /** Null for one of the teacher's own, in this browser. */
  file: string | null;
}

export interface ClassResults {
  copy: (Copy & { scheme: MarkingScheme }) | null;
  /** The assignment files among the added ones. */
  foundCopies: readonly Copy[];
  results: readonly ResultFile[];
  /** The files that are neither results nor assignments. */
  unusable: readonly RejectedFile[];
  /** The outcomes of the first of `results`, in their order. The others are waiting. */
  graded: readonly (GradedResult | RejectedFile)[];
  /** The number of drops that are being read. */
  reading: number;
  /** The teacher or a failure has stopped the grading. */
  isStopped: boolean;
  failure: string;
  sorting: Sorting;
  /** The students whose details are shown. */
  expanded: readonly GradedResult['result'][];
}

export const noClass: ClassResults = {
  copy: null,
  foundCopies: [],
  results: [],
  unusable: [],
  graded: [],
  reading: 0,
  isStopped: false,
  failure: '',
  sorting: { column: 'name', isDescending: false },
  expanded: [],
};

export const useClassResults = create<ClassResults>()(() => noClass);

// The results are never stored, so Reload and a Back that leaves the site ask first.
protectWork(() => useClassResults.getState().results.length > 0);
