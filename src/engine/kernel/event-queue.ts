/**
 * The queue of pending events: binary heaps in (time, sequence) order over plain arrays, so that it can be cloned.
 * Two events of one time run in the order in which they were scheduled.
 */
import type { EventId, Micros } from '../../protocol/events.ts';

/** Something that will happen: data only, dispatched by `kind`. */
export interface PendingEvent {
  at: Micros;
  /** Order of scheduling; also the handle for `cancel`. */
  seq: number;
  kind: string;
  /** Trace event that made it happen. */
  cause: EventId;
  /** Of the process that it belongs to: when that is over, the event is void. */
  incarnation: Incarnation;
  data: unknown;
}

/** One life of a process, shared by all that it has scheduled. */
export interface Incarnation {
  readonly group: string;
  isOver: boolean;
}

/** Most events are messages that arrive before any timer ends: in a heap of their own they need not pass all timers twice. */
export interface EventQueue {
  readonly soon: PendingEvent[];
  readonly later: PendingEvent[];
}

/** What is due within this is `soon`. Any value gives the same order. */
const SOON: Micros = 10_000;

/** Adds an event at the time `now`. */
export function enqueue({ soon, later }: EventQueue, event: PendingEvent, now: Micros): void {
  pushEvent(event.at - now < SOON ? soon : later, event);
}

/** The heap that begins with the earliest event; an empty one if there is none. */
export function earliestHeap({ soon, later }: EventQueue): PendingEvent[] {
  return later.length === 0 || (soon.length > 0 && before(soon[0]!, later[0]!)) ? soon : later;
}

const before = (a: PendingEvent, b: PendingEvent): boolean => a.at < b.at || (a.at === b.at && a.seq < b.seq);

/** Adds an event to the heap. */
export function pushEvent(heap: PendingEvent[], event: PendingEvent): void {
  let i = heap.length;
  heap.push(event);
  while (i > 0) {
    const parent = (i - 1) >> 1;
    const above = heap[parent]!;
    if (!before(event, above)) break;
    heap[i] = above;
    i = parent;
  }
  heap[i] = event;
}

/** Takes the earliest event out of the heap. */
export function popEvent(heap: PendingEvent[]): PendingEvent | undefined {
  const top = heap[0];
  const last = heap.pop();
  if (top === undefined || last === undefined || heap.length === 0) return top;
  let i = 0;
  const half = heap.length >> 1;
  while (i < half) {
    let child = 2 * i + 1;
    if (child + 1 < heap.length && before(heap[child + 1]!, heap[child]!)) child++;
    const below = heap[child]!;
    if (!before(below, last)) break;
    heap[i] = below;
    i = child;
  }
  heap[i] = last;
  return top;
}
