/** Reads the managers and the state of their election from a snapshot. */

import { isMemberOf } from '../../../diagnosis/facts/working-quorum.ts';
import { logOf } from '../../../docker/raft-logs.ts';
import type { Micros } from '../../../protocol/events.ts';
import { dropsRaft } from '../../../protocol/reachability.ts';
import type { LinkView, MachineView, RaftLogView, RaftRole, RaftView, Snapshot } from '../../../protocol/snapshot.ts';
import { isAlive } from '../canvas/node-status.ts';

export interface Manager {
  name: string;
  /** Null while it runs no Raft. */
  role: RaftRole | null;
  isLocked: boolean;
  connected: boolean;
  /** Its firewall drops the managers' port. */
  isBlocked?: true;
  /** The keys on its disk need the unlock key. */
  hasLockedKeys?: true;
  /** False for a manager that was removed from the Raft group, or that belongs to another swarm. */
  isMember: boolean;
  raft: RaftView | null;
  /** Its log, which is read from its disk while it is not running. */
  log: RaftLogView | null;
}

/** A candidate's votes, or the managers that a leader still hears. */
export interface Tally {
  yes: readonly string[];
  no: readonly string[];
  members: readonly string[];
  quorum: number;
}

/** Returns the managers and any other members of the Raft configuration, in the order of their creation. */
export function managersOf({ machines, quorum }: Pick<Snapshot, 'machines' | 'quorum'>): Manager[] {
  const members = new Set(quorum?.members.map(({ machine }) => machine));
  // A manager that was demoted while it was down still has the role on its own disk.
  const isDemoted = ({ power, daemon }: MachineView): boolean => members.size > 0 && (!power || daemon === 'stopped');
  return machines
    .filter((machine) => members.has(machine.name) || (machine.role === 'manager' && !isDemoted(machine)))
    .map((machine) => ({
      name: machine.name,
      role: isAlive(machine) && !machine.troubles?.paused ? (machine.raft?.role ?? null) : null,
      isLocked: machine.power && machine.swarm === 'locked',
      connected: machine.cable,
      ...(dropsRaft(machine) && { isBlocked: true as const }),
      ...(machine.hasLockedKeys && { hasLockedKeys: true as const }),
      isMember: isMemberOf(quorum, machine),
      raft: machine.raft,
      log: logOf(machine),
    }));
}

export const isRunning = ({ role }: Manager): boolean => role !== null;

/** The indexes and terms of another swarm cannot be compared with those of this one. */
export const comparableLog = ({ log, isMember }: Manager): RaftLogView | null =>
  isMember && log?.lastIndex ? log : null;

/** Returns the member with this role in the highest term. A partition can leave a stale one in a lower term. */
export function newestWithRole(managers: readonly Manager[], role: RaftRole): (Manager & { raft: RaftView }) | null {
  let newest: (Manager & { raft: RaftView }) | null = null;
  for (const manager of managers) {
    const { raft, isMember } = manager;
    if (isMember && manager.role === role && raft && raft.term > (newest?.raft.term ?? -1))
      newest = { ...manager, raft };
  }
  return newest;
}

export const quorumOf = (members: number): number => Math.floor(members / 2) + 1;

/** A host can be a member twice, so each of `others` takes one name away. */
export const without = (names: readonly string[], others: readonly string[]): readonly string[] =>
  others.reduce((rest, name) => (rest.includes(name) ? rest.toSpliced(rest.indexOf(name), 1) : rest), names);

export function voteTally({ votesGranted, votesRejected, members }: RaftView): Tally {
  return { yes: votesGranted, no: votesRejected, members, quorum: quorumOf(members.length) };
}

/** A follower answers every heartbeat, so two missed answers mean that the leader has lost contact. */
export const SILENCE: Micros = 2_200_000;

/**
 * Counts the leader and the followers that answer its heartbeats. A follower that is down or cut off drops out at once, before the
 * leader can notice. Any other fault, such as packet loss, shows as silence.
 */
export function contactTally(
  leader: Manager & { raft: RaftView },
  managers: readonly Manager[],
  links: readonly LinkView[],
  now: Micros,
): Tally {
  const { peers, members } = leader.raft;
  const isBlocked = (from: string, to: string): boolean =>
    links.some((link) => link.from === from && link.to === to && (link.cut || link.clogged));
  const canAnswer = (name: string): boolean =>
    leader.connected &&
    !leader.isBlocked &&
    managers.some(
      (manager) => manager.name === name && manager.connected && !manager.isBlocked && isRunning(manager),
    ) &&
    !isBlocked(leader.name, name) &&
    !isBlocked(name, leader.name);
  // A host that left and joined again is listed twice, and only its new member answers.
  const answers = ({ machine, lastHeard }: RaftView['peers'][number]): boolean =>
    canAnswer(machine) && now - lastHeard <= SILENCE;
  return {
    yes: [leader.name, ...peers.filter(answers).map(({ machine }) => machine)],
    no: peers.filter((peer) => !answers(peer)).map(({ machine }) => machine),
    members,
    quorum: quorumOf(members.length),
  };
}
