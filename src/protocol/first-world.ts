/** The default scenario's initial state, which is computed when the page is built. */
import type { TraceEvent } from './events.ts';
import type { WorkerMessage } from './worker-messages.ts';

export interface FirstWorld {
  /** The worker's first message for this scenario. */
  world: Extract<WorkerMessage, { type: 'world' }>;
  /** The events up to that point. */
  events: readonly PackedEvent[];
}

/**
 * An event in compact form. Its id is its position in the list, from 1. `at` is relative to the previous event and
 * `cause` to the event itself, because small, similar numbers compress well.
 */
export type PackedEvent = WithoutId<TraceEvent>;
type WithoutId<Event> = Event extends unknown ? Omit<Event, 'id'> : never;

/** `events` must be the whole trace, from the first event on. */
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
