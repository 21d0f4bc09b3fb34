/** How long a lesson waits between two things that its author did. Events tell, not pictures: those come as fast as the computer is. */
import type { Micros, TraceEvent } from '../../../protocol/events.ts';

/** From the end of the last thing done to the last thing that came of it. */
export interface Wait {
  since: Micros;
  until: Micros;
}

/** A shorter wait is none: whoever plays the lesson needs as long to read. In seconds. */
const LEAST_WAIT = 5;
const LONGEST_WAIT = 3600;

/** What is worth waiting for. */
const CHANGE = /^(task\.|node\.|raft\.(leader|stepped-down)$)/;

/** The wait, up to the last change among `events`, which are in order of time. Those after `now` are not seen yet. */
export function prolonged(wait: Wait, events: readonly TraceEvent[], now: Micros): Wait {
  const last = events.findLast(({ at, kind }) => at <= now && CHANGE.test(kind));
  return last && last.at > wait.until ? { ...wait, until: last.at } : wait;
}

/** Seconds to wait, in fives; 0: no wait. Pondering is none. */
export function waitedSeconds({ since, until }: Wait): number {
  const seconds = (until - since) / 1e6;
  return seconds < LEAST_WAIT ? 0 : Math.min(LONGEST_WAIT, Math.ceil(seconds / 5) * 5);
}
