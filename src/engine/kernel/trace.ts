/**
 * The trace records what happened, each event with its cause, in a buffer of fixed size.
 * Routine activity (heartbeats, delivered messages) emits no event, so that a quiet hour does not push a failure out of
 * the buffer. A hash over all events makes two runs comparable.
 */
import type { EventPayloads } from '../../protocol/event-payloads.ts';
import type { EventId, EventKind, Micros, ObjectRef, TraceEvent } from '../../protocol/events.ts';

/** The most events retained, which caps a simulation's history. The oldest are dropped first. */
export const TRACE_CAPACITY = 40_000;

const PAGE_SIZE = 200;

export interface TraceState {
  lastId: EventId;
  hash: number;
  /** The number of events that are retained. */
  capacity: number;
  /** Oldest first. A full page is never edited, so a checkpoint shares it without reading its events. */
  pages: (readonly TraceEvent[])[];
  /** The events since the last full page. */
  latest: TraceEvent[];
}

export function initialTrace(): TraceState {
  return { lastId: 0, hash: 0x811c9dc5, capacity: TRACE_CAPACITY, pages: [], latest: [] };
}

/** Appends an event and folds it into the hash. */
export function record<Kind extends EventKind>(
  state: TraceState,
  at: Micros,
  kind: Kind,
  cause: EventId,
  machine: string | undefined,
  objects: ObjectRef[],
  data: EventPayloads[Kind],
): TraceEvent {
  const id = ++state.lastId;
  // The compiler cannot relate a generic kind to its member of the union; the signature has checked the pair.
  const event = (
    machine === undefined ? { id, at, kind, cause, objects, data } : { id, at, kind, cause, objects, machine, data }
  ) as TraceEvent;
  let hash = mix(mix(state.hash, kind), machine ?? '');
  for (const object of objects) hash = mix(hash, object);
  state.hash = mixNumber(mixNumber(hash, at), cause);
  if (state.latest.push(event) === PAGE_SIZE) {
    state.pages.push(state.latest);
    state.latest = [];
    while ((state.pages.length - 1) * PAGE_SIZE >= state.capacity) state.pages.shift();
  }
  return event;
}

export const retainedCount = ({ lastId, capacity }: TraceState): number => Math.min(lastId, capacity);

/** Stops the trace from growing. For callers that consume events as they are emitted and never look them up later. */
export function stopGrowing(state: TraceState): void {
  state.capacity = Math.max(1, retainedCount(state));
}

/** Folds an executed queue event into the hash, so that order counts even where nothing was traced. */
export function foldExecuted(state: TraceState, at: Micros, seq: number, kindLength: number): void {
  state.hash = mixNumber(mixNumber(state.hash, at), seq * 31 + kindLength);
}

/** Returns the event with this id if it is still retained. Ids are consecutive. */
export function findEvent(state: TraceState, id: EventId): TraceEvent | undefined {
  const { lastId, pages, latest } = state;
  if (id > lastId || id <= lastId - retainedCount(state)) return undefined;
  const index = id - 1 - (lastId - latest.length - pages.length * PAGE_SIZE);
  return (pages[Math.floor(index / PAGE_SIZE)] ?? latest)[index % PAGE_SIZE];
}

/** Yields the retained events, oldest first. */
export function* retainedEvents(state: TraceState): Generator<TraceEvent> {
  for (let id = state.lastId - retainedCount(state) + 1; id <= state.lastId; id++) yield findEvent(state, id)!;
}

/** Names share prefixes and differ at the end, so only their length and this many final characters are hashed. */
const HASHED_TAIL = 4;

function mix(hash: number, text: string): number {
  let h = hash ^ text.length;
  for (let i = Math.max(0, text.length - HASHED_TAIL); i < text.length; i++)
    h = Math.imul(h ^ text.charCodeAt(i), 0x01000193);
  return h >>> 0;
}

function mixNumber(hash: number, value: number): number {
  const low = Math.imul(hash ^ (value >>> 0), 0x01000193);
  return Math.imul(low ^ Math.floor(value / 0x1_0000_0000), 0x01000193) >>> 0;
}
