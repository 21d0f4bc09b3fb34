/**
 * What if: an experiment that repeats one action on many copies of a cluster, with and without a change.
 * A *line* is a shell command for a manager, `HOST: COMMAND`, `!FAULT` as in a lesson, or `wait SECONDS`.
 */

import type { Micros } from './events.ts';
import type { Fault } from './faults.ts';
import type { DataLoss, Outcome } from './outcome.ts';

/** The cluster to copy, and the action to repeat on it. */
export type Subject =
  /** The recorded inputs of the shown branch from the index `from` up to, but without, `to`. */
  | { is: 'history'; from: number; to: number }
  /**
   * A new cluster from the scenario of the one that is shown. A lesson so gives everybody the same answer.
   * With `only`, a run ends with the election, and has no other measure.
   */
  | { is: 'scenario'; setup: readonly string[]; action: readonly string[]; only?: 'election' | undefined }
  /** One of the ready questions. */
  | { is: 'ready'; id: string }
  /** A new swarm, of whose managers the leader and `killed - 1` others lose power. */
  | { is: 'managers'; managers: number; killed: number };

/** When a change's lines run, in relation to the action. */
export const TIMINGS = ['before', 'instead', 'after'] as const;
export type Timing = (typeof TIMINGS)[number];

export interface Change {
  name: string;
  lines: readonly string[];
  /** By default, before. */
  timing?: Timing | undefined;
}

export interface Question {
  /** By default, the latest action. */
  subject?: Subject | undefined;
  changes: readonly Change[];
  /** Lines that take the place of the subject's action, to show what a change costs in another situation. */
  instead?: readonly string[] | undefined;
  /** The runs of each variant. A large cluster gets fewer. */
  runs?: number | undefined;
}

/** A question as the page's menus state it, and as a link holds it. What is absent is chosen to fit. */
export interface Inquiry {
  subject?: Subject | undefined;
  /** Without a subject, it is about the latest action that has these effects (`Repeatable`). */
  about?: readonly string[] | undefined;
  /** The id of one of the offered settings, and of one of its values. The value of `commands` is a `Timing`. */
  setting?: string | undefined;
  value?: string | undefined;
  /** The text of the setting `commands`. */
  commands?: string | undefined;
  /** It is about the setting's price, in place of the subject's action. */
  isPrice?: boolean | undefined;
  /** The node or service that fails, and how, in place of the subject's own. With `FAILURE`, the two are compared. */
  target?: string | undefined;
  failure?: FailureKind | undefined;
  /** The runs that are being watched. */
  dots?: readonly RunRef[] | undefined;
}

/** The failures that the question's menus offer. A crash hits a task of a service, and the others hit a node. */
export const FAILURE_KINDS = [
  'power-off',
  'cable-cut',
  'daemon-stop',
  'disk-lost',
  'drain',
  'container-crash',
] as const;
export type FailureKind = (typeof FAILURE_KINDS)[number];

export interface Failure {
  kind: FailureKind;
  target: string;
}

/** These stand in the menu beside the settings. */
export const FAILURE = 'failure';
export const COMMANDS = 'commands';
export const NOTHING = 'nothing';
export const MANAGERS_TABLE = 'managers-table';
/** The table also has an id among the ready questions. */
export const TABLE_ID = 'quorum';

export const DEFAULT_RUNS = 50;
export const MAX_RUNS = 500;
export const MAX_CHANGES = 7;
export const MAX_LINES = 100;
export const MAX_MANAGERS = 7;
/** A line that has not returned after this long is interrupted. */
export const COMMAND_MINUTES = 5;

/** A service cannot work without this host: it is the server of a volume, or the only node that a constraint allows. */
export interface Dependency {
  service: string;
  host: string;
  by: 'storage' | 'constraint';
}

export interface Run extends Outcome {
  /** Those that hold in the end. */
  dependencies: readonly Dependency[];
  /** For each task on the hosts that the action hit, the name of its service. */
  hit: readonly string[];
  hitsLeader: boolean;
  /** The services that the change has removed or left with no desired task. Such a run never recovers. */
  shutDown?: readonly string[];
  /** The services that the change has left without a published port. The clients no longer call them. */
  unpublished?: readonly string[];
  /** Docker's or the simulator's error, if the repeated action failed. */
  error?: string;
}

export interface Variant {
  name: string;
  timing: Timing;
  runs: Run[];
  /** The services that lacked tasks before the action, and had them without the change. */
  broken: readonly string[];
  /** The data that making the change has cost. With `isMoved`, it has put the service on shared storage, which is empty. */
  losses: readonly (DataLoss & { isMoved: boolean })[];
  /** A line that was interrupted, because it had not returned in time. */
  interrupted?: string;
  /** The tasks that run before the action, unless the change leaves their places to luck. */
  placement: readonly { service: string; host: string }[];
}

export interface Answer {
  /** The first is the unchanged cluster. */
  variants: Variant[];
  /** The runs that each variant has in the end, and those that were asked for. */
  runs: number;
  wanted: number;
  /** The cluster was still changing before the action, and each copy came to rest first. */
  wasBusy: boolean;
  /** The services that already lacked tasks, and do not count for the recovery. */
  ignored: readonly string[];
}

/** A service's settings, in the units of docker's flags. Times are seconds. */
export interface ServiceSettings {
  name: string;
  /** Null unless it is replicated. */
  replicas: number | null;
  restartDelay: number;
  restartCondition: string;
  update: { order: string; parallelism: number; delay: number; failureAction: string };
  hasHealthCheck: boolean;
  ports: readonly { published: number; target: number; mode: string }[];
  constraints: readonly string[];
  /** Its named volumes that are local to a node. */
  volumes: readonly { source: string; target: string }[];
}

/** What a question can change, as it was before the action. */
export interface Circumstances {
  heartbeat: number;
  /** The length of a Raft tick in seconds, and the number of election timeouts from which a manager draws. */
  tick: number;
  electionSpread: number;
  leader: string | null;
  /** Hosts that work have `isUp`. */
  nodes: readonly { name: string; role: 'manager' | 'worker'; address: string; isUp: boolean }[];
  /** The names of all hosts, also those outside the swarm. */
  hosts: readonly string[];
  /** The hosts that the action names. */
  targets: readonly string[];
  /** The action, if it is one fault of one host. It could then hit another. */
  fault: Extract<Fault, { machine: string }> | null;
  /** The action, if the menus can state it. */
  failure: Failure | null;
  /** The containers of the running tasks. */
  containers: readonly { service: string; host: string; name: string }[];
  services: readonly ServiceSettings[];
  /** The first run of the unchanged cluster, which shows what the action affects. */
  run: Run;
}

/** Names a dot: the index of its variant, and that of its run. */
export interface RunRef {
  variant: number;
  run: number;
}

/** The times of a run that is being watched, on its own clock. */
export interface WatchedSpan {
  from: Micros;
  actionAt: Micros;
  end: Micros;
}
