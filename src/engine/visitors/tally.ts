/**
 * Compares acknowledged writes with a count that is read back. A count may be stale, and a write under way may be in it,
 * so each reading only bounds the shortfall. The visitors claim the lower bound.
 *
 * A count cannot tell queued items from lost ones, but its course can. Behind a queue, it rises at the worker's pace.
 * If it keeps following the randomly timed writes at one fixed distance, nothing waits, and that many are lost.
 */
import type { Micros } from '../../protocol/events.ts';
import type { TallyView } from '../../protocol/visitors.ts';
import { seconds } from '../kernel/time.ts';

export interface Tally {
  acknowledged: number;
  /** The times of the recent acknowledgements, oldest first. */
  recent: Micros[];
  /** Writes that have been sent and not answered. */
  underWay: number;
  /** At least this many were counted without an acknowledgement: those of other users, and writes that timed out. */
  others: number;
  /** The newest reading. */
  last: Reading | null;
  /** The greatest sum of a count and the items lost by then. */
  peak: number;
  /** The shortfall of the newest reading, at the least. */
  short: number;
  hasFallen: boolean;
  lost: number;
  /** The shortfalls that fit all readings since `from`, and how often the count has risen in that time. */
  steady: { from: Micros; least: number; most: number; rises: number } | null;
}

export interface Reading {
  readonly count: number;
  readonly sentAt: Micros;
  /** How old the count may be. */
  readonly lag: Micros;
}

/** Covers the longest lag and the wait for an answer. */
const MEMORY = seconds(25);
/** How long a count must follow the writes. One without a lag has no queue before it. */
const PROOF = { queued: { rises: 6, time: seconds(6) }, direct: { rises: 2, time: seconds(2) } };

export function emptyTally(): Tally {
  const counts = { acknowledged: 0, underWay: 0, others: 0, peak: 0, short: 0, lost: 0 };
  return { ...counts, recent: [], last: null, hasFallen: false, steady: null };
}

export function acknowledge(tally: Tally, now: Micros): void {
  tally.acknowledged++;
  tally.recent.push(now);
  while (tally.recent[0]! < now - MEMORY) tally.recent.shift();
}

export function readBack(tally: Tally, reading: Reading, now: Micros): void {
  const { count, sentAt, lag } = reading;
  const { last, recent, acknowledged, underWay } = tally;
  if ((last && sentAt < last.sentAt) || sentAt - lag < now - MEMORY) return;
  const tooNew = recent.length - 1 - recent.findLastIndex((at) => at <= sentAt - lag);
  tally.others = Math.max(tally.others, count - acknowledged - underWay);
  const most = tally.others + acknowledged + underWay - count;
  const least = Math.max(0, most - underWay - tooNew);
  const hasRisen = last !== null && count > last.count;
  tally.last = reading;
  tally.short = least;
  tally.lost = Math.min(tally.lost, most);

  const { steady } = tally;
  if (!steady || least > steady.most || most < steady.least) tally.steady = { from: now, least, most, rises: 0 };
  else {
    const proof = lag > 0 ? PROOF.queued : PROOF.direct;
    // This reading's own bound is used only after a further rise, because the worker may just have stopped.
    if (hasRisen && ++steady.rises >= proof.rises && now - steady.from >= proof.time)
      tally.lost = Math.max(tally.lost, steady.least);
    steady.least = Math.max(steady.least, least);
    steady.most = Math.min(steady.most, most);
  }
  tally.hasFallen = least > tally.lost && (tally.hasFallen || lag === 0 || count + tally.lost + tooNew < tally.peak);
  tally.peak = Math.max(tally.peak, count + tally.lost);
}

export function tallyView(items: string, { acknowledged, last, short, lost, hasFallen }: Tally): TallyView {
  const open = Math.max(0, short - lost);
  const counted = last?.count ?? 0;
  // The count may now come from a database that has the items that seemed lost.
  if (hasFallen && open > 0) return { items, acknowledged, counted, uncounted: 0, missing: short, lost: 0 };
  return { items, acknowledged, counted, uncounted: open, missing: 0, lost };
}
