/** The world that the page usually begins with, as the engine shows it at its first moment: worked out when the page is built. */
import type { TraceEvent } from './events.ts';
import type { WorkerMessage } from './worker-messages.ts';

export interface FirstWorld {
  /** What the worker says first of this world. */
  world: Extract<WorkerMessage, { type: 'world' }>;
  /** What has happened until then. */
  events: readonly PackedEvent[];
}

/**
 * An event on its way to the page. Its id is its place in the list, from 1; `at` counts from the event before, `cause` back from itself: small
 * numbers that are alike take few bytes.
 */
export type PackedEvent = WithoutId<TraceEvent>;
type WithoutId<Event> = Event extends unknown ? Omit<Event, 'id'> : never;

/** `events`: all of a world, from its first one on. */
export function packEvents(events: readonly TraceEvent[]): PackedEvent[] {
  return events.map(({ id, ...event }, index) => {
    if (id !== index + 1) throw new Error(`event ${id} is not the ${index + 1}th`);
    return { ...event, at: event.at - (events[index - 1]?.at ?? 0), cause: id - event.cause };
  });
}

export function unpackEvents(packed: readonly PackedEvent[]): TraceEvent[] {
  let at = 0;
  return packed.map((event, index) => {
    at += event.at;
    return { ...event, id: index + 1, at, cause: index + 1 - event.cause };
  });
}
