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
  steady: SteadyRun | null;
}

/** The latest readings that one fixed shortfall would explain. */
interface SteadyRun {
  readonly from: Micros;
  /** The bounds of that shortfall. */
  least: number;
  most: number;
  /** The latest rises of the count. */
  rises: number[];
  isOverdue: boolean;
}

export interface Reading {
  readonly count: number;
  readonly sentAt: Micros;
  /** How old the count may be. */
  readonly lag: Micros;
}

/** Covers the longest lag and the wait for an answer. */
const MEMORY = seconds(25);
/** A worker may take this long over an item. Until one is later than that, no shortfall is claimed. */
const GRACE = seconds(1);
const RISES_KEPT = 20;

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
  if ((last && sentAt < last.sentAt) || sentAt - lag - GRACE < now - MEMORY) return;
  const newerThan = (age: Micros): number => recent.length - 1 - recent.findLastIndex((at) => at <= sentAt - age);
  const tooNew = newerThan(lag);
  tally.others = Math.max(tally.others, count - acknowledged - underWay);
  const most = tally.others + acknowledged + underWay - count;
  const least = Math.max(0, most - underWay - tooNew);
  const rise = count - (last?.count ?? count);
  tally.last = reading;
  tally.lost = Math.min(tally.lost, most);

  const isOverdue = most - underWay - newerThan(lag && lag + GRACE) > tally.lost;
  const { steady } = tally;
  if (!steady || least > steady.most || most < steady.least)
    tally.steady = { from: now, least, most, rises: [], isOverdue };
  else {
    if (rise > 0 && steady.rises.push(rise) > RISES_KEPT) steady.rises.shift();
    // This reading's own bound is used only after a further rise, because the worker may just have stopped.
    if (rise > 0 && steady.isOverdue && followsWrites(steady, lag, now))
      tally.lost = Math.max(tally.lost, steady.least);
    steady.isOverdue ||= isOverdue;
    steady.least = Math.max(steady.least, least);
    steady.most = Math.min(steady.most, most);
  }
  tally.short = tally.steady!.isOverdue ? least : 0;
  tally.hasFallen =
    tally.short > tally.lost && (tally.hasFallen || lag === 0 || count + tally.lost + tooNew < tally.peak);
  tally.peak = Math.max(tally.peak, count + tally.lost);
}

/** A count without a lag has no queue before it. A worker that only just keeps pace makes the count rise evenly. */
function followsWrites({ from, rises }: SteadyRun, lag: Micros, now: Micros): boolean {
  const needed = lag > 0 ? 6 : 2;
  const smallest = Math.min(...rises);
  const isUneven = Math.max(...rises) - smallest >= Math.min(4, smallest - 1);
  return rises.length >= needed && now - from >= seconds(needed) && (lag === 0 || isUneven);
}

export function tallyView(items: string, { acknowledged, last, short, lost, hasFallen }: Tally): TallyView {
  const open = Math.max(0, short - lost);
  const counted = last?.count ?? 0;
  // The count may now come from a database that has the items that seemed lost.
  if (hasFallen && open > 0) return { items, acknowledged, counted, uncounted: 0, missing: short, lost: 0 };
  return { items, acknowledged, counted, uncounted: open, missing: 0, lost };
}
