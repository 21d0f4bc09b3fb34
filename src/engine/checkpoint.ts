/**
 * A checkpoint is a copy of the simulation's state. It shares immutable objects with the original, and whatever has not
 * changed with the previous checkpoint, so a long history of checkpoints fits in memory.
 */
import { type Blueprint, build } from './kernel/blueprint.ts';
import type { Kernel } from './kernel/kernel.ts';
import { addBytes, type BytesBySerial, bytesOf, StateHistory } from './kernel/state-history.ts';
import type { Machine } from './machine.ts';

/** Opaque to everything but `Cluster`. It is plain data and can be structured-cloned. */
export interface Checkpoint<State = unknown> {
  readonly state: Blueprint<State>;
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
  /** `Machine.activity` at the last checkpoint. */
  private readonly activities = new Map<Machine, number>();
  private shared: { list: readonly object[]; sizes: readonly Size[]; serial: number } = {
    list: [],
    sizes: [],
    serial: 0,
  };

  /** `rows` are further immutable parts of the state. */
  take<State extends object>(
    state: State,
    kernel: Kernel,
    machines: readonly Machine[],
    rows: readonly (readonly object[])[],
  ): Checkpoint<State> {
    const serial = ++lastSerial;
    const list = neverEdited(kernel, machines).concat(...rows);
    const before = this.shared;
    if (list.length !== before.list.length || list.some((part, i) => part !== before.list[i])) {
      const sizes = list.map((part, i) => (part === before.list[i] ? before.sizes[i]! : remember(part, serial)));
      this.shared = { list, sizes, serial };
      rememberedLists.add(list);
    }
    const { blueprint, bytes } = this.history.take(state, serial, this.untouchedTasks(machines));
    addBytes(bytes, this.shared.serial, bytesOf(list, list.length));
    for (const size of this.shared.sizes) {
      if (size.counted !== serial) addBytes(bytes, size.born, size.bytes);
      size.counted = serial;
    }
    return { state: blueprint, shared: this.shared.list, serial, bytes };
  }

  /** Lists the tables of containers and tasks on the machines where nothing has happened since the last checkpoint. */
  private untouchedTasks(machines: readonly Machine[]): object[] {
    return machines.flatMap((machine) => {
      const isUntouched = this.activities.get(machine) === machine.activity;
      this.activities.set(machine, machine.activity);
      if (!isUntouched) return [];
      const { runtime, network, executor, swarm } = machine.state;
      const tables = [runtime.containers, network.sandboxes, network.needs, executor.operations];
      return swarm.agent ? [...tables, swarm.agent.tasks] : tables;
    });
  }
}

/** Returns the state for a new simulation. The checkpoint stays reusable. */
export function stateOf<State>({ state, shared, serial }: Checkpoint<State>): State {
  if (!rememberedLists.has(shared)) for (const part of shared) remember(part, serial);
  return build(state);
}

/** Lists the immutable objects: store objects, Raft log entries, the nodes' shared records and trace events. */
function neverEdited({ state }: Kernel, machines: readonly Machine[]): object[] {
  const groups: Iterable<object>[] = [state.trace.pages, state.trace.latest];
  for (const { swarm } of machines) {
    if (!swarm.manager) continue;
    const { store, raftNode } = swarm.manager;
    for (const table of Object.values(store.state.tables)) groups.push((table as Map<string, object>).values());
    groups.push(raftNode.raft.state.log.entries);
  }
  const records = new Set<object>();
  for (const { network } of machines) network.db.addSharedRecords(records);
  groups.push(records);
  const list: object[] = [];
  for (const group of groups) for (const part of group) list.push(part);
  return list;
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

/** The lists whose objects are all in `fixed`. That of a cloned checkpoint is not. */
const rememberedLists = new WeakSet<readonly object[]>();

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
