/** The report of a failure test: experiments that ran on copies of a cluster. Its sentences are in the user's language. */
import type { Micros } from './events.ts';
import type { FindingCode } from './finding.ts';
import type { ProblemId, Severity } from './stack-problems.ts';

/** `start` only waits for the services. `leader` is the failure of the leader's node, and `node` that of any other. */
export type ExperimentKind =
  | 'start'
  | 'leader'
  | 'node'
  | 'drain'
  | 'crash'
  | 'update'
  | 'second-crash'
  | 'broken-release'
  | 'restart'
  | 'zone'
  | 'placement';

export interface FailureTestOptions {
  /** The seconds for which a service may have no running task. Absent: 120. */
  maxOutage?: number;
  /** With `error`, risks are reported and fail nothing. Absent: `risk`. */
  failOn?: Severity;
}

/** A line of a stack file. `file` is absolute or below the home folder, and lines count from 1. */
export interface FilePlace {
  file: string;
  line: number;
}

/** One reason why an experiment failed. */
export interface Failure {
  is: 'tasks-missing' | 'requests-failing' | 'data-lost' | 'requests-lost' | 'two-writers' | 'long-outage';
  problem: ProblemId;
  /** The name of the service that has to change. */
  service: string;
  /** The names of the services that suffer with it, because they call it. */
  callers: readonly string[];
  symptom: string;
  cause: string;
  /** If no change was tried for it, this is advice. It is empty if there is none. */
  remedy: string;
  /** The finding that gives the cause and the remedy. Null if the diagnosis has none. */
  finding: FindingCode | null;
  /** Null if the service does not come from the stack files that were deployed last. */
  place: FilePlace | null;
  /** The assumptions without which it might not have happened. */
  restsOn: readonly Premise[];
  /** Why the simulator may be to blame. Only the checklist looks for that. */
  excuse?: string;
}

export interface Premise {
  /** "The test assumes that each node has its own /srv/data." */
  text: string;
  /** The option of `check` that changes it: `--assume bind:/srv/data=shared`. */
  option: string;
}

/** A change to the stack files with which the experiments ran again: the problem went, and no error appeared. */
export interface Fix {
  /** The names of the services that it cures. Their cases have its words as their `remedy`. */
  services: readonly string[];
  /** Its drawbacks, one sentence each: "db is down while node4 is." */
  price: readonly string[];
  /** `diff` has the hunks of a unified diff, without the two lines that name the file. */
  changes: readonly { file: string; diff: string }[];
}

/** All failures of one kind. */
export interface Problem {
  id: ProblemId;
  severity: Severity;
  /** "Data stays behind on a node" */
  title: string;
  /** The first failure of each affected service. `name` lacks the stack's prefix, and `experiment` is an id. */
  cases: readonly (Failure & { name: string; experiment: string })[];
  /** The ids of all experiments that show it. */
  experiments: readonly string[];
  fix: Fix | null;
  /** Why some case has no fix, as when a change was tried and did not help. May be empty. */
  whyNoFix: string;
}

/** An entry under `accept` in a service's `x-swarmscope`. */
export interface Acceptance {
  problem: ProblemId;
  /** The service, without the stack's prefix. */
  name: string;
  reason: string;
  /** False if no experiment showed that problem. */
  applies: boolean;
  place: FilePlace | null;
}

/** How far a service was tested. */
export interface Coverage {
  /** The service, without the stack's prefix. */
  name: string;
  tasks: boolean;
  requests: boolean;
  /** Null if it is not known to keep any. */
  data: boolean | null;
}

export interface Experiment {
  /** `KIND:SUBJECT` */
  id: string;
  kind: ExperimentKind;
  /** The name of a node, a service or a zone. Empty for `start` and `restart`. */
  subject: string;
  /** "node4 fails" */
  title: string;
  passed: boolean;
  failures: readonly Failure[];
  /** Failures that do not fail it: accepted ones, and risks with `failOn: 'error'`. Absent: none. */
  tolerated?: readonly Failure[];
  /** Virtual seconds until every service was back. Null if one did not come back. */
  recoverySeconds: number | null;
  /** The swarm was still at work on a service when the test gave up, so it may yet come back. */
  isCutOff?: true;
  /** Virtual seconds from the first lost request to the last. */
  interruptionSeconds: number;
  requests: { sent: number; lost: number };
  /** The swarm has no leader afterwards, although its services may run. */
  isLeaderless?: true;
  /** The services that had no running task for a while, and that none of the test's requests reach. */
  untested?: readonly string[];
  /** The figures in a few words: "back in 19 s, 12 requests lost in 14 s". */
  summary: string;
}

export interface FailureReport {
  /** The stack's name, or the scenario's title. */
  name: string;
  /** The virtual time at which the cluster was copied. */
  at: Micros;
  seed: number;
  passed: boolean;
  /** "shop has 1 error and 2 risks." */
  headline: string;
  /** The worst failure in a sentence. If all passed, it is empty or names a node without which no leader is left. */
  lead: string;
  /** Errors come first. Accepted cases are left out. */
  problems: readonly Problem[];
  acceptances: readonly Acceptance[];
  coverage: readonly Coverage[];
  /** In the order in which they ran. */
  experiments: readonly Experiment[];
  /** Everything that the results rest on, one sentence each: what the import supplied, inferred calls, and the traffic. */
  assumptions: readonly string[];
  /** "7 dependencies, 2 variables, 1 node label". Empty if nothing was supplied or inferred. */
  assumed: string;
  /** Says that the real images did not run. */
  caveat: string;
}

export interface FailureTestProgress {
  done: number;
  total: number;
  /** Of the experiment that is running. */
  title: string;
  /** The experiments are over, and `done` and `total` count the problems whose remedies are tried. */
  isRemedy?: true;
}
