/** Reads the managers and the state of their election from a snapshot. */

import { isMemberOf } from '../../../diagnosis/assessment/quorum.ts';
import { logOf } from '../../../docker/raft-logs.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { MachineView, RaftLogView, RaftRole, RaftView, Snapshot } from '../../../protocol/snapshot.ts';
import { isAlive } from '../shared/node-status.ts';

export interface Manager {
  name: string;
  /** Null while it runs no Raft. */
  role: RaftRole | null;
  machine: MachineView;
  /** False for a manager that was removed from the Raft group, or that belongs to another swarm. */
  isMember: boolean;
  raft: RaftView | null;
  /** Its log, which is read from its disk while it is not running. */
  log: RaftLogView | null;
}

/** Returns the managers and any other members of the Raft configuration, in the order of their creation. */
export function managersOf({ machines, quorum }: Pick<Snapshot, 'machines' | 'quorum'>): Manager[] {
  const members = new Set(quorum?.members.map(({ machine }) => machine));
  // A stopped host outside the configuration is left out: if it was demoted while down, its disk still says manager.
  const isDemoted = ({ power, daemon }: MachineView): boolean => members.size > 0 && (!power || daemon === 'stopped');
  return machines
    .filter((machine) => members.has(machine.name) || (machine.role === 'manager' && !isDemoted(machine)))
    .map((machine) => ({
      name: machine.name,
      role: isAlive(machine) && !machine.troubles?.paused ? (machine.raft?.role ?? null) : null,
      machine,
      isMember: isMemberOf(quorum, machine),
      raft: machine.raft,
      log: logOf(machine),
    }));
}

export const isRunning = ({ role }: Manager): boolean => role !== null;

/** Returns the log, or null if it is empty or from another swarm, whose indexes and terms mean nothing here. */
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

/** A follower answers every heartbeat, so two missed answers mean that the leader has lost contact. */
export const SILENT_AFTER: Micros = 2_200_000;
