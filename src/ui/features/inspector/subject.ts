/** Resolves the selection to rows of the snapshot, and to the events and the API request that belong to it. */
import { t } from '@lingui/core/macro';
import { subjectOf } from '../../../diagnosis/findings/finding-words.ts';
import type { ObjectRef, TraceEvent } from '../../../protocol/events.ts';
import type { Finding } from '../../../protocol/finding.ts';
import type {
  ClusterView,
  ContainerView,
  MachineView,
  NodeView,
  ServiceView,
  Snapshot,
  SwarmNetworkView,
  TaskView,
} from '../../../protocol/snapshot.ts';
import { commandHost } from '../../actions/effects.ts';
import { eventWithId } from '../../state/event-log.ts';
import {
  containerWithId,
  machineNamed,
  nodeOfMachine,
  nodeWithId,
  serviceWithId,
  splitRef,
  taskWithId,
} from '../../state/rows.ts';
import { type WorkingQuorum, workingQuorum } from '../../state/working-quorum.ts';

export type Inspected =
  | { kind: 'machine'; machine: MachineView; node?: NodeView }
  | { kind: 'task'; task: TaskView; service?: ServiceView }
  | { kind: 'service'; service: ServiceView }
  | { kind: 'container'; machine: MachineView; container: ContainerView }
  | { kind: 'network'; network: SwarmNetworkView }
  | { kind: 'event'; event: TraceEvent }
  | { kind: 'swarm'; quorum: WorkingQuorum; cluster: ClusterView | null }
  /** The object no longer exists, but its events may. */
  | { kind: 'gone'; ref: ObjectRef };

export function inspect(snapshot: Snapshot, events: readonly TraceEvent[], ref: ObjectRef): Inspected {
  const { kind, id } = splitRef(ref);
  const gone: Inspected = { kind: 'gone', ref };
  switch (kind) {
    case 'machine': {
      const machine = machineNamed(snapshot, id);
      return machine ? { kind, machine, node: nodeOfMachine(snapshot, id) } : gone;
    }
    case 'node': {
      const node = nodeWithId(snapshot, id);
      const machine = node && machineNamed(snapshot, node.machine);
      return machine ? { kind: 'machine', machine, node } : gone;
    }
    case 'task': {
      const task = taskWithId(snapshot, id);
      return task ? { kind, task, service: serviceWithId(snapshot, task.serviceId) } : gone;
    }
    case 'service': {
      const service = serviceWithId(snapshot, id);
      return service ? { kind, service } : gone;
    }
    case 'container': {
      const found = containerWithId(snapshot, id);
      return found ? { kind, ...found } : gone;
    }
    case 'network': {
      const network = snapshot.networks?.find((one) => one.id === id);
      return network ? { kind, network } : gone;
    }
    case 'swarm':
    case 'cluster':
      return swarmOf(snapshot) ?? gone;
    case 'event': {
      const event = eventWithId(events, Number(id));
      return event ? { kind, event } : gone;
    }
    default:
      return gone;
  }
}

function swarmOf(snapshot: Snapshot): Inspected | null {
  const quorum = workingQuorum(snapshot);
  return quorum && { kind: 'swarm', quorum, cluster: snapshot.cluster ?? null };
}

/** An Engine API request with the host to send it to, or the reason why no host can answer. */
export type JsonRequest = { host: string; path: string } | { unavailable: string };

export function jsonRequest(snapshot: Snapshot, inspected: Inspected): JsonRequest {
  const manager = commandHost(snapshot, workingQuorum(snapshot)?.leader ?? null);
  const fromManager = (path: string): JsonRequest =>
    manager ? { host: manager, path } : { unavailable: t`No manager is running, so there is no API to ask.` };
  const fromHost = ({ name: node, power }: MachineView, path: string): JsonRequest =>
    power ? { host: node, path } : { unavailable: t`${node} is powered off.` };
  switch (inspected.kind) {
    case 'machine':
      return inspected.node ? fromManager(`/nodes/${inspected.node.id}`) : fromHost(inspected.machine, '/info');
    case 'task':
      return fromManager(`/tasks/${inspected.task.id}`);
    case 'service':
      return fromManager(`/services/${inspected.service.id}`);
    case 'network':
      return fromManager(`/networks/${inspected.network.id}`);
    case 'container':
      return fromHost(inspected.machine, `/containers/${inspected.container.id}/json`);
    case 'swarm':
      return fromManager('/swarm');
    default:
      return { unavailable: t`The Engine API has no JSON for this.` };
  }
}

/** Returns the findings whose "Why?" leads to this object, and for a node those that involve it. The quorum's page has all that concern the whole cluster. */
export function findingsAbout(inspected: Inspected, findings: readonly Finding[]): Finding[] {
  if (inspected.kind === 'swarm') return findings.filter(({ subject }) => subject.kind === 'cluster');
  const refs: ObjectRef[] = inspected.kind === 'event' ? [`event:${inspected.event.id}`] : objectsOf(inspected);
  const own = findings.filter((finding) => refs.includes(subjectOf(finding)));
  return inspected.kind === 'machine' ? [...own, ...findings.filter((one) => involves(one, inspected.machine))] : own;
}

/** Returns true for a finding about the cluster that a node's own findings would not lead to. */
function involves({ code, figures }: Finding, { name, raft }: MachineView): boolean {
  if (code === 'link-degraded') return figures.nodes.includes(name);
  if (code === 'partition') return figures.pairs === 1 && figures.link.includes(name);
  return (code === 'quorum-lost' || code === 'no-leader') && raft !== null;
}

/** Returns the references under which events mention this object. */
export function objectsOf(inspected: Inspected): ObjectRef[] {
  switch (inspected.kind) {
    case 'machine':
      return [`machine:${inspected.machine.name}`, ...(inspected.node ? [`node:${inspected.node.id}` as const] : [])];
    case 'task':
      return [`task:${inspected.task.id}`];
    case 'service':
      return [`service:${inspected.service.id}`];
    case 'container':
      return [`container:${inspected.container.id}`];
    case 'network':
      return [`network:${inspected.network.id}`];
    case 'swarm':
      return inspected.cluster ? [`cluster:${inspected.cluster.id}`] : [];
    case 'event':
      return [];
    case 'gone':
      return [inspected.ref];
  }
}
