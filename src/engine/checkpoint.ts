/**
 * A checkpoint is a copy of the simulation's state. It shares immutable objects with the original, and whatever has not
 * changed with the previous checkpoint, so a long history of checkpoints fits in memory.
 */
import { copyState } from './kernel/copy-state.ts';
import type { Kernel } from './kernel/kernel.ts';
import { addBytes, type BytesBySerial, bytesOf, StateHistory } from './kernel/state-history.ts';
import type { Machine } from './machine.ts';

/** Opaque to everything but `Cluster`. It is plain data and can be structured-cloned. */
export interface Checkpoint<State = unknown> {
  readonly state: State;
  /** The objects that the copy shares with the original, including everything reachable from them. */
  readonly shared: readonly object[];
  /** Later checkpoints have greater numbers. */
  readonly serial: number;
  /** The memory that it holds on to. */
  readonly bytes: BytesBySerial;
}

let lastSerial = 0;

/** Takes the checkpoints of one simulation. */
export class Checkpointer {
  private readonly history = new StateHistory(fixed);
  private shared: { list: readonly object[]; serial: number } = { list: [], serial: 0 };

  take<State>(state: State, kernel: Kernel, machines: readonly Machine[]): Checkpoint<State> {
    const serial = ++lastSerial;
    const list = [...neverEdited(kernel, machines)];
    const before = this.shared.list;
    if (list.length !== before.length || list.some((part, i) => part !== before[i])) this.shared = { list, serial };
    const sizes = list.map((part) => remember(part, serial));
    const { copy, bytes } = this.history.take(state, serial);
    addBytes(bytes, this.shared.serial, bytesOf(list, list.length));
    for (const size of sizes) {
      if (size.counted !== serial) addBytes(bytes, size.born, size.bytes);
      size.counted = serial;
    }
    return { state: copy, shared: this.shared.list, serial, bytes };
  }
}

/** Returns the state for a new simulation. The checkpoint stays reusable. */
export function stateOf<State>({ state, shared, serial }: Checkpoint<State>): State {
  for (const part of shared) remember(part, serial);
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

/** The memory of an immutable object and its parts. */
interface Size {
  bytes: number;
  /** The serial number of the first checkpoint that held it. */
  readonly born: number;
  /** The serial number of the last checkpoint that counted it. Several managers hold the same object. */
  counted: number;
}

/**
 * Objects known to be immutable. A part of one that is referenced elsewhere (a task's spec) must keep its identity too.
 */
const fixed = new WeakMap<object, Size>();

function remember(root: object, serial: number): Size {
  const known = fixed.get(root);
  if (known) return known;
  const size: Size = { bytes: 0, born: serial, counted: 0 };
  const open: object[] = [root];
  for (let part = open.pop(); part !== undefined; part = open.pop()) {
    if (fixed.has(part)) continue;
    fixed.set(part, size);
    const inner: unknown[] =
      part instanceof Map ? [...part.keys(), ...part.values()] : part instanceof Set ? [...part] : Object.values(part);
    size.bytes += bytesOf(part, inner.length);
    for (const one of inner) if (typeof one === 'object' && one !== null) open.push(one);
  }
  return size;
}
