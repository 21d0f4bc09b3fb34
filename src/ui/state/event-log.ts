/**
 * The page's event log: the newest `EVENT_CAP` events, in order of id. The array is edited in place, because thousands
 * arrive per second at high speed; the store holds a version number that changes with it. Older events are fetched from
 * the worker.
 */
import type { EventId, Micros, TraceEvent } from '../../protocol/events.ts';

export const EVENT_CAP = 20_000;
/** This many are dropped at once, to amortise the cost of moving the rest. */
const DROP_COUNT = 4_000;

export interface EventLog {
  /** In order of id and of time. */
  readonly list: TraceEvent[];
  /** The number of old events that have been dropped. */
  dropped: number;
}

export function createEventLog(): EventLog {
  return { list: [], dropped: 0 };
}

/** Appends the events that are not known yet, and drops the oldest if there are too many. */
export function appendEvents(log: EventLog, events: readonly TraceEvent[]): void {
  const last = log.list.at(-1)?.id ?? 0;
  for (const event of events) if (event.id > last) log.list.push(event);
  if (log.list.length <= EVENT_CAP) return;
  const drop = Math.max(DROP_COUNT, log.list.length - EVENT_CAP);
  log.list.splice(0, drop);
  log.dropped += drop;
}

/** Prepends events from before the page connected. */
export function prependEvents(log: EventLog, older: readonly TraceEvent[]): void {
  const first = log.list[0]?.id ?? Number.POSITIVE_INFINITY;
  log.list.unshift(...older.filter((event) => event.id < first).slice(-(EVENT_CAP - DROP_COUNT)));
}

/** Index of the first event at or after `at`. */
export function firstEventAt(list: readonly TraceEvent[], at: Micros): number {
  return lowerBound(list, (event) => event.at < at);
}

/** The event with this id, if still remembered. */
export function eventWithId(list: readonly TraceEvent[], id: EventId): TraceEvent | undefined {
  const found = list[lowerBound(list, (event) => event.id < id)];
  return found?.id === id ? found : undefined;
}

export function eventsAfter(list: readonly TraceEvent[], id: EventId): readonly TraceEvent[] {
  if ((list.at(-1)?.id ?? 0) <= id) return [];
  return list.slice(lowerBound(list, (event) => event.id <= id));
}

export function nextEvent(
  list: readonly TraceEvent[],
  id: EventId,
  matches: (event: TraceEvent) => boolean,
): TraceEvent | undefined {
  for (let at = lowerBound(list, (event) => event.id <= id); at < list.length; at++)
    if (matches(list[at] as TraceEvent)) return list[at];
  return undefined;
}

function lowerBound(list: readonly TraceEvent[], isBefore: (event: TraceEvent) => boolean): number {
  let low = 0;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isBefore(list[middle] as TraceEvent)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Keeps the events up to the id `keep`, and replaces the rest. */
export function replaceEvents(log: EventLog, keep: EventId, events: readonly TraceEvent[]): void {
  log.list.length = lowerBound(log.list, (event) => event.id <= keep);
  appendEvents(log, events);
}

/** The events up to and including this one. */
export function eventsUpTo(list: readonly TraceEvent[], id: EventId): readonly TraceEvent[] {
  if ((list.at(-1)?.id ?? 0) <= id) return list;
  const end = lowerBound(list, (event) => event.id <= id);
  return list.slice(0, end);
}
