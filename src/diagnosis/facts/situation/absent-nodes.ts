/** Finds the "absent" nodes, which have failed, are cut off or have left, with the reason and its start time. */

import type { NodeOutage } from '../../../protocol/finding.ts';
import type { MachineView, NodeView, QuorumView, Snapshot } from '../../../protocol/snapshot.ts';
import { isInDoubt } from '../../assessment/nodes.ts';
import type { Quorum } from '../../assessment/quorum.ts';
import { type EventRef, earliest, isAfter, latest, refOf } from '../history/event-ref.ts';
import type { History } from '../history/history.ts';
import type { Observations } from './observations.ts';

export interface AbsentNode {
  name: string;
  id: string;
  /** `manager` only for a member of the Raft group. A node can have the role without being one. */
  role: NodeView['role'];
  /** Undefined while no manager runs. */
  node: NodeView | undefined;
  /** Undefined if the machine was removed. After a departure it is no longer this node. */
  machine: MachineView | undefined;
  /** The host's fault. Null if only the managers miss the node: the cause is unknown, or it is on its way back. */
  outage: NodeOutage | null;
  /** The command or fault that began the outage. */
  since: EventRef | null;
  /** It had stopped reporting before it lost its state. */
  silentSince?: EventRef | null | undefined;
  /** A partition had cut it off before it failed. */
  wasCutOff?: boolean;
}

export const hasDeparted = (outage: NodeOutage | null): outage is 'left' | 'state-lost' =>
  outage === 'left' || outage === 'state-lost';

/** Returns true if the node's host has joined the swarm again, under another id. */
export const hasRejoinedAsNewNode = ({ id, machine }: AbsentNode, { nodeWithId }: Observations): boolean =>
  Boolean(machine?.nodeId && machine.nodeId !== id && nodeWithId(machine.nodeId));

export function absentNodes(situation: Observations): AbsentNode[] {
  const { snapshot, history, machineNamed } = situation;
  const absent: AbsentNode[] = [];
  const add = (name: string, id: string, role: NodeView['role'], node?: NodeView): void => {
    const machine = machineNamed(name);
    const found = outageSince(name, id, machine, node, situation);
    if (found || isMissedByManagers(node, machine))
      absent.push({ name, id, role, node, machine, outage: null, since: null, ...found });
  };
  // A node has no host name until its agent has connected once.
  for (const node of snapshot.nodes)
    if (node.machine !== '') add(node.machine, node.id, node.manager ? 'manager' : 'worker', node);
  // While no manager runs, no node is listed, so the hosts' own identities stand in.
  if (!snapshot.quorum)
    for (const { name, nodeId, role } of snapshot.machines) if (nodeId && role) add(name, nodeId, role);
  for (const { name, id } of lostMembers(snapshot, history)) add(name, id, 'manager');
  return absent;
}

/**
 * Returns the Raft members whose host is gone or has lost its identity, while no manager runs to list them. They still
 * count for the quorum.
 */
export function lostMembers({ quorum, machines }: Snapshot, { raft, nodes }: History): { id: string; name: string }[] {
  if (quorum) return [];
  const { members } = raft;
  const hasHost = (id: string): boolean => machines.some(({ nodeId }) => nodeId === id);
  if (!members.some(hasHost)) return [];
  return members.flatMap((id) => {
    const name = nodes.nodes.get(id)?.name;
    return name && !hasHost(id) ? { id, name } : [];
  });
}

/** Returns true if the managers do not hear from the node. */
function isMissedByManagers(node: NodeView | undefined, machine: MachineView | undefined): boolean {
  if (!node) return false;
  if (node.state === 'down' || node.silence) return true;
  return isInDoubt(machine, node);
}

/** Returns the fault of a node's host and when it began. Null if the host works, or is real and cannot be examined. */
function outageSince(
  name: string,
  id: string,
  machine: MachineView | undefined,
  node: NodeView | undefined,
  { snapshot: { links, quorum, nodes }, assessment, reach, history }: Observations,
): Pick<AbsentNode, 'outage' | 'since' | 'silentSince' | 'wasCutOff'> | null {
  const hostFault = assessment.nodes.get(name)?.outage;
  if (hostFault === 'unknown') return null;
  const isSameNode = machine !== undefined && machine.nodeId === id;
  const isLocked = machine?.swarm === 'locked' || machine?.startsLocked === true;
  const isSwarmStopped = isLocked || machine?.swarm === 'error';
  // If the only manager's cable is out, the fault is that manager's, so the other nodes do not count as cut off.
  const outage = hostFault === 'partition' && disconnectedManager(reach) ? null : hostFault;
  const record = history.machine(name);
  // A power cut can undo a departure that had not reached the disk.
  const hasLeft = record?.hasDeparted && !(isSameNode && isAfter(record.started, record.departures.at(-1)));
  if (isSameNode && !isSwarmStopped && !outage && !hasLeft) return null;
  const failed = earliest(Object.values(record?.conditions ?? {}));
  // A locked host does not tell its id, which is that of its newest entry.
  const joined = (nodeId: string): EventRef | null | undefined => history.node(nodeId)?.joined;
  const isSuperseded = (): boolean =>
    nodes.some((other) => other.machine === name && isAfter(joined(other.id), joined(id)));
  // The cases, in order: the host was removed, is no longer this node, has a stopped swarm mode, or has a fault.
  if (!machine && !isSuperseded()) return { outage: 'machine-removed', since: failed };
  if (hasLeft || (!isSameNode && (!isSwarmStopped || isSuperseded()))) {
    // Find the departure that ended this node, because a host leaves a node behind each time that it leaves.
    const down = node?.state === 'down' ? history.node(id)?.down : null;
    const earlier = record?.departures.filter((one) => !down || one.id < down.id) ?? [];
    // The founder of a swarm has never joined it, so it counts from `docker swarm init`.
    const entered = joined(id) ?? history.raft.founded;
    const finalDeparture = entered && earlier.find((one) => one.isFinal && isAfter(one, entered));
    const departure = finalDeparture ?? earlier.at(-1) ?? record?.departures[0];
    return {
      outage: departure?.how ?? 'left',
      since: departure ? refOf(departure) : null,
      silentSince: departure?.stopped,
    };
  }
  if (!outage) return { outage: isLocked ? 'locked' : 'error', since: record?.failed ?? null };
  const isCut = outage === 'partition' || (reach.hasQuorum && links?.length);
  const cut = isCut ? cutOffSince(name, quorum?.members ?? [], reach, history) : null;
  const since = outage === 'partition' ? cut : earliest([failed, cut]);
  return { outage, since, wasCutOff: cut !== null && since === cut };
}

/** Returns the only manager of a swarm if its cable is out. It keeps its quorum, and loses all other nodes. */
export function disconnectedManager({ group, total }: Quorum): MachineView | undefined {
  return total === 1 ? group.find(({ cable }) => !cable) : undefined;
}

/** Returns the fault that cut a machine's last link to the largest group of managers, or null if one is left. */
function cutOffSince(
  name: string,
  members: QuorumView['members'],
  { group }: Quorum,
  { links, nodes }: History,
): EventRef | null {
  const cutsOf = (host: string): (EventRef | null)[] =>
    group.map((manager) => (manager.name === host ? null : links.cutSince(host, manager.name)));
  const cuts = cutsOf(name);
  if (cuts.includes(null)) return null;
  // A manager that both sides reach relays the node's heartbeats until it fails.
  const relays = members.filter(
    ({ machine }) => machine !== name && !links.cutSince(name, machine) && cutsOf(machine).includes(null),
  );
  return latest([
    ...cuts,
    ...relays.map(({ machine }) => earliest(Object.values(nodes.machines.get(machine)?.conditions ?? {}))),
  ]);
}

/** Returns the leader if a manager's link to it is cut. Unlike a worker, a manager cannot turn to another one. */
export function unreachableLeader(
  machine: MachineView | undefined,
  { leader }: Quorum,
  { links }: History,
): string | null {
  if (!machine?.raft || leader === null) return null;
  return links.cutSince(machine.name, leader) && leader !== machine.name ? leader : null;
}

/** Returns true for the entry that a refused join has left behind. */
export const isFromRefusedJoin = ({ name, since }: AbsentNode, { nodes }: History): boolean =>
  nodes.machines.get(name)?.departures.some(({ id, isRefused }) => isRefused && id === since?.id) ?? false;
