/** What the observer (`sandbox/observer`) has seen on a copy of the cluster, and how its harms rank. */
import type { Decision } from './decision.ts';
import type { DataUnit, MissingReason } from './missing-data.ts';
import type { Setting } from './settings.ts';
import type { Wait, WaitReason } from './wait.ts';

export const MEASURES = ['noticed', 'leaderless', 'recovered', 'failedRequests', 'lostData', 'falseAlarms'] as const;
export type Measure = (typeof MEASURES)[number];

/**
 * Times are virtual seconds. Null: it never happened, or never ended. A measure that does not apply is absent. A run
 * that was cut off has the figures that it had reached by then.
 */
export type Figures = Partial<Record<Measure, number | null>>;

/** `stuck`: waiting would change nothing. `cut-off`: the swarm was still at work when the time was up. */
export type Ending = 'rest' | 'stuck' | 'cut-off';

/** Data that a service no longer has. If it is `stranded`, it still lies on the node `from`. */
export interface DataLoss {
  is: 'lost' | 'stranded';
  service: string;
  from: string;
  /** Null for a database that is still empty, but has left its data folder behind. */
  amount: { count: number; unit: DataUnit } | null;
  reason: MissingReason['is'];
}

/** Servers of one database that do not replicate. With one set of data, they all write to the same files. */
export interface DataSplit {
  is: 'split';
  service: string;
  sets: number;
}

export type DataHarm = DataLoss | DataSplit;

export interface Shortage {
  service: string;
  /** Of a job, these include the completed tasks. */
  running: number;
  desired: number;
}

export interface Outcome {
  ending: Ending;
  figures: Figures;
  /** The virtual seconds for which the copy was followed. */
  seconds: number;
  data: readonly DataHarm[];
  /** The services that still lack tasks, each with what the engine reports as the cause. */
  short: readonly (Shortage & { obstacle?: Wait | Decision })[];
  /** By the name of each service that has been without any task: the longest such time, in seconds. */
  outages: Readonly<Record<string, number>>;
  /** The lowest point of each service that has lost running tasks. Tasks that it never had are not `desired`. */
  dips: readonly Shortage[];
  /** How many managers can talk to each other in the end. */
  managers: { reachable: number; total: number };
  /** The nodes whose failure the managers had to notice. */
  failedNodes: readonly string[];
  /** Those of them that were marked Down. */
  markedDown: readonly string[];
  /** The hosts at which the clients' requests were lost. An empty name stands for any other failure. */
  requestsLostAt: readonly string[];
  /** The services that lacked tasks, or were updated, at some time. */
  disturbed: readonly string[];
  /** A service has lacked tasks at some time. */
  wasShort: boolean;
  /** The state in which an update that began meanwhile has ended. */
  update?: string;
  /** The settings that the engine has waited for, or decided by. */
  settings: readonly Setting[];
  /** The seconds for which the engine has waited, by its reason. */
  waited: Readonly<Partial<Record<WaitReason, number>>>;
  /** The latest decision of each kind. */
  decisions: readonly Decision[];
}

/** A paused update or rollback waits for the user. It has not ended. */
export const isPaused = (state: string | undefined): boolean => state === 'paused' || state === 'rollback_paused';

/** The gravest first. */
export const HARMS = ['data', 'never', 'requests', 'time'] as const;
export type Harm = (typeof HARMS)[number];

/** No gain in a lesser harm makes up for a grave one. */
export const isGrave = (harm: Harm): boolean => harm === 'data' || harm === 'never';

export type GraveHarm = `data-${DataHarm['is']}` | 'never-recovers';

/** The gravest first. */
export function graveHarmsOf({ data, figures }: Outcome): GraveHarm[] {
  const kinds = (['lost', 'split', 'stranded'] as const).filter((kind) => data.some(({ is }) => is === kind));
  const isEndless = [figures.recovered, figures.leaderless, figures.failedRequests].includes(null);
  return [...kinds.map((kind) => `data-${kind}` as const), ...(isEndless ? (['never-recovers'] as const) : [])];
}
