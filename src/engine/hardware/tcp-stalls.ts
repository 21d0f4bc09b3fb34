/**
 * TCP connections that outlive a broken link. Lost data is retransmitted with exponential backoff (RFC 6298 5.5), so a
 * connection resumes only some time after the repair: at worst as long again as the cut lasted.
 */
import type { Micros } from '../../protocol/events.ts';
import { milliseconds, seconds } from '../kernel/time.ts';

/** A connection with unacknowledged data, because the link was broken. */
export interface Stall {
  /** When the oldest unacknowledged data was sent. */
  since: Micros;
  wasIdle: boolean;
  /** The first retransmission after the repair, which gets through. Null while the link is broken. */
  resumes: Micros | null;
}

interface Pause {
  since: Micros;
  until: Micros;
}

/** By sender, then receiver. */
export type Stalls = Record<string, Record<string, Stall>>;

/**
 * Linux's first retransmission timeout on a busy and on an idle connection, measured between managers. The maximum is
 * `TCP_RTO_MAX`.
 */
const FIRST_PAUSE = { busy: milliseconds(208), idle: milliseconds(300) };
/** A connection without traffic for this long is idle. */
const IDLE_TIME: Micros = seconds(2);
const LONGEST_PAUSE: Micros = seconds(120);

/** Returns the pause that ends with the first retransmission at or after `from`. */
function pauseAt({ since, wasIdle }: Stall, from: Micros): Pause {
  let pause = wasIdle ? FIRST_PAUSE.idle : FIRST_PAUSE.busy;
  let at = since + pause;
  while (at < from) {
    pause = Math.min(2 * pause, LONGEST_PAUSE);
    at += pause;
  }
  return { since: at - pause, until: at };
}

/** Returns the sender's connections that wait for a retransmission although their link has been repaired. */
export const backoffsOf = (stalls: Stalls, from: string, now: Micros): (Pause & { to: string })[] =>
  Object.entries(stalls[from] ?? {}).flatMap(([to, stall]) =>
    stall.resumes !== null && stall.resumes > now ? { to, ...pauseAt(stall, stall.resumes) } : [],
  );

/** Records data sent into a broken link. `last` is the time of the last successful delivery. */
export function stall(stalls: Stalls, from: string, to: string, now: Micros, last: Micros): void {
  const known = stalls[from]?.[to];
  // The link broke again before the connection resumed, so the same data is still waiting.
  if (known && (known.resumes === null || known.resumes > now)) known.resumes = null;
  else (stalls[from] ??= {})[to] = { since: now, wasIdle: now - last > IDLE_TIME, resumes: null };
}

/** Records that the link works again. The connection resumes at its next retransmission. */
export function restoreLink(stalls: Stalls, from: string, to: string, now: Micros): void {
  const known = stalls[from]?.[to];
  if (known && known.resumes === null) known.resumes = pauseAt(known, now).until;
}

/** Drops a machine's connections when its processes end. */
export function endConnections(stalls: Stalls, machine: string): void {
  delete stalls[machine];
  for (const from in stalls) delete stalls[from]![machine];
}

/** Returns true if data sent now must wait behind lost data, although the link works. */
export function isStalled(stalls: Stalls, from: string, to: string, now: Micros): boolean {
  const known = stalls[from]?.[to];
  if (!known) return false;
  if (known.resumes !== null && known.resumes > now) return true;
  delete stalls[from]![to];
  return false;
}
