/** The outcome that saved work records, and the report of a replay that ends differently. */
import type { Micros } from './events.ts';
import type { Holder } from './text-kinds.ts';

/**
 * The random decisions of a run, by topic and subject, each in the order in which they fell. A number is a position in
 * the random stream that the topic names; a string is a host name.
 */
export type Decisions = Record<string, Record<string, (number | string)[]>>;

/**
 * Topics that are not random streams. `leader`: by host, the milliseconds at which it won. `placement`: by slot, the
 * hosts of its tasks.
 */
export const LEADER = 'leader';
export const PLACEMENT = 'placement';

/** The state of a cluster that a user sees. Values are in Docker's own words, such as `ready active manager`. */
export interface Summary {
  leader: string | null;
  /** By host name. */
  nodes: Record<string, string>;
  services: Record<string, string>;
  /** The newest task of each slot, by a name such as `web.2`. */
  tasks: Record<string, string>;
  /** Covers all rows, including those beyond the size limit of the tables, with ids and task history. */
  digest: string;
}

/** Where a run ended and how it got there. */
export interface Outcome {
  /** `ENGINE_VERSION` at the time of saving. */
  engine: number;
  /** Absent in the autosave of a large cluster. */
  summary?: Summary;
  decisions: Decisions;
  /** Ids of the recorded write requests that the daemon rejected. */
  rejected: number[];
  /** Ids of all requests that have had no successful answer. Only work that is still to be masked has them. */
  unaccepted?: readonly number[];
}

/** One way in which a replay differs from what was saved. `saved` or `now` is null where the object does not exist. */
export type ReplayDifference = { branch?: number } & (
  | { code: 'leader'; saved: string | null; now: string | null }
  | { code: 'node' | 'service' | 'task'; name: string; saved: string | null; now: string | null }
  /** The cluster takes longer to form, so everything happens later. */
  | { code: 'time'; saved: Micros; now: Micros }
  /** Ids, task history or rows beyond the summary's size limit differ. */
  | { code: 'details' }
  /** An `input` that once worked, such as `POST /services/create` or `power-off node1`, has failed with `message`. */
  | { code: 'input-failed'; at: Micros; input: string; message: string }
);

export interface ReplayReport {
  /**
   * - `exact`: event for event what was saved.
   * - `same`: the engine has changed, and the visible state is the saved one.
   * - `unverified`: the engine has changed and every input was applied, but no summary was saved to compare with.
   * - `different`: see `differences`, which is empty in all other cases.
   */
  match: 'exact' | 'same' | 'unverified' | 'different';
  differences: ReplayDifference[];
  /** The text that the sender has withheld. The name of a file's earlier version ends in `~`. */
  omitted?: readonly Holder[];
}

export interface ReplayProgress {
  /** From 0 to 1. Forming the cluster and each pass over its inputs begin at 0. */
  share: number;
  /** The virtual time of all branches together. Absent while the cluster forms. */
  time?: { played: Micros; total: Micros };
}

/** The most decisions that are logged per topic. A replay does not impose later ones. */
export const MAX_DECISIONS = 2000;

/** Bounds a position in a random stream, because a replay has to draw numbers until it gets there. */
export const MAX_DRAW_POSITION = 1_000_000;

/** An object that a request can refer to by id. A token's `id` is the whole join token, and its name is the role. */
export interface DirectoryEntry {
  kind: 'cluster' | 'token' | 'node' | 'service' | 'task' | 'network' | 'secret' | 'config' | 'container';
  id: string;
  name: string;
  version?: number;
  /** The host of a container. */
  machine?: string;
}
