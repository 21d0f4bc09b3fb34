/** The checklist: the failure test's result as five promises that a stack keeps or breaks. Its sentences are in the user's language. */
import type { FilePlace, Fix } from './failure-test.ts';
import type { ProblemId } from './stack-problems.ts';

export const PROMISES = ['answers', 'survives', 'data', 'updates', 'rollback'] as const;
export type PromiseId = (typeof PROMISES)[number];

/** The failure that breaks a promise. */
export interface Breach {
  problem: ProblemId;
  /** The name of the service that has to change. */
  service: string;
  /** The id of the experiment that shows it. */
  experiment: string;
  /** "If node3 fails, db loses its data." */
  lead: string;
  /** The caption's second line. */
  rest: string;
  cause: string;
  /** The advice if no change can be offered. May be empty. */
  advice: string;
  place: FilePlace | null;
}

export interface PromiseVerdict {
  id: PromiseId;
  /**
   * `open`: nothing has failed, but a part could not be tried. `assumed`: it held, but only with `standIns`.
   * `untested`: the stack gives nothing to try, or does not run.
   */
  state: 'waiting' | 'kept' | 'assumed' | 'open' | 'broken' | 'untested';
  /** Says which cases were tried and which were not, or why none was. */
  note: string;
  /** The services on which it rests, and whose real programs did not run. */
  standIns: readonly string[];
  breach?: Breach;
  /** No request of the test has written anything. */
  isReadOnly?: true;
  /** It is judged once one of these services, by id, holds data. */
  awaitsData?: readonly string[];
}

export interface Checklist {
  stack: string;
  /** The host that has the stack's files. */
  host: string;
  /** The texts in their folder at the time of the test, by their paths from the home folder. */
  project: Readonly<Record<string, string>>;
  /** In the order of `PROMISES`. */
  verdicts: readonly PromiseVerdict[];
}

/** The texts of stack files, by their paths from the home folder. */
export interface FixedFiles {
  before: Record<string, string>;
  after: Record<string, string>;
}

/** A change with which the experiments ran again on a copy: the breach went, and no error appeared. */
export interface Remedy extends Omit<Fix, 'services'> {
  /** "Store it on NFS" */
  label: string;
  /** Its gain and its price in a few words. */
  summary: string;
  words: string;
  /** The commands that must run before the files are deployed. */
  commands: readonly string[];
  /** Those that must run after it. */
  afterwards: readonly string[];
  files: FixedFiles;
}

export interface Remedies {
  remedies: readonly Remedy[];
  /** Why there is none. May be empty. */
  whyNone: string;
}

/** Returns the promise to work on: the first broken one, once all before it are judged. */
export function goalOf({ verdicts }: Checklist): PromiseVerdict | undefined {
  const first = verdicts.find(({ state }) => state === 'broken' || state === 'waiting');
  return first?.breach && first;
}
