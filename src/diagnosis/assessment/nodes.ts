/** Sets what is true of each host beside what the managers believe of its node. */
import { keep } from '../../lib/keep-rows.ts';
import { changedRows } from '../../lib/row-changes.ts';
import { areConnected, type Outage } from '../../protocol/reachability.ts';
import { rowWith } from '../../protocol/row-positions.ts';
import type { MachineView, NodeView, Snapshot } from '../../protocol/snapshot.ts';
import type { Known } from './known.ts';
import type { Quorum } from './quorum.ts';

export interface NodeAssessment {
  /** The state in the managers' record. Null if they list no node for the host's identity. */
  believed: NodeView['state'] | null;
  /** Why the managers cannot hear from the host. Without a quorum, no side of a partition is cut off. */
  outage: Known<Outage | null>;
  /** Its agent can talk to a majority of the managers. */
  hasContact: Known<boolean>;
}

export type NodeAssessments = ReadonlyMap<string, NodeAssessment>;

export interface AssessedNodes {
  snapshot: Snapshot;
  quorum: Quorum;
  nodes: NodeAssessments;
}

/** Reads only the hosts whose row is new, unless the nodes, the links or the majority have changed. */
export function assessNodes(snapshot: Snapshot, quorum: Quorum, before: AssessedNodes | undefined): NodeAssessments {
  const { machines, nodes, links } = snapshot;
  const known = before?.nodes ?? new Map<string, NodeAssessment>();
  const { removed, added } = changedRows(before?.snapshot.machines ?? [], machines);
  const hasSameContext =
    before?.snapshot.nodes === nodes && before.snapshot.links === links && isSameMajority(before.quorum, quorum);
  const changed = (hasSameContext ? added : machines).flatMap((machine): [string, NodeAssessment][] => {
    const node = keep(known.get(machine.name), assessNode(machine, snapshot, quorum));
    return node === known.get(machine.name) ? [] : [[machine.name, node]];
  });
  const replaced = new Set(added.map(({ name }) => name));
  const gone = removed.filter(({ name }) => !replaced.has(name));
  if (changed.length + gone.length === 0) return known;
  const result = new Map([...known, ...changed]);
  for (const { name } of gone) result.delete(name);
  return result;
}

const isSameMajority = (a: Quorum, b: Quorum): boolean =>
  a.hasQuorum === b.hasQuorum &&
  a.group.length === b.group.length &&
  a.group.every(({ name, cable }, at) => name === b.group[at]!.name && cable === b.group[at]!.cable);

function assessNode(machine: MachineView, snapshot: Snapshot, quorum: Quorum): NodeAssessment {
  const believed = nodeWithId(snapshot, machine.nodeId)?.state ?? null;
  if (machine.known === 'node') return { believed, outage: 'unknown', hasContact: 'unknown' };
  const outage = outageOf(machine, quorum, snapshot);
  return { believed, outage, hasContact: quorum.hasQuorum && outage === null };
}

function outageOf(machine: MachineView, { hasQuorum, group }: Quorum, { links }: Snapshot): Outage | null {
  if (!machine.power) return 'power';
  if (machine.daemon === 'stopped') return 'daemon';
  if (machine.troubles?.paused) return 'paused';
  if (hasQuorum && group.some((manager) => areConnected(machine, manager, links))) return null;
  if (!machine.cable) return 'cable';
  return hasQuorum ? 'partition' : null;
}

/** The leader has no contact with the node, but has not marked it Down. It is Unknown itself just after its election. */
export function isMissed(node: NodeView | undefined): boolean {
  if (!node || node.state === 'down' || node.manager?.leader) return false;
  return node.state !== 'ready' || node.manager?.reachability === 'unreachable';
}

/** Returns true if the leader misses the node and its host cannot be examined, so that nothing confirms its tasks. */
export const isInDoubt = (machine: MachineView | undefined, node: NodeView | undefined): boolean =>
  machine?.known === 'node' && isMissed(node);

const idOf = ({ id }: NodeView): string => id;

export const nodeWithId = ({ nodes }: Snapshot, id: string | null | undefined): NodeView | undefined =>
  rowWith(nodes, idOf, id ?? '');
