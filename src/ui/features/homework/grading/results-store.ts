/** The store for the class that is being graded. It is never persisted, because it holds students' names. */
import { create } from 'zustand';
import type { Assignment } from '../../../../course/grading/assignment.ts';
import type { GradedResult, MarkingScheme, RejectedFile } from '../../../../course/grading/roster.ts';
import { protectWork } from '../../../state/unsaved-work.ts';
import type { Sorting } from './roster-order.ts';

export interface ResultFile {
  file: string;
  text: string;
  /** The assignment that the file claims to belong to. It is only used to find the teacher's copy. */
  assignment: Pick<Assignment, 'id' | 'title'>;
}

/** An assignment that the results could be graded against. */
export interface AssignmentCopy {
  assignment: Assignment;
  /** The file name, or null if the teacher's assignment is stored in this browser. */
  file: string | null;
}

export interface ClassResults {
  /** The teacher's copy of the assignment, which all results are graded against. Null until one is chosen. */
  copy: (AssignmentCopy & { scheme: MarkingScheme }) | null;
  /** The assignment files among the added ones. */
  foundCopies: readonly AssignmentCopy[];
  results: readonly ResultFile[];
  /** The files that are neither results nor assignments. */
  unusable: readonly RejectedFile[];
  /** `graded[i]` is the outcome of `results[i]`. The remaining results are waiting. */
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

const initialState: ClassResults = {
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

export const useClassResults = create<ClassResults>()(() => initialState);
const { getState: get, setState: set } = useClassResults;

export const clearClass = (): void => set({ ...initialState, reading: get().reading });
export const reportClassFailure = (failure: string): void => set({ failure });

export async function whileReading(read: () => Promise<void>): Promise<void> {
  set({ reading: get().reading + 1, failure: '' });
  try {
    await read();
  } catch (error) {
    reportClassFailure((error as Error).message);
  } finally {
    set({ reading: get().reading - 1 });
  }
}

export function addClassFiles(
  results: readonly ResultFile[],
  copies: readonly AssignmentCopy[],
  unusable: readonly RejectedFile[],
): void {
  const isStillUnusable = ({ file }: RejectedFile): boolean =>
    ![...results, ...copies].some((one) => one.file === file);
  set((state) => ({
    results: [...state.results, ...results.filter((one) => !state.results.some((old) => isSameFile(old, one)))],
    foundCopies: replacingByName(state.foundCopies, copies),
    unusable: replacingByName(state.unusable.filter(isStillUnusable), unusable),
    isStopped: false,
  }));
}

/** Detects duplicates, so that adding a folder again adds only its new files. */
const isSameFile = (a: ResultFile, b: ResultFile): boolean => a.file === b.file && a.text === b.text;

function replacingByName<Entry extends { file: string | null }>(
  old: readonly Entry[],
  added: readonly Entry[],
): Entry[] {
  return [...old.filter(({ file }) => !added.some((one) => one.file === file)), ...added];
}

/** Starts the grading over, against this copy. */
export function adoptCopy(copy: AssignmentCopy, scheme: MarkingScheme): void {
  set({ copy: { ...copy, scheme }, graded: [], expanded: [], isStopped: false, failure: '' });
}

export const rejectCopy = (failure: string): void => set({ copy: null, graded: [], failure });
export const forgetCopy = (): void => rejectCopy('');

export const addGraded = (outcome: GradedResult | RejectedFile): void => set({ graded: [...get().graded, outcome] });
export const failGrading = (failure: string): void => set({ isStopped: true, failure });
export const toggleGrading = (): void => set({ isStopped: !get().isStopped, failure: '' });
export const sortRoster = (sorting: Sorting): void => set({ sorting });

export function setStudentExpanded(result: GradedResult['result'], isExpanded: boolean): void {
  set(({ expanded }) => ({ expanded: isExpanded ? [...expanded, result] : expanded.filter((one) => one !== result) }));
}

// The results are never stored, so Reload and a Back that leaves the site ask first.
protectWork(() => useClassResults.getState().results.length > 0);
