/**
 * The trace: every event of the simulation, each with its cause. Following `cause` back from any event ends at an input
 * (a command, a button, a fault) or at the start of the simulation.
 */
import type { EventPayloads } from './event-payloads.ts';

/** Virtual time in microseconds since the start of the simulation. */
export type Micros = number;

/** Trace ids count up from 1. 0 stands for the start of the simulation. */
export type EventId = number;

/** A thing an event is about: `kind:id`, for example `node:ykvop4...`, `task:...`, `machine:node3`, `service:...`. */
export type ObjectRef = `${string}:${string}`;

export type EventKind = keyof EventPayloads;

/** An event of one kind, or the union of several. Narrow by `kind` to read `data`. */
export type EventOf<Kind extends EventKind> = {
  [One in Kind]: {
    id: EventId;
    at: Micros;
    kind: One;
    /** The event that made this one happen; 0 for inputs and the start. */
    cause: EventId;
    /** The host on which it happened, if any. */
    machine?: string;
    objects: ObjectRef[];
    data: Readonly<EventPayloads[One]>;
  };
}[Kind];

/** Any event of the trace. */
export type TraceEvent = EventOf<EventKind>;

/** Returns a type guard for events of these kinds, for `filter` and `find`. */
export const isKind =
  <Kind extends EventKind>(...kinds: Kind[]) =>
  (event: TraceEvent): event is TraceEvent & EventOf<Kind> =>
    (kinds as string[]).includes(event.kind);

/** Broad categories of events. */
export type EventLane = 'you' | 'raft' | 'nodes' | 'scheduling' | 'tasks' | 'network' | 'runtime';
