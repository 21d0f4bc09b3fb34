/** Builds the snapshot's quorum row as one manager sees it: the Raft members, which it can reach, and who leads. */

import type { EventKind, Micros, TraceEvent } from '../../protocol/events.ts';
import { majorityOf } from '../../protocol/reachability.ts';
import type { QuorumView } from '../../protocol/snapshot.ts';
import { MANAGER_PORT } from '../../protocol/swarm-ports.ts';
import type { Hardware } from '../hardware/hardware.ts';
import type { Machine } from '../machine.ts';
import type { Manager } from '../manager/manager.ts';

/** `managers` are the machines that run a manager. `leaderlessSince` is reported if none of the members leads. */
export function quorumView(
  manager: Manager,
  managers: readonly Machine[],
  hardware: Hardware,
  leaderlessSince: () => Micros,
): QuorumView {
  const { raftNode } = manager;
  const observer = managers.find(({ swarm }) => swarm.manager === manager)?.name ?? '';
  // Each manager dials the others, so both directions have to take calls.
  const canDial = (from: string, to: string): boolean => {
    const { cut, loss } = hardware.link(from, to);
    return !cut && loss < 1 && hardware.blocked(from, to, MANAGER_PORT, 'tcp')?.code !== 'port-closed';
  };
  const members = raftNode.members().map((member) => {
    const name = raftNode.machineOf(member.raftId) ?? member.nodeId;
    // Matches by Raft id, because a host that has left can be a manager again, even in another swarm.
    const machine = managers.find(({ swarm }) => swarm.manager?.raftNode.state.raftId === member.raftId);
    const isUp = machine?.answers === true && machine.hardwareState.cable;
    return {
      machine: name,
      raftId: member.raftId,
      reachable: isUp && canDial(observer, name) && canDial(name, observer),
      leader: machine?.swarm.manager?.isLeading ?? false,
    };
  });
  // Prefers the observer among several leaders, because one that is frozen or cut off still calls itself leader.
  const leaders = members.filter((member) => member.leader).map(({ machine }) => machine);
  const leader = leaders.includes(observer) ? observer : (leaders[0] ?? null);
  return {
    members,
    needed: majorityOf(members.length),
    leader,
    term: raftNode.raft.state.term,
    leaderlessSince: leader === null ? leaderlessSince() : null,
  };
}

const ENDS_LEADERSHIP: readonly EventKind[] = [
  'manager.leader.stopped',
  'manager.stopped',
  'daemon.stopped',
  'machine.power-off',
];

/** Returns when the last leader stopped leading, or null if the events do not show that. */
export function endOfLeadership(events: Iterable<TraceEvent>): Micros | null {
  const leaders = new Set<string | undefined>();
  let end: Micros | null = null;
  for (const { kind, machine, at } of events)
    if (kind === 'manager.leader.started') {
      leaders.add(machine);
      end = null;
    } else if (ENDS_LEADERSHIP.includes(kind) && (leaders.delete(machine) || kind === 'manager.leader.stopped'))
      end = at;
  return end;
}
