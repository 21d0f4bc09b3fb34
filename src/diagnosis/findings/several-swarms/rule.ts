/**
 * The hosts form separate swarms. This follows `docker swarm init` on two hosts, or a new cluster that was forced
 * beside the old one. A snapshot shows only one of them. The rule picks a manager to stand for each swarm, usually its
 * leader, and reports those whose lists of Raft members leave each other out.
 */
import type { MachineView } from '../../../protocol/snapshot.ts';
import { type EventRef, isAfter, latest } from '../../facts/history/event-ref.ts';
import type { Leadership } from '../../facts/history/raft-history.ts';
import { CLUSTER_SUBJECT, type Rule } from '../rule.ts';

export const severalSwarms: Rule<'several-swarms'> = ({ snapshot, managers, history, nodeWithId }) => {
  // Tests on the managers' lists of Raft members. "Forcing" is `docker swarm init --force-new-cluster`.
  const leadershipOf = ({ name }: MachineView): Leadership | undefined =>
    history.raft.leaderships.findLast(({ leader }) => leader === name);
  const doesNotList = (a: MachineView, b: MachineView): boolean => !a.raft?.memberIds.includes(b.raft?.raftId ?? '');
  // A restart of the manager does not undo the forcing.
  const forcingOf = ({ name }: MachineView): EventRef | null | undefined =>
    history.raft.leaderships.findLast(({ leader, forced }) => leader === name && forced)?.forced;
  const hasForcedOut = (a: MachineView, b: MachineView): boolean =>
    isAfter(forcingOf(a), history.raft.admitted.get(b.nodeId ?? ''));
  // One missing entry is not enough: a leader that was removed while cut off still lists its successor, and steps down.
  const hasDropped = (a: MachineView, b: MachineView): boolean =>
    doesNotList(a, b) && (doesNotList(b, a) || hasForcedOut(a, b));
  const isInGroupOfSeveral = (one: MachineView): boolean =>
    !doesNotList(one, one) && (one.raft?.memberIds.length ?? 0) > 1;
  const isFounder = ({ name }: MachineView): boolean => history.raft.founder === name;
  // If all members were replaced while a leader was paused, it does not even list its successor.
  const wasRemovedFromOnlySwarm = ({ nodeId, raft }: MachineView): boolean =>
    !history.raft.founder && !history.raft.wasForced && history.raft.isFormer(nodeId ?? '', raft?.raftId);

  // Pick a manager for each swarm. A leader needs the Raft role too, because `isLeader` outlasts it by a moment.
  const activeLeaders = managers.filter(
    (one) => one.isLeader && one.raft?.role === 'leader' && !wasRemovedFromOnlySwarm(one),
  );
  const hasStrayWorker = (): boolean =>
    snapshot.machines.some(
      ({ role, nodeId }) =>
        role === 'worker' &&
        nodeId &&
        !nodeWithId(nodeId) &&
        isAfter(history.raft.founded, history.node(nodeId)?.joined),
    );
  // A swarm that was given up before the new one was founded matters only while it has workers.
  const isStoppedOtherManager = (one: MachineView): boolean =>
    one.role === 'manager' &&
    !one.raft &&
    !nodeWithId(one.nodeId) &&
    (isAfter(leadershipOf(one)?.ended, history.raft.founded) || hasStrayWorker());
  // The older swarm may have no leader just now, so one of its managers stands for it.
  const leaderlessManager = managers.find(
    (one) =>
      activeLeaders.length > 0 &&
      (isInGroupOfSeveral(one) || isStoppedOtherManager(one)) &&
      activeLeaders.every((leader) => doesNotList(one, leader) && doesNotList(leader, one) && isFounder(leader)),
  );
  const representatives = leaderlessManager ? [...activeLeaders, leaderlessManager] : activeLeaders;

  // Report the picked managers that have dropped another one, or were dropped by one.
  const separate = representatives.filter((a) =>
    representatives.some((b) => a !== b && (hasDropped(a, b) || hasDropped(b, a))),
  );
  if (separate.length < 2) return [];
  const isStillListedAfterForcing = (a: MachineView): boolean =>
    separate.some((b) => a !== b && hasForcedOut(a, b) && !doesNotList(b, a));
  const figures = {
    leaders: separate.map(({ name }) => name),
    ...(leaderlessManager && { isLeaderless: true as const }),
    shown: snapshot.quorum?.leader ?? null,
    forced: separate.find(isStillListedAfterForcing)?.name ?? null,
  };
  const split = latest([...separate.map(forcingOf), history.raft.founder ? history.raft.founded : null]);
  const since = split ?? latest(separate.map(leadershipOf));
  return [{ severity: 'problem', subject: CLUSTER_SUBJECT, since, figures }];
};
