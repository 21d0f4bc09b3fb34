/**
 * Computes which managers really form a quorum, for the findings and the views. `Snapshot.quorum` is only one manager's
 * opinion: a leader that is frozen or cut off still calls itself the leader, and the majority unreachable.
 */
import { reachabilityOf } from '../../protocol/reachability.ts';
import type { MachineView, NodeView, QuorumView, Snapshot } from '../../protocol/snapshot.ts';

type Topology = Pick<Snapshot, 'machines' | 'quorum' | 'links'> & Partial<Pick<Snapshot, 'nodes'>>;

export interface WorkingQuorum extends QuorumView {
  /** A manager that believes it leads, but can commit nothing. */
  staleLeader: string | null;
}

let cached: (Topology & { result: WorkingQuorum }) | undefined;

/** Returns the corrected quorum, or null while no manager runs. Pass the whole snapshot, not a filtered one. */
export function workingQuorum({ machines, quorum, links, nodes }: Topology): WorkingQuorum | null {
  if (!quorum) return null;
  // The nodes' states matter only without a leader.
  const areNodesOutdated = cached?.result.leader === null && cached.nodes !== nodes;
  if (cached?.machines !== machines || cached.quorum !== quorum || cached.links !== links || areNodesOutdated) {
    const topology = { machines, quorum, links, nodes };
    cached = { ...topology, result: corrected(topology, quorum) };
  }
  return cached.result;
}

/** Replaces the reported reachability and leader with what the hosts' state and their links really allow. */
function corrected(topology: Topology, quorum: QuorumView): WorkingQuorum {
  // The hosts of a real swarm cannot be examined, so its manager's opinion stands.
  if (topology.machines[0]?.known === 'node') return { ...quorum, staleLeader: null };
  const { group, leader, hasQuorum } = reachabilityOf(topology);
  const members = quorum.members.map((member) => ({
    ...member,
    reachable: group.some(
      ({ name, raft }) => name === member.machine && (member.raftId ?? raft?.raftId) === raft?.raftId,
    ),
    leader: member.machine === leader,
  }));
  const leaderRaft = group.find(({ name }) => name === leader)?.raft;
  // The leader of another swarm may still be listed as a member of this one, but does not count these managers as its
  // own.
  const isStaleLeader = ({ name, isLeader, raft }: MachineView): boolean =>
    name !== leader &&
    (isLeader || !hasQuorum) &&
    raft?.role === 'leader' &&
    members.some(({ machine, raftId = raft.raftId }) => machine === name && raftId === raft.raftId) &&
    (leaderRaft ? raft.memberIds.includes(leaderRaft.raftId) : raft.memberIds.length > 1);
  return { ...quorum, members, leader, staleLeader: topology.machines.find(isStaleLeader)?.name ?? null };
}

/** Returns true if a silent node's countdown to Down is run by a leader that cannot commit the result. */
export const isCountdownVoid = (node: NodeView | undefined, { findings = [] }: Snapshot): boolean =>
  node?.silence !== undefined &&
  findings.some(({ code }) => code === 'no-leader' || code === 'quorum-lost' || code === 'raft-held');

/** Returns true if the countdown is unlikely to expire: it is void, or the node works and seeks another manager. */
export function isCountdownIdle(node: NodeView | undefined, snapshot: Snapshot): boolean {
  if (!node?.silence) return false;
  const { findings = [] } = snapshot;
  const absent = findings.filter(({ code }) => code === 'node-silent' || code === 'node-left');
  return (
    isCountdownVoid(node, snapshot) || (absent.length > 0 && !absent.some(({ subject }) => subject.id === node.id))
  );
}

/** Returns true if a swarm exists but no manager runs, so that no node, service or task is listed. */
export const hasNoRunningManager = ({ quorum, machines }: Topology): boolean =>
  !quorum && machines.some(({ role, known }) => role !== null && known !== 'node');

/** Returns true if the host is in this quorum's list, or if there is no list. Joining again changes its Raft id. */
export const isMemberOf = (quorum: Snapshot['quorum'], { name, raft }: MachineView): boolean =>
  quorum?.members.some(
    ({ machine, raftId }) => machine === name && (!raft || (raftId ?? raft.raftId) === raft.raftId),
  ) ?? true;
