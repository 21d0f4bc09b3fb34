/**
 * A checkpoint is a copy of the simulation's state that shares immutable objects with the original. For a small cluster
 * it takes a millisecond and a few hundred kilobytes, so a history of checkpoints fits in memory.
 */
import { copyState } from './kernel/copy-state.ts';
import type { Kernel } from './kernel/kernel.ts';
import type { Machine } from './machine.ts';

/** Opaque to everything but `Cluster`. It is plain data and can be structured-cloned. */
export interface Checkpoint<State = unknown> {
  readonly state: State;
  /** The objects that the copy shares with the original, including everything reachable from them. */
  readonly shared: readonly object[];
  /** The number of objects copied, as a measure of memory use. */
  readonly weight: number;
}

/** Copies the state of a simulation. */
export function takeCheckpoint<State>(state: State, kernel: Kernel, machines: readonly Machine[]): Checkpoint<State> {
  const shared = [...neverEdited(kernel, machines)];
  for (const part of shared) remember(part);
  const { copy, weight } = copyState(state, fixed);
  return { state: copy, shared, weight };
}

/** Returns the state for a new simulation. The checkpoint stays reusable. */
export function stateOf<State>({ state, shared }: Checkpoint<State>): State {
  for (const part of shared) remember(part);
  return copyState(state, fixed).copy;
}

/** Yields the immutable objects: trace events, Raft log entries, store objects and the nodes' records of each other. */
function* neverEdited({ state }: Kernel, machines: readonly Machine[]): Generator<object> {
  yield* state.trace.ring.events;
  for (const { swarm, network } of machines) {
    yield* network.db.sharedRecords();
    const { manager } = swarm;
    if (!manager) continue;
    for (const table of Object.values(manager.store.state.tables)) yield* (table as Map<string, object>).values();
    yield* manager.raftNode.raft.state.log.entries;
  }
}

/**
 * Objects known to be immutable. A part of one that is referenced elsewhere (a task's spec) must keep its identity too.
 */
const fixed = new WeakSet<object>();

function remember(root: object): void {
  const open: unknown[] = [root];
  for (let part = open.pop(); part !== undefined; part = open.pop()) {
    if (typeof part !== 'object' || part === null || fixed.has(part)) continue;
    fixed.add(part);
    if (part instanceof Map) open.push(...part.keys(), ...part.values());
    else if (part instanceof Set) open.push(...part);
    else for (const inner of Object.values(part)) if (typeof inner === 'object' && inner !== null) open.push(inner);
  }
}
