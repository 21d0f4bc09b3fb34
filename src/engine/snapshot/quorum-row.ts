/** The quorum from one manager's point of view. */
import type { Micros } from '../../protocol/events.ts';
import type { QuorumView } from '../../protocol/snapshot.ts';
import type { Hardware } from '../hardware/hardware.ts';
import type { Machine } from '../machine.ts';
import type { Manager } from '../manager/manager.ts';

/** `managers` are the machines that run a manager. `leaderlessSince` is reported if none of the members leads. */
export function quorumView(
  manager: Manager,
  managers: readonly Machine[],
  hardware: Hardware,
  leaderlessSince: Micros,
): QuorumView {
  const { raftNode } = manager;
  const speaker = managers.find(({ swarm }) => swarm.manager === manager)?.name ?? '';
  const members = raftNode.members().map((member) => {
    const name = raftNode.machineOf(member.raftId) ?? member.nodeId;
    const machine = managers.find((candidate) => candidate.name === name);
    const isUp = machine?.answers === true && machine.hardwareState.cable;
    return {
      machine: name,
      raftId: member.raftId,
      // Raft needs both directions of a link, for requests and replies.
      reachable: isUp && !hardware.link(speaker, name).cut && !hardware.link(name, speaker).cut,
      leader: machine?.swarm.manager?.isLeading ?? false,
    };
  });
  const leader = members.find((member) => member.leader)?.machine ?? null;
  return {
    members,
    needed: Math.floor(members.length / 2) + 1,
    leader,
    term: raftNode.raft.state.term,
    leaderlessSince: leader === null ? leaderlessSince : null,
  };
}
