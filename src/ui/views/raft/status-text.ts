/**
 * Writes the status line of the Raft view, which says how far the leader or a candidate is from a majority: "2 of 3 in
 * contact, quorum is 2", or "node2: 1 vote, needs 2".
 */

import { plural, t } from '@lingui/core/macro';
import { assess } from '../../../diagnosis/assessment/assess.ts';
import { isBackedOff } from '../../../diagnosis/assessment/backoff.ts';
import { refusalOf } from '../../../diagnosis/findings/command-refused/refusals.ts';
import { isIntroduced } from '../../../diagnosis/words/introduced-terms.ts';
import type { Micros } from '../../../protocol/events.ts';
import { exchangeRaft, majorityOf } from '../../../protocol/reachability.ts';
import type { RaftView, Snapshot } from '../../../protocol/snapshot.ts';
import { isRunning, type Manager, managersOf, newestWithRole, SILENT_AFTER } from './managers.ts';

/** A candidate's votes, or the managers that a leader still hears. */
export interface Tally {
  yes: readonly string[];
  no: readonly string[];
  members: readonly string[];
}

interface Status {
  text: string;
  tally: Tally;
  isHealthy: boolean;
}

type Member = Manager & { raft: RaftView };

/** Removes one occurrence of each of `others`, because a host can be a member twice. */
export const without = (names: readonly string[], others: readonly string[]): readonly string[] =>
  others.reduce((rest, name) => (rest.includes(name) ? rest.toSpliced(rest.indexOf(name), 1) : rest), names);

/** Names the running managers with which `origin` can exchange messages now, including itself. */
function reachedBy(origin: Manager, managers: readonly Manager[], snapshot: Snapshot): string[] {
  const { links = [] } = snapshot;
  const { backoff } = assess(snapshot).quorum;
  const isClogged = (name: string): boolean =>
    links.some(
      ({ from, to, clogged }) =>
        clogged && ((from === origin.name && to === name) || (from === name && to === origin.name)),
    );
  return managers
    .filter((peer) => isRunning(peer) && exchangeRaft(origin.machine, peer.machine, links) && !isClogged(peer.name))
    .filter(({ name }) => !isBackedOff(backoff, origin.name, name))
    .map(({ name }) => name);
}

/**
 * Counts the leader and the followers that answer its heartbeats. A follower that is down or cut off drops out at once,
 * before the leader can notice. Any other fault, such as packet loss, shows as silence.
 */
function contactTally(leader: Member, managers: readonly Manager[], snapshot: Snapshot, now: Micros): Tally {
  const { peers, members } = leader.raft;
  const reached = reachedBy(leader, managers, snapshot);
  // A host that left and joined again is listed twice, and only its new member answers.
  const answering = peers.filter(
    ({ machine, lastHeard }) => reached.includes(machine) && now - lastHeard <= SILENT_AFTER,
  );
  const yes = [leader.name, ...answering.map(({ machine }) => machine)];
  return { yes, no: without(members, yes), members };
}

/** A member that the candidate cannot reach counts against it, as a refusal does. */
function voteTally(candidate: Member, managers: readonly Manager[], snapshot: Snapshot): Tally {
  const { votesGranted, votesRejected, members } = candidate.raft;
  // Its own vote is listed only once it is on the disk.
  const yes = [candidate.name, ...without(votesGranted, [candidate.name])];
  const mayStillVote = without(reachedBy(candidate, managers, snapshot), votesRejected);
  return { yes, no: without(without(members, yes), without(mayStillVote, yes)), members };
}

export function raftStatus(managers: readonly Manager[], snapshot: Snapshot, now: Micros): Status {
  const status = countedStatus(managers, snapshot, now);
  const title = status.text;
  return assess(snapshot).quorum.backoff.managers.length > 0
    ? { ...status, text: t`${title}, waiting for TCP` }
    : status;
}

function countedStatus(managers: readonly Manager[], snapshot: Snapshot, now: Micros): Status {
  const leader = newestWithRole(managers, 'leader');
  if (leader) {
    const tally = contactTally(leader, managers, snapshot, now);
    const [count, total, quorum] = [tally.yes.length, tally.members.length, majorityOf(tally.members.length)];
    const text = isIntroduced('quorum')
      ? t`${count} of ${total} in contact, quorum is ${quorum}`
      : t`${count} of ${total} in contact`;
    return { text, tally, isHealthy: count >= quorum };
  }
  const candidate = newestWithRole(managers, 'candidate');
  if (candidate) {
    const tally = voteTally(candidate, managers, snapshot);
    const [votes, quorum] = [tally.yes.length, majorityOf(tally.members.length)];
    const detail = t`${plural(votes, { one: '# vote', other: '# votes' })}, needs ${quorum}`;
    return { text: `${candidate.name}: ${detail}`, tally, isHealthy: tally.members.length - tally.no.length >= quorum };
  }
  const members = snapshot.quorum?.members.map(({ machine }) => machine) ?? managers.map(({ name }) => name);
  const yes = managers.filter((manager) => manager.isMember && isRunning(manager)).map(({ name }) => name);
  const [count, total, quorum] = [yes.length, members.length, majorityOf(members.length)];
  const tally = { yes, no: without(members, yes), members };
  const text = isIntroduced('quorum')
    ? t`No leader: ${count} of ${total} running, quorum is ${quorum}`
    : t`No leader: ${count} of ${total} running`;
  return { text, tally, isHealthy: false };
}

/** Gives the count behind the latest command's refusal to demote a manager, for as long as that count holds. */
export function refusedDemotion(snapshot: Snapshot): string | null {
  const failed = snapshot.commands?.failed;
  if (!failed || refusalOf(failed.command, failed)?.reason !== 'costs-quorum') return null;
  const managers = managersOf(snapshot);
  const leader = newestWithRole(managers, 'leader');
  if (!leader) return null;
  const tally = contactTally(leader, managers, snapshot, snapshot.now);
  // These are the counts after the demotion of one manager that is in contact.
  const [count, total] = [tally.yes.length - 1, tally.members.length - 1];
  const quorum = majorityOf(total);
  // While the leader has a quorum, only the demotion of a manager in contact can cost it.
  if (tally.yes.length < majorityOf(tally.members.length) || count >= quorum) return null;
  return t`Demotion refused: ${count} of ${total} would be in contact, ${quorum} needed`;
}
