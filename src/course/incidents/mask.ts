/**
 * Hides the cause of an incident by reducing a snapshot to symptoms: which nodes respond and which tasks run. Fields
 * are copied by name, so a new one stays hidden. Hosts look like those of a real swarm that the page watches.
 */
import { cached } from '../../lib/cached.ts';
import type { MachineView, NodeView, ServiceView, Snapshot, TaskView } from '../../protocol/snapshot.ts';

export function maskSnapshot(unmasked: Snapshot): Snapshot {
  const { now, epochMs, seed, eventCount, error } = unmasked;
  return {
    now,
    epochMs,
    seed,
    eventCount,
    error,
    machines: maskMachines(unmasked.machines),
    nodes: maskNodes(unmasked.nodes),
    services: maskServices(unmasked.services),
    tasks: maskTasks(unmasked.tasks),
    messages: NO_MESSAGES,
    quorum: null,
  };
}

const NO_MESSAGES: Snapshot['messages'] = [];

/** Masks a list, and drops the rows that `mask` maps to null. Results are memoised, so that views do not redraw. */
function listMask<Row extends object>(mask: (row: Row) => Row | null): (rows: Row[]) => Row[] {
  const maskRow = memoised(mask);
  return memoised((rows: Row[]) => rows.map(maskRow).filter((row) => row !== null));
}

function memoised<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const results = new WeakMap<Key, Value>();
  return (key) => cached(results, key, compute);
}

const maskMachines = listMask<MachineView>(({ name, address, cpus, memoryBytes, nodeId, role }) => ({
  name,
  known: 'node',
  address,
  cpus,
  memoryBytes,
  nodeId,
  role,
  swarm: nodeId === null ? 'inactive' : 'active',
  power: true,
  daemon: 'running',
  cable: true,
  closedPorts: [],
  isLeader: false,
  raft: null,
  sessionWith: null,
  containers: [],
  downSince: null,
}));

const maskNodes = listMask<NodeView>(({ id, machine, role, state }) => ({
  id,
  machine,
  role,
  state,
  availability: 'active',
  message: '',
  address: '',
  labels: {},
  manager: null,
}));

/** A service that wants no tasks is left out, because its count would be the answer. */
const maskServices = listMask<ServiceView>(({ id, name, mode, desired, running, hueIndex }) =>
  desired === 0 ? null : { id, name, mode, desired, running, hueIndex, image: '', ports: [], updateStatus: null },
);

/** The state in which a task is stuck, or ended, points to the cause, so only running tasks remain. */
const maskTasks = listMask<TaskView>((task) => {
  const { id, serviceId, serviceName, slot, nodeId, machine, state, desiredState, since, createdAt } = task;
  if (state !== 'running' || desiredState !== 'running') return null;
  return {
    ...{ id, serviceId, serviceName, slot, nodeId, machine, state, desiredState, since, createdAt },
    message: '',
    err: '',
    image: '',
    containerId: null,
    exitCode: null,
    lastEvent: 0,
    successor: null,
  };
});
