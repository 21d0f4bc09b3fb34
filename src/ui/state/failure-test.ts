/** Stores the state of the failure test, which injects faults into a stack. `actions/failure-test.ts` runs it. */
import { create } from 'zustand';
import type { FailureReport, FailureTestProgress } from '../../protocol/failure-test.ts';
import type { ProblemId } from '../../protocol/stack-problems.ts';
import type { CommandEnd } from './command-ends.ts';

export interface TestResult {
  report: FailureReport;
  /** The branch that was tested. */
  branch: number;
  /** A service or a node of that branch has been changed since. */
  isOutdated: boolean;
  /** The ids of the experiments that were repeated, by the branch that shows each. */
  watched: Readonly<Record<number, string>>;
}

/** The title of the problem, and the texts of the changed files by their paths. */
export interface AppliedFix {
  title: string;
  before: Record<string, string>;
  after: Record<string, string>;
}

interface FailureTestState {
  /** The panel is open, although the inspector or the History may cover it. */
  isOpen: boolean;
  /** Resolves when the imported stack has been deployed. Before that, a test would miss services. */
  deployment: Promise<CommandEnd> | null;
  /** Null unless a test is running. */
  progress: FailureTestProgress | null;
  result: TestResult | null;
  /** The problem whose details are shown, and whose services the Application view marks. */
  selected: ProblemId | null;
  /** The stack is being deployed again, and a test follows. */
  isDeploying: boolean;
  /** The fixes that led to this cluster, oldest first. */
  applied: readonly AppliedFix[];
  /** Why the last request failed. May be empty. */
  error: string;
}

export const useFailureTest = create<FailureTestState>()(() => ({
  isOpen: false,
  deployment: null,
  progress: null,
  result: null,
  selected: null,
  isDeploying: false,
  applied: [],
  error: '',
}));

const set = useFailureTest.setState;

export const openTestPanel = (): void => set({ isOpen: true });
export const closeTestPanel = (): void => set({ isOpen: false, error: '' });
export const selectProblem = (selected: ProblemId): void => set({ selected });
export const setTestError = (error: string): void => set({ error });
export const resetFailureTest = (): void => set(useFailureTest.getInitialState());

export const noteDeployment = (deployment: Promise<CommandEnd> | null): void => set({ deployment });
export const beginTest = (): void => set({ progress: { done: 0, total: 0, title: '' }, error: '' });
export const endTest = (): void => set({ progress: null });

/** A served cluster may be tested by another page, whose progress is ignored. */
export function noteTestProgress(progress: FailureTestProgress): void {
  if (useFailureTest.getState().progress) set({ progress });
}

/** Closes the panel if it has neither a report nor a fix to undo. */
export function closeEmptyTestPanel(): void {
  set(({ isOpen, result, applied }) => ({ isOpen: isOpen && (result !== null || applied.length > 0) }));
}

export function showTestReport(report: FailureReport, branch: number): void {
  set({ result: { report, branch, isOutdated: false, watched: {} }, selected: report.problems[0]?.id ?? null });
}

export function noteWatchedExperiment(branch: number, id: string): void {
  set(({ result }) => ({ result: result && { ...result, watched: { ...result.watched, [branch]: id } } }));
}

export const markReportOutdated = (): void =>
  set(({ result }) => ({ result: result && { ...result, isOutdated: true } }));

export const beginRedeployment = (): void => set({ isDeploying: true, error: '' });
/** The report is dropped, because its files have changed. */
export const noteFixes = (applied: readonly AppliedFix[]): void => set({ applied, result: null });
export const endRedeployment = (): void => set({ isDeploying: false });
