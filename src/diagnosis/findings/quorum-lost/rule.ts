/**
 * No majority of the managers can reach each other. They may have failed, been cut off or left. `reach.group` is the
 * largest set of managers in contact, and the others are "missing". If all running managers have missed a promotion or
 * a demotion, the counts are theirs, and there is no story.
 */

import type { MissingManager, NodeOutage } from '../../../protocol/finding.ts';
import { dropsRaft, type RaftBlock, raftBlockOf } from '../../../protocol/reachability.ts';
import type { MachineView } from '../../../protocol/snapshot.ts';
import { runningContainers } from '../../assessment/containers.ts';
import { hostFacts, orNull } from '../../assessment/known.ts';
import { type EventRef, earliest, isAfter, latest, SECOND } from '../../facts/history/event-ref.ts';
import { hasFailedOnDisk, raftPortClosedAt } from '../../facts/history/node-history.ts';
import { hasDeparted, hasRejoinedAsNewNode, lostMembers } from '../../facts/situation/absent-nodes.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { CLUSTER_SUBJECT, type Rule, type RuleReport } from '../rule.ts';

interface DatedMissingManager extends MissingManager {
  since: EventRef | null;
  isStarting: boolean;
}

/** A new member of the Raft group runs within this time, unless the answer to its request is lost. */
const STARTS_WITHIN = 2 * SECOND;

export const quorumLost: Rule<'quorum-lost'> = (situation) => {
  const { snapshot, reach, lastInput } = situation;
  // A real swarm that cannot be read has only its last error to go by.
  if (snapshot.stale)
    return snapshot.stale.cause === 'lost-quorum' ? [reportedLoss(situation, snapshot.stale.since)] : [];
  if (reach.total === 0) return withoutMembers(situation);
  if (reach.hasQuorum) return [];
  const missing = missingManagers(situation);
  const starting = missing.filter(({ isStarting }) => isStarting);
  const isReturning = reach.group.length + starting.length >= reach.needed;
  // Report nothing if only a new swarm's first manager, or one that has just been added, is still starting.
  const { membersChanged } = situation.history.raft;
  const isNew = reach.total === 1 || !membersChanged || situation.now - membersChanged.at < STARTS_WITHIN;
  if (isNew && isReturning && missing.every(({ since }) => since === null)) return [];
  const lost = lostSince(missing, situation);
  // If a member was removed after that, date the loss by the removal, because it took a quorum to commit it.
  const { memberRemoved } = situation.history.raft;
  const outdated = outdatedManager(situation);
  const wasReduced = lastInput !== 'unknown' && !outdated && lost !== null && isAfter(memberRemoved, lost);
  const since = wasReduced ? memberRemoved : lost;
  const fault = latest(missing.map((manager) => (isAfter(manager.since, since) ? null : manager.since)));
  const forcing = forcingHost(situation);
  const figures = {
    quorum: situation.quorum,
    missing: missing.map(({ since: _, isStarting: __, ...manager }) => manager),
    ...(reach.group[0]?.cable === false && { disconnected: reach.group[0].name }),
    ...(reach.group[0] && dropsRaft(reach.group[0]) && { firewalled: reach.group[0].name }),
    ...(forcing && { forcing }),
    ...(wasReduced && { wasReduced }),
    ...(outdated && { outdated }),
    ...((snapshot.cluster?.settings.autoLock ?? areAutolocked(missing, situation)) && { hasAutolock: true as const }),
    containers: orNull(runningContainers(snapshot)),
  };
  return [
    { severity: isReturning ? 'progress' : 'problem', subject: CLUSTER_SUBJECT, since, causes: [fault], figures },
  ];
};

/** Returns true if autolock is on. The managers' keys decide only if the setting was never changed. */
function areAutolocked(missing: readonly DatedMissingManager[], { history, machineNamed }: Situation): boolean {
  return (
    history.autoLock ?? missing.some(({ node, outage }) => outage === 'locked' || machineNamed(node)?.hasLockedKeys)
  );
}

/** Returns the host on which `--force-new-cluster` is restarting the manager. */
function forcingHost({ history, machineNamed }: Situation): string | undefined {
  const { forcing } = history.raft;
  const machine = machineNamed(forcing?.machine);
  const { failed, managerFailed } = history.machine(machine?.name) ?? {};
  const isInterrupted = isAfter(latest([failed, managerFailed]), forcing);
  return machine?.role === 'manager' && !isInterrupted ? machine.name : undefined;
}

/** Reports the loss if the only running managers never received the Raft log, and so know of no member. */
function withoutMembers({ snapshot, history, quorum }: Situation): RuleReport<'quorum-lost'>[] {
  const last = history.raft.lastLeadership;
  if (!snapshot.quorum || !last?.ended) return [];
  const figures = { quorum, missing: [], containers: orNull(runningContainers(snapshot)) };
  return [{ severity: 'problem', subject: CLUSTER_SUBJECT, since: last.ended, figures }];
}

/** Stand-ins for the end of a contact that has not ended, and for one whose end is unknown. */
const NEVER: EventRef = { id: 0, at: Number.POSITIVE_INFINITY };
const UNKNOWN: EventRef = { id: 0, at: -1 };

/** Returns when the quorum was lost: when the last manager that reached a majority lost one contact too many. */
function lostSince(missing: readonly DatedMissingManager[], { reach, history }: Situation): EventRef | null {
  // For each member, sort the ends of its contacts, the latest first. It had a majority until the `needed`th one. `out`
  // is when the member itself failed.
  const majorityEndOf = (members: readonly { node: string; out: EventRef }[]): EventRef | null => {
    const ends = members.map((one) =>
      members
        .map((other) => earliest([one.out, other.out, history.links.cutSince(one.node, other.node)]) ?? NEVER)
        .sort((a, b) => Number(isAfter(b, a)) - Number(isAfter(a, b)))
        .at(reach.needed - 1),
    );
    return latest(ends.filter((end) => end !== NEVER && end !== UNKNOWN));
  };
  const gone = missing.map(({ node, outage, since }) => ({
    node,
    out: outage === 'partition' ? NEVER : (since ?? UNKNOWN),
  }));
  // A manager that counts as in contact may itself be disconnected, or behind a firewall.
  const present = reach.group.map((machine) => {
    const record = reach.total > 1 ? history.machine(machine.name) : undefined;
    const ends = [
      machine.cable ? null : record?.conditions.cable,
      dropsRaft(machine) ? raftPortClosedAt(record) : null,
    ];
    return { node: machine.name, out: earliest(ends) ?? NEVER };
  });
  const firstEstimate = majorityEndOf([...gone, ...present]);
  // A manager that has returned since then was missing too.
  const earlier = present.map(({ node, out }) => {
    const { failed, repaired } = history.machine(node) ?? {};
    const wasOutThen = failed && firstEstimate && isAfter(firstEstimate, failed) && isAfter(repaired, firstEstimate);
    return { node, out: wasOutThen ? failed : out };
  });
  const losses = missing.map(({ since }) => since);
  const loss = majorityEndOf([...gone, ...earlier]) ?? latest(losses);
  // An election since then proves that there was a quorum, until a later fault or a change of the members.
  const elected = history.raft.lastLeadership;
  if (!isAfter(elected, loss)) return loss;
  return latest([...losses, elected, history.links.lastCut, history.raft.membersChanged]);
}

/** Reports a real swarm's lost quorum, from a manager's error. The missing managers are the last known ones. */
function reportedLoss({ snapshot }: Situation, at: number): RuleReport<'quorum-lost'> {
  const unreachable = snapshot.nodes.filter(({ manager }) => manager?.reachability === 'unreachable');
  const missing = unreachable.map(({ machine }) => ({ node: machine, outage: null }));
  return {
    severity: 'problem',
    subject: CLUSTER_SUBJECT,
    since: at,
    figures: { quorum: null, missing, containers: null },
  };
}

/**
 * Returns each Raft member that is out of contact, with the first reason that applies: its host's outage, a lost log, a
 * failed manager, a cut link, a firewall or a dead link. Without any, it may just be starting.
 */
function missingManagers(situation: Situation): DatedMissingManager[] {
  const { snapshot, reach, history, absent } = situation;
  const members =
    snapshot.quorum?.members ??
    [...snapshot.machines.filter(({ role }) => role === 'manager'), ...lostMembers(snapshot, history)].map(
      ({ name }) => ({ machine: name, raftId: undefined }),
    );
  return members.flatMap(({ machine: node, raftId }): DatedMissingManager | [] => {
    if (reach.group.some(({ name, raft }) => name === node && (raftId ?? raft?.raftId) === raft?.raftId)) return [];
    // The only manager needs no cable for its quorum.
    const costsVote = (outage: NodeOutage | null): boolean =>
      outage !== null && (outage !== 'cable' || reach.total > 1);
    // A host that has joined again is two members.
    const isSameMember = (id: string): boolean =>
      !raftId || (history.raft.admitted.get(id)?.raftId ?? raftId) === raftId;
    const out = absent.find(
      ({ id, name, role, outage }) => name === node && isSameMember(id) && role === 'manager' && costsVote(outage),
    );
    const machine = situation.machineNamed(node);
    const record = history.machine(node);
    const logLost = machine?.role === 'manager' && !machine.raft ? record?.logLost : null;
    const isOnFullDisk = machine?.troubles?.diskFull && hasFailedOnDisk(record);
    const obstacle = logLost ? 'no-log' : isOnFullDisk ? 'disk-full' : null;
    const hasRejoined = out && hasDeparted(out.outage) && hasRejoinedAsNewNode(out, situation);
    const details: Omit<DatedMissingManager, 'outage' | 'since'> = {
      node,
      isStarting: false,
      ...(obstacle && { obstacle }),
      ...(hasRejoined && { hasRejoined: true }),
      ...(out?.since && isAfter(history.raft.membersChanged, out.since) && { hasMissedChange: true }),
      ...(machine && faultCount(machine, members, situation) > 1 && { hasSeveralFaults: true }),
    };
    // A manager that leaves may have been out of contact before.
    const earlier = out && hasDeparted(out.outage) && !hasRejoined ? Object.values(record?.conditions ?? {}) : [];
    if (out) return { ...details, outage: out.outage, since: out.since && earliest([out.since, ...earlier]) };
    if (logLost) return { ...details, outage: null, since: logLost };
    const failed = (!machine?.raft || isOnFullDisk) && record?.managerFailed;
    if (failed) return { ...details, outage: 'error', since: failed };
    const cut = machine?.raft && latest(reach.group.map(({ name }) => history.links.cutSince(node, name)));
    if (cut) return { ...details, outage: 'partition', since: cut };
    if (machine && dropsRaft(machine))
      return { ...details, outage: null, obstacle: 'firewall', since: raftPortClosedAt(record) ?? null };
    const block = machine?.raft && reach.group.map((peer) => raftBlockOf(peer, machine, snapshot.links)).find(Boolean);
    // A manager in contact that drops the port from everyone is named on its own.
    if (block && !reach.group.some(dropsRaft))
      return { ...details, outage: null, block, since: blockedSince(block, situation) };
    return {
      node,
      outage: null,
      since: node === forcingHost(situation) ? history.raft.forcing : (record?.failed ?? null),
      isStarting:
        machine?.role === 'manager' && hostFacts(machine).isOn !== 'unknown' && !history.raft.isFormer('', raftId),
    };
  });
}

function blockedSince({ by, from, to }: RaftBlock, { history }: Situation): EventRef | null {
  return by === 'loss' ? history.links.degradedSince(from, to) : (raftPortClosedAt(history.machine(to)) ?? null);
}

/** Returns the manager in contact whose list of members lacks a change that has been committed. */
function outdatedManager({ snapshot, reach, history: { raft } }: Situation): string | undefined {
  const listed = snapshot.quorum?.members.map(({ raftId }) => raftId) ?? [];
  const [reporter] = reach.group;
  if (!reporter?.raft || raft.isFormer('', reporter.raft.raftId)) return undefined;
  const hasMissed =
    listed.some((raftId) => raft.isFormer('', raftId)) ||
    raft.members.some((nodeId) => !listed.includes(raft.admitted.get(nodeId)?.raftId));
  return hasMissed && reporter.raft.members.length === listed.length ? reporter.name : undefined;
}

/** Counts the repairs that a manager needs before it reaches those that are in contact, or else all the others. */
function faultCount(
  machine: MachineView,
  members: readonly { machine: string }[],
  { reach, history }: Situation,
): number {
  const { name, power, daemon, cable, troubles, swarm } = machine;
  const peers = reach.group.length > 0 ? reach.group.map((one) => one.name) : members.map((one) => one.machine);
  return [
    !power || daemon === 'stopped' || troubles?.paused || swarm === 'locked',
    !cable,
    dropsRaft(machine),
    troubles?.diskFull,
    peers.some((peer) => peer !== name && history.links.cutSince(name, peer)),
  ].filter(Boolean).length;
}
