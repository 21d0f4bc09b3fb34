/** The failure test's panel and its report. The first screen reads this; `actions/failure-test.ts`, which loads later, writes it. */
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

/** The title of the problem, and the texts of the changed files by their keys in `Start.files`. */
export interface AppliedFix {
  title: string;
  before: Record<string, string>;
  after: Record<string, string>;
}

interface FailureTestState {
  /** The inspector and the History lie over the panel. */
  isOpen: boolean;
  /** Resolves when the imported stack has been deployed. Before that, a test would miss services. */
  deployment: Promise<CommandEnd> | null;
  /** Null unless a test is running. */
  progress: FailureTestProgress | null;
  result: TestResult | null;
  /** The problem whose details are shown, and whose services the Application view marks. */
  selected: ProblemId | null;
  /** The stack is being imported and deployed again, and a test follows. */
  isImporting: boolean;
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
  isImporting: false,
  applied: [],
  error: '',
}));
