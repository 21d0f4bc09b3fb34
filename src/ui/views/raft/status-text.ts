/** Says how far the leader or a candidate is from a majority. */
import { plural, t } from '@lingui/core/macro';
import { refusalOf } from '../../../diagnosis/findings/command-refused/refusals.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import {
  contactTally,
  isRunning,
  type Manager,
  managersOf,
  newestWithRole,
  quorumOf,
  type Tally,
  voteTally,
  without,
} from './managers.ts';

interface Status {
  text: string;
  tally: Tally;
  isHealthy: boolean;
}

export function raftStatus(
  managers: readonly Manager[],
  { links = [], quorum: group }: Pick<Snapshot, 'links' | 'quorum'>,
  now: Micros,
): Status {
  const leader = newestWithRole(managers, 'leader');
  if (leader) {
    const tally = contactTally(leader, managers, links, now);
    const { quorum } = tally;
    const [count, total] = [tally.yes.length, tally.members.length];
    return { text: t`${count} of ${total} in contact, quorum is ${quorum}`, tally, isHealthy: count >= quorum };
  }
  const candidate = newestWithRole(managers, 'candidate');
  if (candidate) {
    const { name, raft } = candidate;
    const tally = voteTally(raft);
    const { quorum } = tally;
    const votes = tally.yes.length;
    const detail = t`${plural(votes, { one: '# vote', other: '# votes' })}, needs ${quorum}`;
    return { text: `${name}: ${detail}`, tally, isHealthy: true };
  }
  const members = group?.members.map(({ machine }) => machine) ?? managers.map(({ name }) => name);
  const yes = managers.filter((manager) => manager.isMember && isRunning(manager)).map(({ name }) => name);
  const [count, total, quorum] = [yes.length, members.length, quorumOf(members.length)];
  const tally = { yes, no: without(members, yes), members, quorum };
  return { text: t`No leader: ${count} of ${total} running, quorum is ${quorum}`, tally, isHealthy: false };
}

/** Gives the count behind the latest command's refusal to demote a manager, for as long as that count holds. */
export function refusedDemotion(snapshot: Snapshot): string | null {
  const failed = snapshot.commands?.failed;
  if (!failed || refusalOf(failed.command, failed)?.reason !== 'costs-quorum') return null;
  const managers = managersOf(snapshot);
  const leader = newestWithRole(managers, 'leader');
  if (!leader) return null;
  const tally = contactTally(leader, managers, snapshot.links ?? [], snapshot.now);
  const [count, total] = [tally.yes.length - 1, tally.members.length - 1];
  const quorum = quorumOf(total);
  // While the leader has a quorum, only the demotion of a manager in contact can cost it.
  if (tally.yes.length < tally.quorum || count >= quorum) return null;
  return t`Demotion refused: ${count} of ${total} would be in contact, ${quorum} needed`;
}
