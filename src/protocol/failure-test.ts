/** The report of a failure test: experiments that ran on copies of a cluster. Its sentences are in the user's language. */
import type { Micros } from './events.ts';
import type { FindingCode } from './finding.ts';

/** `start` only waits for the services. `leader` is the failure of the leader's node, and `node` that of any other. */
export type ExperimentKind = 'start' | 'leader' | 'node' | 'drain' | 'crash' | 'update';

/** A line of a stack file. `file` is a key of `Start.files`, and lines count from 1. */
export interface FilePlace {
  file: string;
  line: number;
}

/** One reason why an experiment failed. */
export interface Failure {
  is: 'tasks-missing' | 'requests-failing' | 'data-lost' | 'requests-lost' | 'two-writers' | 'long-outage';
  /** The name of the service that has to change. */
  service: string;
  /** The names of the services that suffer with it, because they call it. */
  callers: readonly string[];
  symptom: string;
  cause: string;
  remedy: string;
  /** The finding that gives the cause and the remedy. Null if the diagnosis has none. */
  finding: FindingCode | null;
  /** Null if the service does not come from an imported file. */
  place: FilePlace | null;
}

export interface Experiment {
  /** `KIND:SUBJECT` */
  id: string;
  kind: ExperimentKind;
  /** The name of a node or a service. Empty for `start`. */
  subject: string;
  /** "node4 fails" */
  title: string;
  passed: boolean;
  failures: readonly Failure[];
  /** Virtual seconds until every service was back. Null if one did not come back. */
  recoverySeconds: number | null;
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
  /** "shop survives 8 of 11 failures." */
  headline: string;
  /** The worst failure in a sentence. If all passed, it is empty or names a node without which no leader is left. */
  lead: string;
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
}
