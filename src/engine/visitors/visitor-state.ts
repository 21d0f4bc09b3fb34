/** The visitors' state, as plain data of a bounded size. */
import type { Micros } from '../../protocol/events.ts';
import type { SeenAnswer, VisitorTrouble } from '../../protocol/visitors.ts';
import { seconds } from '../kernel/time.ts';
import type { Tally } from './tally.ts';
import type { PlannedVisit } from './visit-plan.ts';

export interface VisitorState {
  /** It is kept up to date without visitors too, so that they can be offered. It outlasts the managers. */
  plan: readonly PlannedVisit[];
  /** Null while the clients only send `GET /`. */
  memory: VisitorMemory | null;
}

export interface VisitorMemory {
  /** The number of requests so far. */
  turn: number;
  /** The first and the last request since the latest break. */
  stay: { since: Micros; until: Micros } | null;
  /** By the key of the planned visit. */
  records: Map<string, VisitRecord>;
  /** By `tallyKey`. */
  tallies: Map<string, Tally>;
  /** By flow, oldest first. */
  underWay: Map<number, Readonly<{ planned: PlannedVisit; sentAt: Micros; host: string; url: string }>>;
  /** The nodes that were off when a request to them failed. */
  deadHosts: Set<string>;
  troubles: readonly VisitorTrouble[];
}

export interface VisitRecord {
  sent: number;
  /** The turn in which it was last made. */
  turn: number;
  succeeded: number;
  failed: number;
  /** Failures since the last success. */
  streak: number;
  succeededAt: Micros | null;
  failedAt: Micros | null;
  slowAt: Micros | null;
  answer: SeenAnswer | null;
  /** Of the latest answers, oldest first. */
  versions: string[];
}

/** How long a failure or a slow answer counts as the present. */
export const PRESENT = seconds(5);

export const isPresent = (at: Micros | null, now: Micros): boolean => at !== null && now - at < PRESENT;

export const tallyKey = (application: string, items: string): string => `${application} ${items}`;

export function emptyMemory(): VisitorMemory {
  return {
    turn: 0,
    stay: null,
    records: new Map(),
    tallies: new Map(),
    underWay: new Map(),
    deadHosts: new Set(),
    troubles: [],
  };
}

export function emptyRecord(): VisitRecord {
  const times = { succeededAt: null, failedAt: null, slowAt: null };
  return { sent: 0, turn: 0, succeeded: 0, failed: 0, streak: 0, ...times, answer: null, versions: [] };
}
