/**
 * The history of a watched swarm since the connection, for rewinding: the oldest snapshot, and the deltas after it. The
 * number of rows is limited, so memory stays flat. Older deltas are folded into the oldest snapshot.
 */
import { applyDelta } from '../../protocol/apply-delta.ts';
import type { EventId, Micros, TraceEvent } from '../../protocol/events.ts';
import type { Snapshot, SnapshotDelta } from '../../protocol/snapshot.ts';

const MAX_ROWS = 150_000;
const MAX_EVENTS = 40_000;

interface Step {
  delta: SnapshotDelta;
  rows: number;
}

export class SnapshotHistory {
  #oldest: Snapshot;
  /** The time of the newest snapshot. */
  #now: Micros;
  #steps: Step[] = [];
  #rows = 0;
  #events: TraceEvent[] = [];

  constructor(first: Snapshot) {
    this.#oldest = first;
    this.#now = first.now;
  }

  get now(): Micros {
    return this.#now;
  }

  /** The earliest time that can still be shown. */
  get from(): Micros {
    return this.#oldest.now;
  }

  /** Appends a delta and its events. */
  add(delta: SnapshotDelta, events: readonly TraceEvent[]): void {
    const rows = 1 + Object.values(delta).reduce((sum, part) => sum + (Array.isArray(part) ? part.length : 0), 0);
    this.#steps.push({ delta, rows });
    this.#rows += rows;
    this.#now = delta.now;
    this.#events.push(...events);
    if (this.#events.length > 1.25 * MAX_EVENTS) this.#events = this.#events.slice(-MAX_EVENTS);
    if (this.#rows > MAX_ROWS) this.#forget(this.#rows / 2);
  }

  /** Returns the snapshot at a time, clamped to the recorded range. */
  at(time: Micros): Snapshot {
    const upTo = this.#steps.findIndex(({ delta }) => delta.now > time);
    const steps = upTo < 0 ? this.#steps : this.#steps.slice(0, upTo);
    const swarm = fold(this.#oldest, steps);
    return { ...swarm, now: Math.min(Math.max(time, this.#oldest.now), this.#now) };
  }

  /** Returns the events from an id on, or else the newest, optionally for one object only. */
  events({ from, limit = 1000, object }: { from?: EventId; limit?: number; object?: string }): TraceEvent[] {
    const matching =
      object === undefined ? this.#events : this.#events.filter(({ objects }) => objects.some((one) => one === object));
    if (from === undefined) return matching.slice(-limit);
    return matching.filter(({ id }) => id >= from).slice(0, limit);
  }

  event(id: EventId): TraceEvent | undefined {
    return this.#events.find((event) => event.id === id);
  }

  /** Folds the oldest deltas into the oldest snapshot. */
  #forget(rows: number): void {
    let count = 0;
    for (let freed = 0; freed < rows && count < this.#steps.length - 1; count++) freed += this.#steps[count]!.rows;
    const gone = this.#steps.splice(0, count);
    this.#oldest = fold(this.#oldest, gone);
    this.#rows -= gone.reduce((sum, step) => sum + step.rows, 0);
  }
}

function fold(from: Snapshot, steps: readonly Step[]): Snapshot {
  return steps.length === 0 ? from : applyDelta(from, mergeDeltas(steps.map(({ delta }) => delta)));
}

/** Merges consecutive deltas into one. */
export function mergeDeltas(deltas: readonly SnapshotDelta[]): SnapshotDelta {
  const machines = mergeTable(deltas, (delta) => [delta.machines, delta.removedMachines], 'name');
  const nodes = mergeTable(deltas, (delta) => [delta.nodes, delta.removedNodes], 'id');
  const services = mergeTable(deltas, (delta) => [delta.services, delta.removedServices], 'id');
  const tasks = mergeTable(deltas, (delta) => [delta.tasks, delta.removedTasks], 'id');
  return {
    // Apart from the tables, a later value replaces an earlier one.
    ...deltas.reduce((all, delta) => Object.assign(all, delta), { now: 0, eventCount: 0 }),
    machines: machines.changed,
    removedMachines: machines.removed,
    nodes: nodes.changed,
    removedNodes: nodes.removed,
    services: services.changed,
    removedServices: services.removed,
    tasks: tasks.changed,
    removedTasks: tasks.removed,
  };
}

function mergeTable<Key extends string, Row extends Record<Key, string>>(
  deltas: readonly SnapshotDelta[],
  changesOf: (delta: SnapshotDelta) => [changed?: Row[], removed?: string[]],
  keyField: Key,
): { changed: Row[]; removed: string[] } {
  const changed = new Map<string, Row>();
  const removed = new Set<string>();
  for (const [rows = [], gone = []] of deltas.map(changesOf)) {
    for (const key of gone) {
      changed.delete(key);
      removed.add(key);
    }
    for (const row of rows) changed.set(row[keyField], row);
  }
  return { changed: [...changed.values()], removed: [...removed] };
}
