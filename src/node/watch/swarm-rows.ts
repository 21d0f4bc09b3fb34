/**
 * Converts Engine API objects to snapshot rows, using only what a manager reports about nodes, services and tasks. Each
 * node also becomes a machine, whose power, connection and containers are unknown (`known: 'node'`).
 * Source: Engine API 1.41, `GET /nodes`, `/services`, `/tasks`.
 */

import type { Micros } from '../../protocol/events.ts';
import { type Fields, fieldsOf } from '../../protocol/fields-of.ts';
import type {
  HostPortView,
  MachineView,
  NodeView,
  ServiceView,
  SwarmNetworkView,
  TaskView,
} from '../../protocol/snapshot.ts';
import { ENDED_STATES, labelFields, policyFields, TASK_STATES } from '../../protocol/snapshot.ts';
import { claimFields } from '../../protocol/task-claims.ts';
import { flag, idOf, inner, labels, list, number, text, texts, time, word } from '../../protocol/untrusted.ts';
import { LOCAL_FILE_SYSTEMS, mask } from './mask-objects.ts';
import { type SpecSummary, summariseSpec } from './spec-changes.ts';

/** A node as the store of the watched swarm has it. */
export interface NodeRow {
  id: string;
  hostname: string;
  /** The node's row. `SwarmState` fills in `machine`, because it makes the names unique. */
  node: NodeView;
  /** Without its name, for the same reason. */
  machine: Omit<MachineView, 'name'>;
}

/** A service, before its tasks are counted. */
export interface ServiceRow {
  id: string;
  createdAt: number;
  view: Omit<ServiceView, 'desired' | 'running' | 'completed' | 'hueIndex'>;
  /** The desired number of tasks. Null for a global service. */
  replicas: number | null;
  job: boolean;
  spec: SpecSummary;
  /** When its latest update started and completed (Unix ms). */
  update: { startedAt: number | null; completedAt: number | null };
  /** A job's current iteration. */
  iteration: number;
}

/** A task. `SwarmState` fills in names and successors. */
export interface TaskRow {
  id: string;
  nodeId: string | null;
  iteration: number;
  /** Changes with every update of the task. Empty if the daemon reports none. */
  version: string;
  view: Omit<TaskView, 'serviceName' | 'machine' | 'lastEvent' | 'successor'>;
}

/** Reads a node; null: it has no id. */
export function readNode(value: unknown): NodeRow | null {
  const fields = shownFields(value);
  const id = idOf(fields);
  if (id === null) return null;
  const [spec, description, status] = [inner(fields, 'Spec'), inner(fields, 'Description'), inner(fields, 'Status')];
  const resources = inner(description, 'Resources');
  const role = word(spec, 'Role', ['worker', 'manager']);
  const manager = Object.hasOwn(fields, 'ManagerStatus') ? readManager(inner(fields, 'ManagerStatus')) : null;
  const address = text(status, 'Addr');
  const engineLabels = labels(inner(description, 'Engine'), 'Labels');
  const architecture = text(inner(description, 'Platform'), 'Architecture');
  return {
    id,
    hostname: text(description, 'Hostname', id.slice(0, 12)) || id.slice(0, 12),
    node: {
      id,
      machine: '',
      role,
      availability: word(spec, 'Availability', ['active', 'pause', 'drain']),
      state: word(status, 'State', ['unknown', 'down', 'ready', 'disconnected']),
      message: text(status, 'Message'),
      address,
      labels: labels(spec, 'Labels'),
      ...(Object.keys(engineLabels).length > 0 && { engineLabels }),
      manager,
    },
    machine: {
      known: 'node',
      address,
      power: true,
      daemon: 'running',
      cable: true,
      closedPorts: [],
      cpus: Math.round(number(resources, 'NanoCPUs') / 1e7) / 100,
      memoryBytes: number(resources, 'MemoryBytes'),
      ...(architecture !== '' && architecture !== 'x86_64' && { architecture }),
      swarm: 'active',
      nodeId: id,
      role,
      isLeader: manager?.leader ?? false,
      raft: null,
      sessionWith: null,
      containers: [],
      downSince: null,
    },
  };
}

function readManager(status: Fields): NodeView['manager'] {
  return {
    leader: flag(status, 'Leader'),
    reachability: word(status, 'Reachability', ['unknown', 'unreachable', 'reachable']),
    address: text(status, 'Addr'),
  };
}

/** Reads a service; null: it has no id. */
export function readService(value: unknown): ServiceRow | null {
  const fields = shownFields(value);
  const id = idOf(fields);
  if (id === null) return null;
  const spec = inner(fields, 'Spec');
  const container = inner(inner(spec, 'TaskTemplate'), 'ContainerSpec');
  const update = inner(fields, 'UpdateStatus');
  const template = inner(spec, 'TaskTemplate');
  const restart = inner(template, 'RestartPolicy');
  const constraints = texts(inner(template, 'Placement'), 'Constraints');
  const { mode, replicas } = readMode(inner(spec, 'Mode'));
  return {
    id,
    createdAt: time(fields, 'CreatedAt') ?? 0,
    replicas,
    job: mode.endsWith('job'),
    spec: summariseSpec(inner(fieldsOf(value), 'Spec'), constraints),
    update: { startedAt: time(update, 'StartedAt'), completedAt: time(update, 'CompletedAt') },
    iteration: number(inner(inner(fields, 'JobStatus'), 'JobIteration'), 'Index'),
    view: {
      id,
      name: text(spec, 'Name', id.slice(0, 12)),
      mode,
      image: withoutDigest(text(container, 'Image')),
      ...labelFields(labels(spec, 'Labels')),
      ports: list(inner(fields, 'Endpoint'), 'Ports').map((port) => ({
        ...readPort(port),
        mode: word(port, 'PublishMode', ['ingress', 'host']),
      })),
      ...readAttachments(spec),
      ...policyFields(constraints, {
        condition: text(restart, 'Condition'),
        maxAttempts: number(restart, 'MaxAttempts'),
      }),
      updateStatus: text(update, 'State') ? { state: text(update, 'State'), message: text(update, 'Message') } : null,
    },
  };
}

const readPort = (port: Fields): HostPortView => ({
  published: number(port, 'PublishedPort'),
  target: number(port, 'TargetPort'),
  protocol: word(port, 'Protocol', ['tcp', 'udp', 'sctp']),
});

function mayHoldLocalData(mount: Fields): boolean {
  const driver = inner(inner(mount, 'VolumeOptions'), 'DriverConfig');
  const isOnDisk =
    /^(local.*)?$/.test(text(driver, 'Name')) &&
    ['', ...LOCAL_FILE_SYSTEMS].includes(text(inner(driver, 'Options'), 'type'));
  return text(mount, 'Type') === 'volume' && text(mount, 'Source') !== '' && !flag(mount, 'ReadOnly') && isOnDisk;
}

function readAttachments(spec: Fields): Pick<ServiceView, 'networks' | 'mounts'> {
  const template = inner(spec, 'TaskTemplate');
  // Clients older than API 1.25 put the networks beside the task template.
  const attached = [...list(template, 'Networks'), ...list(spec, 'Networks')];
  const networks = attached.flatMap((network) => {
    const id = idOf(network, 'Target');
    return id === null ? [] : [{ id, aliases: texts(network, 'Aliases') }];
  });
  const mounts = list(inner(template, 'ContainerSpec'), 'Mounts').map((mount) => ({
    type: text(mount, 'Type', 'bind'),
    source: text(mount, 'Source'),
    target: text(mount, 'Target'),
    ...(mayHoldLocalData(mount) && { mayHoldLocalData: true as const }),
  }));
  return { ...(networks.length > 0 && { networks }), ...(mounts.length > 0 && { mounts }) };
}

/** Reads the answer to `GET /networks`: the swarm's networks in order of creation, without the node's own. */
export function readNetworks(values: unknown): SwarmNetworkView[] {
  return list({ values }, 'values')
    .filter((fields) => text(fields, 'Scope') === 'swarm')
    .sort((a, b) => (time(a, 'Created') ?? 0) - (time(b, 'Created') ?? 0))
    .flatMap((fields) => {
      const id = idOf(fields, 'Id');
      if (id === null) return [];
      return {
        id,
        name: text(fields, 'Name', id.slice(0, 12)),
        driver: text(fields, 'Driver'),
        subnet: text(list(inner(fields, 'IPAM'), 'Config')[0] ?? {}, 'Subnet'),
        ingress: flag(fields, 'Ingress'),
        internal: flag(fields, 'Internal'),
        stack: text(inner(fields, 'Labels'), 'com.docker.stack.namespace') || null,
      };
    });
}

function readMode(mode: Fields): { mode: ServiceView['mode']; replicas: number | null } {
  if (Object.hasOwn(mode, 'Global')) return { mode: 'global', replicas: null };
  if (Object.hasOwn(mode, 'GlobalJob')) return { mode: 'global-job', replicas: null };
  if (Object.hasOwn(mode, 'ReplicatedJob'))
    return { mode: 'replicated-job', replicas: number(inner(mode, 'ReplicatedJob'), 'TotalCompletions', 1) };
  return { mode: 'replicated', replicas: number(inner(mode, 'Replicated'), 'Replicas', 1) };
}

/**
 * Returns an object's store version together with its update time, because a new swarm counts versions from the start
 * again.
 */
export function versionOf(value: unknown): string {
  const fields = fieldsOf(value);
  const index = number(inner(fields, 'Version'), 'Index');
  return index > 0 ? `${index} ${text(fields, 'UpdatedAt')}` : '';
}

/** Reads a task, or returns null if it has no id. `epochMs` is the Unix time at snapshot time 0. */
export function readTask(value: unknown, epochMs: number): TaskRow | null {
  const fields = shownFields(value);
  const id = idOf(fields);
  if (id === null) return null;
  const status = inner(fields, 'Status');
  const container = inner(status, 'ContainerStatus');
  const reservations = inner(inner(inner(fields, 'Spec'), 'Resources'), 'Reservations');
  const micros = (ms: number | null): Micros => (ms === null ? 0 : Math.round((ms - epochMs) * 1000));
  const serviceId = idOf(fields, 'ServiceID');
  const nodeId = idOf(fields, 'NodeID');
  const state = word(status, 'State', TASK_STATES);
  return {
    id,
    nodeId,
    iteration: number(inner(fields, 'JobIteration'), 'Index'),
    version: versionOf(value),
    view: {
      id,
      serviceId,
      slot: number(fields, 'Slot'),
      nodeId,
      state,
      desiredState: word(fields, 'DesiredState', TASK_STATES),
      message: text(status, 'Message'),
      err: text(status, 'Err'),
      image: withoutDigest(text(inner(inner(fields, 'Spec'), 'ContainerSpec'), 'Image')),
      since: micros(time(status, 'Timestamp')),
      createdAt: micros(time(fields, 'CreatedAt')),
      containerId: idOf(container, 'ContainerID'),
      exitCode: ENDED_STATES.has(state) && Object.hasOwn(container, 'ExitCode') ? number(container, 'ExitCode') : null,
      ...claimFields(
        { nanoCpus: number(reservations, 'NanoCPUs'), memoryBytes: number(reservations, 'MemoryBytes') },
        list(inner(status, 'PortStatus'), 'Ports').map(readPort),
      ),
    },
  };
}

/** Snapshots go to the page, so their labels and errors are masked like those in any other response. */
const shownFields = (value: unknown): Fields => fieldsOf(mask(value));

const withoutDigest = (image: string): string => image.replace(/@sha256:.*$/, '');
