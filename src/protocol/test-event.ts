/** Builds events for tests. The payload is checked against its kind, but a test gives only the fields that it needs. */
import type { EventPayloads } from './event-payloads.ts';
import type { EventKind, EventOf, TraceEvent } from './events.ts';

export function testEvent<Kind extends EventKind>(
  kind: Kind,
  data: Partial<EventPayloads[Kind]> = {},
  rest: Partial<Omit<TraceEvent, 'kind' | 'data'>> = {},
): TraceEvent & EventOf<Kind> {
  return { id: 1, at: 0, kind, cause: 0, objects: [], data, ...rest } as TraceEvent & EventOf<Kind>;
}
