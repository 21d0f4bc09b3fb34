/**
 * TCP connections that outlive a broken wire. What was sent into it is sent again after pauses that double, so the connection goes on
 * only some time after the wire is whole: after a long cut, as long again at the worst. (RFC 6298 5.5)
 */
import type { Micros } from '../../protocol/events.ts';
import { milliseconds, seconds } from '../kernel/time.ts';

/** A connection on which something sent is not acknowledged, because the wire was broken. */
export interface Stall {
  /** Since then the oldest of it waits. */
  since: Micros;
  wasIdle: boolean;
  /** The next attempt after the wire was mended: what gets through. Null while it is broken. */
  resumes: Micros | null;
}

/** By sender, then receiver. */
export type Stalls = Record<string, Record<string, Stall>>;

/** What Linux waits first on a connection in use, and on one that was idle, as measured between managers; the longest is `TCP_RTO_MAX`. */
const FIRST_PAUSE = { busy: milliseconds(208), idle: milliseconds(300) };
/** Nothing has come through for so long: an idle connection. */
const IDLE_TIME: Micros = seconds(2);
const LONGEST_PAUSE: Micros = seconds(120);

/** When that which waits is sent again for the first time at `from` or later. */
export function nextAttempt({ since, wasIdle }: Pick<Stall, 'since' | 'wasIdle'>, from: Micros): Micros {
  let pause = wasIdle ? FIRST_PAUSE.idle : FIRST_PAUSE.busy;
  let at = since + pause;
  while (at < from) {
    pause = Math.min(2 * pause, LONGEST_PAUSE);
    at += pause;
  }
  return at;
}

/** Something was sent into the broken wire; `last`: when something came through for the last time. */
export function stall(stalls: Stalls, from: string, to: string, now: Micros, last: Micros): void {
  const known = stalls[from]?.[to];
  // Broken again before the connection went on: the same data still waits.
  if (known && (known.resumes === null || known.resumes > now)) known.resumes = null;
  else (stalls[from] ??= {})[to] = { since: now, wasIdle: now - last > IDLE_TIME, resumes: null };
}

/** The wire is whole: the connection goes on with its next attempt. */
export function restoreLink(stalls: Stalls, from: string, to: string, now: Micros): void {
  const known = stalls[from]?.[to];
  if (known && known.resumes === null) known.resumes = nextAttempt(known, now);
}

/** The machine's processes have ended, and their connections with them. */
export function endConnections(stalls: Stalls, machine: string): void {
  delete stalls[machine];
  for (const from in stalls) delete stalls[from]![machine];
}

/** Whether what is sent now over the whole wire still has to wait behind what was lost. */
export function isStalled(stalls: Stalls, from: string, to: string, now: Micros): boolean {
  const known = stalls[from]?.[to];
  if (!known) return false;
  if (known.resumes !== null && known.resumes > now) return true;
  delete stalls[from]![to];
  return false;
}
