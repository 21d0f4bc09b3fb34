/** The object that is selected in the inspector's Why tab, with the findings and the events that belong to it. */

import type { ObjectRef, TraceEvent } from '../../protocol/events.ts';
import type { Finding } from '../../protocol/finding.ts';
import type {
  ClusterView,
  ContainerView,
  MachineView,
  NodeView,
  ServiceView,
  SwarmNetworkView,
  TaskView,
} from '../../protocol/snapshot.ts';
import type { Quorum } from '../assessment/quorum.ts';
import { subjectOf } from '../findings/finding-words.ts';

export type Inspected =
  | { kind: 'machine'; machine: MachineView; node?: NodeView }
  | { kind: 'task'; task: TaskView; name: string; service?: ServiceView }
  | { kind: 'service'; service: ServiceView }
  | { kind: 'container'; machine: MachineView; container: ContainerView }
  | { kind: 'network'; network: SwarmNetworkView }
  | { kind: 'event'; event: TraceEvent }
  | { kind: 'swarm'; quorum: Quorum; cluster: ClusterView | null }
  /** The object no longer exists, but its events may. */
  | { kind: 'gone'; ref: ObjectRef };

/** Returns the findings about this object. A node also gets those that involve it, the swarm all cluster-wide ones. */
export function findingsAbout(inspected: Inspected, findings: readonly Finding[]): Finding[] {
  if (inspected.kind === 'swarm') return findings.filter(({ subject }) => subject.kind === 'cluster');
  const refs: ObjectRef[] = inspected.kind === 'event' ? [`event:${inspected.event.id}`] : objectsOf(inspected);
  const direct = findings.filter((finding) => refs.includes(subjectOf(finding)));
  return inspected.kind === 'machine'
    ? [...direct, ...findings.filter((one) => involves(one, inspected.machine))]
    : direct;
}

/** Returns true for a finding about the cluster that a node's own findings would not lead to. */
function involves({ code, figures }: Finding, { name, raft }: MachineView): boolean {
  if (code === 'link-degraded') return figures.nodes.includes(name);
  if (code === 'partition') return figures.pairs === 1 && figures.link.includes(name);
  return (code === 'quorum-lost' || code === 'no-leader' || code === 'raft-held') && raft !== null;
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
