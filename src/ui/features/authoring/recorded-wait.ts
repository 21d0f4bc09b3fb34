/**
 * Computes the `[wait N]` that the lesson recorder puts between two actions: the time until the last change that
 * followed the first one. It uses the virtual times of events, which do not depend on the computer's speed.
 */
import type { Micros, TraceEvent } from '../../../protocol/events.ts';

/** The time from the end of the last action to its last effect. */
export interface Wait {
  since: Micros;
  until: Micros;
}

/** Shorter waits, in seconds, are dropped, because the learner takes that long to read. */
const MIN_WAIT_SECONDS = 5;
const MAX_WAIT_SECONDS = 3600;

/** The events that are worth waiting for. */
const CHANGE_EVENT = /^(task\.|node\.|raft\.(leader|stepped-down)$)/;

/** Extends the wait to the last change among `events`, which must be in order. Events after `now` are ignored. */
export function extendedWait(wait: Wait, events: readonly TraceEvent[], now: Micros): Wait {
  const last = events.findLast(({ at, kind }) => at <= now && CHANGE_EVENT.test(kind));
  return last && last.at > wait.until ? { ...wait, until: last.at } : wait;
}

/** Returns the wait in multiples of five seconds, or 0. Idle time does not count. */
export function waitedSeconds({ since, until }: Wait): number {
  const seconds = (until - since) / 1e6;
  return seconds < MIN_WAIT_SECONDS ? 0 : Math.min(MAX_WAIT_SECONDS, Math.ceil(seconds / 5) * 5);
}
