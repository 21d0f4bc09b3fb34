/**
 * Works out which managers really form a quorum, and who leads it. `Snapshot.quorum` is only one manager's opinion: a
 * leader that is frozen or cut off still calls itself the leader, and the majority unreachable.
 */

import { keep, keepList } from '../../lib/keep-rows.ts';
import type { Micros } from '../../protocol/events.ts';
import { brokenLinkCount, dropsRaft, exchangeRaft, majorityOf } from '../../protocol/reachability.ts';
import type { MachineView, QuorumView, Snapshot } from '../../protocol/snapshot.ts';
import { assessBackoff, type Backoff, NO_BACKOFF } from './backoff.ts';
import { hidesHosts, type Known } from './known.ts';

export interface Quorum {
  /** The Raft members, of which those that are `inContact` are reachable. Empty while no manager runs to list them. */
  members: QuorumView['members'];
  total: number;
  needed: number;
  /** The running managers that the leader reaches, or else the largest group that any manager reaches. */
  group: MachineView[];
  /** The group is a majority, so the swarm works or will recover by itself. */
  hasQuorum: boolean;
  /** The managers of the group for which TCP has yet to resend, after a repair. */
  backoff: Backoff;
  /** The size of the group without those. This is the number to show. */
  inContact: number;
  /** The leader that reaches a majority. */
  leader: string | null;
  /** The winner of the newest election, until it has started its control loops and is the `leader`. */
  elected: string | null;
  /** A manager that believes it leads, but can commit nothing. It may be frozen. Of several, it is the newest. */
  staleLeader: string | null;
  term: Known<number>;
  /** Since when no member acts as leader. Null while one does, and where that is unknown. */
  leaderlessSince: Micros | null;
}

/** Returns `before` if nothing differs. */
export function assessQuorum(snapshot: Snapshot, before: Quorum | undefined): Quorum {
  const { machines, quorum, links } = snapshot;
  // While no manager runs there is no member list, but stopped managers still know their role.
  const total = quorum?.members.length ?? machines.filter(({ role }) => role === 'manager').length;
  const needed = majorityOf(total);
  const voters = machines.filter((machine) => isVoter(machine, quorum));
  const groupOf = (manager: MachineView): MachineView[] => voters.filter((peer) => exchangeRaft(manager, peer, links));
  // A leader's control loops stop a moment after it has stepped down.
  const leader = voters
    .filter(({ isLeader, raft }) => isLeader && (raft?.role ?? 'leader') === 'leader')
    .sort(newestTermFirst)
    .find((manager) => groupOf(manager).length >= needed);
  const groups = (leader ? [leader] : bestFirst(voters, snapshot)).map(groupOf);
  const group = groups.sort((a, b) => b.length - a.length)[0] ?? [];
  const hasQuorum = group.length >= needed;
  const backoff = hasQuorum ? assessBackoff(snapshot, group, leader, needed) : NO_BACKOFF;
  const inContact = group.filter(({ name }) => backoff.managers.every((one) => one.name !== name));
  const members = (quorum?.members ?? []).map((member) => ({
    ...member,
    reachable: inContact.some((machine) => isSameMember(member, machine)),
    leader: member.machine === leader?.name,
  }));
  const fresh: Quorum = {
    members: keep(before?.members, members),
    total,
    needed,
    group: keepList(before?.group ?? group, group),
    hasQuorum,
    backoff: keep(before?.backoff, backoff),
    inContact: inContact.length,
    leader: leader?.name ?? null,
    elected: hasQuorum && !leader ? winnerIn(group) : null,
    staleLeader:
      machines.filter((one) => isStaleLeader(one, leader, hasQuorum, members)).sort(newestTermFirst)[0]?.name ?? null,
    term: hidesHosts(snapshot) ? 'unknown' : (quorum?.term ?? 0),
    leaderlessSince: quorum?.leaderlessSince ?? null,
  };
  return before?.group === fresh.group ? keep(before, fresh) : fresh;
}

const newestTermFirst = (a: MachineView, b: MachineView): number => (b.raft?.term ?? 0) - (a.raft?.term ?? 0);

/** Returns true if a swarm exists but no manager runs, so that no node, service or task is listed. */
export const hasNoRunningManager = ({ quorum, machines }: Pick<Snapshot, 'quorum' | 'machines'>): boolean =>
  !quorum && machines.some(({ role, known }) => role !== null && known !== 'node');

/** Returns true if the host is in this list of members, or if there is no list. */
export const isMemberOf = (quorum: Pick<QuorumView, 'members'> | null, machine: MachineView): boolean =>
  quorum?.members.some((member) => isSameMember(member, machine)) ?? true;

/** Joining again changes a host's Raft id. */
const isSameMember = ({ machine, raftId }: QuorumView['members'][number], { name, raft }: MachineView): boolean =>
  machine === name && (!raft || (raftId ?? raft.raftId) === raft.raftId);

function isVoter(machine: MachineView, quorum: Snapshot['quorum']): boolean {
  const { name, known, raft, power, daemon, troubles, failsOnDisk } = machine;
  if (!quorum) return false;
  // A real host cannot be examined, so the managers' report stands.
  if (known === 'node') return quorum.members.some((member) => member.machine === name && member.reachable);
  const runs = raft !== null && power && daemon === 'running' && !troubles?.paused && !failsOnDisk;
  return runs && isMemberOf(quorum, machine);
}

/**
 * Orders the managers to choose among groups of one size. One ranks lower if it is disconnected or has its port closed,
 * or else if it is marked Down, has more broken links, or has committed less.
 */
function bestFirst(voters: readonly MachineView[], { nodes, links }: Snapshot): MachineView[] {
  const openRank = (manager: MachineView): number => Number(manager.cable && !dropsRaft(manager));
  const downRank = ({ nodeId }: MachineView): number => Number(nodes.find(({ id }) => id === nodeId)?.state === 'down');
  return voters.toSorted(
    (a, b) =>
      openRank(b) - openRank(a) ||
      downRank(a) - downRank(b) ||
      brokenLinkCount(a, links) - brokenLinkCount(b, links) ||
      (b.raft?.commitIndex ?? 0) - (a.raft?.commitIndex ?? 0),
  );
}

function winnerIn(group: readonly MachineView[]): string | null {
  const term = Math.max(...group.map(({ raft }) => raft?.term ?? 0));
  return group.find(({ raft, isLeader }) => raft?.role === 'leader' && raft.term === term && !isLeader)?.name ?? null;
}

function isStaleLeader(
  machine: MachineView,
  leader: MachineView | undefined,
  hasQuorum: boolean,
  members: QuorumView['members'],
): boolean {
  const { raft, isLeader } = machine;
  // The winner of an election starts its control loops only once a majority has stored its first entry.
  if (raft?.role !== 'leader' || machine === leader || (hasQuorum && !isLeader)) return false;
  // The leader of another swarm may still be listed here, but does not count these managers as its own.
  const isOfThisSwarm = leader?.raft ? raft.memberIds.includes(leader.raft.raftId) : raft.memberIds.length > 1;
  return isOfThisSwarm && members.some((member) => isSameMember(member, machine));
}
