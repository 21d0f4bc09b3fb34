/**
 * Evaluates a lesson's `log` check against the managers' Raft logs. For example, `{ log: 'node2', synced: true }` holds
 * if node2 has the leader's log. Only the newest entries are visible, but also on a host that is off. A verdict's `saw`
 * tells the learner what was found.
 */
import { plural, t } from '@lingui/core/macro';
import { knownCopies, logOf, versionsAt } from '../../docker/raft-logs.ts';
import type { MachineView, RaftLogView, Snapshot } from '../../protocol/snapshot.ts';
import type { Verdict } from '../../protocol/verdict.ts';
import { type LogCheck, matchesCount } from '../format/check.ts';

interface Member {
  machine: MachineView;
  log: RaftLogView;
}

export function logVerdict(check: LogCheck, snapshot: Snapshot): Verdict {
  if (check.log !== 'all' && check.log !== 'any') return hostVerdict(check, check.log, snapshot);
  const hosts = snapshot.quorum?.members.map(({ machine }) => machine ?? '') ?? [];
  const verdicts = hosts.map((host) => hostVerdict(check, host, snapshot));
  // One match decides `any`, and one mismatch decides `all`.
  const deciding = verdicts.find(({ holds }) => holds === (check.log === 'any'));
  if (deciding) return deciding;
  // The host that has the entry explains more than one that never saw it.
  const holderIndex = hosts.findIndex((host) => findEntry(check, memberOf(host, snapshot)?.log));
  return verdicts[Math.max(0, holderIndex)] ?? { holds: false, saw: t`No manager is running.` };
}

function hostVerdict(check: LogCheck, host: string, snapshot: Snapshot): Verdict {
  const member = memberOf(host, snapshot);
  if (!member) return { holds: false, saw: t`${host} has no Raft log.` };
  const leader = memberOf(snapshot.quorum?.leader, snapshot);
  // A check that accepts zero copies does not need the entry to be in this log.
  const mayBeLost = check.is === undefined && check.copies !== undefined && matchesCount(check.copies, 0);
  const verdicts = [
    check.entry !== undefined && !mayBeLost && entryVerdict(check, member, leader, snapshot),
    check.copies !== undefined && copiesVerdict(check, member, snapshot),
    check.acknowledged !== undefined && acknowledgedVerdict(check, member),
    check.behind !== undefined && behindVerdict(member, check.behind, snapshot),
    check.lacks !== undefined && lagVerdict(check, member, leader),
    check.synced !== undefined && syncedVerdict(check.synced, member, leader),
  ].filter((verdict) => verdict !== false);
  // The first field that fails is reported, else the last one. A check without fields always holds.
  return verdicts.find(({ holds }) => !holds) ?? verdicts.at(-1) ?? { holds: true, saw: logEndText(member) };
}

function memberOf(host: string | null | undefined, { machines }: Snapshot): Member | null {
  const machine = machines.find(({ name }) => name === host);
  const log = machine && logOf(machine);
  return machine && log ? { machine, log } : null;
}

const findEntry = ({ entry }: LogCheck, log: RaftLogView | undefined): RaftLogView['entries'][number] | undefined =>
  log?.entries.findLast(({ note, label = note }) => note === entry || label === entry);

/** Returns the term of the last entry. A log that is only a snapshot gets 0, and so counts as the oldest. */
const lastTerm = ({ entries }: RaftLogView): number => entries.at(-1)?.term ?? 0;

function logEndText({ machine: { name }, log }: Member): string {
  const [index, term] = [log.lastIndex, lastTerm(log)];
  return t`The log of ${name} ends at index ${index}, term ${term}.`;
}

/**
 * Finds out whether the entry is committed, conflicting or uncommitted, and compares that with `check.is`. Without
 * `is`, any state passes. A conflicting entry also counts as uncommitted.
 */
function entryVerdict(check: LogCheck, { machine, log }: Member, leader: Member | null, snapshot: Snapshot): Verdict {
  const { name } = machine;
  const entry = findEntry(check, log);
  if (!entry) return { holds: false, saw: t`That entry is not among the newest in the log of ${name}.` };
  const { index } = entry;
  const differsFrom = (other: RaftLogView): boolean => versionsAt([log, other], index).length > 1;
  // The manager itself may not have heard of the commit yet.
  const isCommitted = snapshot.machines
    .flatMap((other) => logOf(other) ?? [])
    .some((other) => other.commitIndex >= index && versionsAt([other], index)[0]?.term === entry.term);
  if (isCommitted)
    return { holds: (check.is ?? 'committed') === 'committed', saw: t`Entry ${index} of ${name} is committed.` };
  if (leader && differsFrom(leader.log))
    return { holds: check.is !== 'committed', saw: t`Entry ${index} of ${name} conflicts with the leader's log.` };
  return {
    holds: (check.is ?? 'uncommitted') === 'uncommitted',
    saw: t`Entry ${index} of ${name} is not committed, and no leader has another in its place.`,
  };
}

/** Counts the logs with the same index and term as the member's `entry`, or as its last one. Labels are not unique. */
function copiesVerdict(check: LogCheck, { log }: Member, { machines }: Snapshot): Verdict {
  const memberEntry = check.entry === undefined ? log.entries.at(-1) : findEntry(check, log);
  const count = machines
    .flatMap((machine) => logOf(machine) ?? [])
    .filter((other) =>
      memberEntry ? versionsAt([other], memberEntry.index)[0]?.term === memberEntry.term : findEntry(check, other),
    ).length;
  const saw = plural(count, { one: 'That entry is in # log.', other: 'That entry is in # logs.' });
  return { holds: matchesCount(check.copies, count), saw };
}

/** A leader knows only of its own copy and of those that followers have acknowledged in its term. */
function acknowledgedVerdict(check: LogCheck, { machine: { name, raft }, log }: Member): Verdict {
  if (raft?.role !== 'leader') return { holds: false, saw: t`${name} is not a leader.` };
  const index = check.entry === undefined ? log.lastIndex : findEntry(check, log)?.index;
  if (index === undefined) return { holds: false, saw: t`That entry is not among the newest in the log of ${name}.` };
  const copies = knownCopies(raft, index);
  const saw = plural(copies, { one: `${name} knows of # copy.`, other: `${name} knows of # copies.` });
  return { holds: matchesCount(check.acknowledged, copies), saw };
}

/** Raft 5.4.1: the later last term is more up to date, and then the longer log. */
function behindVerdict(member: Member, host: string, snapshot: Snapshot): Verdict {
  const other = memberOf(host, snapshot);
  if (!other) return { holds: false, saw: t`${host} has no Raft log.` };
  const otherIsAheadBy = lastTerm(other.log) - lastTerm(member.log) || other.log.lastIndex - member.log.lastIndex;
  return { holds: otherIsAheadBy > 0, saw: `${logEndText(member)} ${logEndText(other)}` };
}

function lagVerdict({ lacks }: LogCheck, { machine: { name }, log }: Member, leader: Member | null): Verdict {
  if (!leader) return { holds: false, saw: t`There is no leader.` };
  const count = Math.max(0, leader.log.lastIndex - log.lastIndex);
  const saw = plural(count, { one: `${name} lacks # entry.`, other: `${name} lacks # entries.` });
  return { holds: matchesCount(lacks, count), saw };
}

function syncedVerdict(isWanted: boolean, member: Member, leader: Member | null): Verdict {
  const { name, raft } = member.machine;
  const verdict = (isSynced: boolean, saw: string): Verdict => ({ holds: isSynced === isWanted, saw });
  if (!raft) return verdict(false, t`The manager on ${name} is not running.`);
  if (!leader) return verdict(false, t`There is no leader.`);
  if (raft.leaderMachine !== leader.machine.name) return verdict(false, t`${name} does not follow the leader.`);
  return raft.lastIndex === leader.log.lastIndex && versionsAt([raft, leader.log], raft.lastIndex).length <= 1
    ? verdict(true, t`${name} has the leader's log.`)
    : verdict(false, `${logEndText(member)} ${logEndText(leader)}`);
}
