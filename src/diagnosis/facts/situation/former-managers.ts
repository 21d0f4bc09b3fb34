/** Removes from a snapshot the managers that are not in the Raft group, but have not learned of that. */

import type { MachineView, Snapshot } from '../../../protocol/snapshot.ts';
import { assess } from '../../assessment/assess.ts';
import type { History } from '../history/history.ts';

/**
 * If no current manager runs, the snapshot would count the former ones, or show the outdated store of one. Then the
 * former managers become workers (or nothing, if their node was removed), and the store is left empty. Otherwise the
 * snapshot is returned as it is.
 */
export function withoutFormerManagers(snapshot: Snapshot, { raft, nodes }: History): Snapshot {
  // A manager that this swarm's Raft group has never admitted.
  const isOutsider = ({ nodeId }: MachineView): boolean =>
    !snapshot.quorum &&
    raft.founded !== null &&
    raft.members.length > 0 &&
    nodeId !== null &&
    !raft.admitted.has(nodeId);
  const isFormer = (machine: MachineView): boolean =>
    machine.role === 'manager' && (raft.isFormer(machine.nodeId ?? '', machine.raft?.raftId) || isOutsider(machine));
  if (snapshot.machines.some((machine) => machine.raft && !isFormer(machine))) return snapshot;
  const former = snapshot.machines.filter(isFormer);
  // Keep them if one led last or they have a quorum: those that a forced cluster dropped can go on as the old swarm.
  const leader = raft.lastLeadership?.leader;
  if (former.length === 0 || former.some(({ name }) => name === leader) || assess(snapshot).quorum.hasQuorum)
    return snapshot;
  const machines = snapshot.machines.map((machine): MachineView => {
    if (!isFormer(machine)) return machine;
    const role = nodes.nodes.get(machine.nodeId ?? '')?.removed ? null : 'worker';
    return { ...machine, role, raft: null, isLeader: false };
  });
  return { ...snapshot, machines, quorum: null, nodes: [], services: [], tasks: [], networks: [], decisions: [] };
}
