/** Sentences for Raft and the manager process. */
import { plural, t } from '@lingui/core/macro';
import { shortId } from '../../../diagnosis/words/docker-terms.ts';
import { dockerErrorText, voteRefusalText } from '../../../diagnosis/words/reasons.ts';
import { spanText } from '../../../diagnosis/words/span-text.ts';
import { captionLines, joinNames } from '../../../diagnosis/words/wording.ts';
import type { RaftPayloads } from '../../../protocol/event-payloads.ts';
import { majorityOf } from '../../../protocol/reachability.ts';
import type { NameLookup, SentenceTable } from '../event-subjects.ts';

const memberName = ({ nodeId, raftId }: RaftPayloads['raft.member.add'], names: NameLookup): string =>
  names.node(nodeId ?? '') ?? shortId(nodeId ?? raftId);

/** A silence is mentioned from this many seconds on: the shortest election timeout, less one tick. */
const LONG_SILENCE = 9;

export const raftSentences: SentenceTable<RaftPayloads> = {
  'raft.election.started': ({ term, silentFor, members, isHandover, isForced }, { host }) => {
    const lead = t`${host} is a candidate in term ${term}.`;
    if (members === 1) return captionLines(lead, t`It is the only manager, so its own vote is a majority.`);
    const needed = majorityOf(members);
    if (isForced) return captionLines(lead, t`You timed it out.`, t`It needs ${needed} of ${members} votes.`);
    const silence = spanText(silentFor * 1e6);
    return captionLines(
      lead,
      isHandover ? t`The leader has asked it to take over.` : t`Its election timer ran out.`,
      // Omits a short silence: some messages, such as a vote request that it refuses, do not restart that timer.
      silentFor >= LONG_SILENCE ? t`It had last heard from another manager ${silence} before.` : '',
      t`It needs ${needed} of ${members} votes.`,
    );
  },
  'raft.vote.asked': ({ candidate, term, lastIndex, lastTerm }, { host }) =>
    captionLines(
      t`${candidate} asked ${host} for its vote in term ${term}.`,
      t`The candidate's log ends at index ${lastIndex} (term ${lastTerm}).`,
    ),
  'raft.vote': ({ voter, candidate, term, granted, reasonCode }) =>
    granted
      ? captionLines(t`${voter} voted for ${candidate} in term ${term}.`)
      : captionLines(
          // Omits the term if the candidate is behind: it is the voter's term, in which that candidate never stood.
          reasonCode?.code === 'stale-term' || reasonCode?.code === 'term-reached'
            ? t`${voter} refused to vote for ${candidate}.`
            : t`${voter} refused to vote for ${candidate} in term ${term}.`,
          reasonCode ? voteRefusalText(reasonCode) : '',
        ),
  'raft.leader': ({ term, votes, members }, { host }) => {
    const [count, voters] = [votes.length, joinNames(votes)];
    return captionLines(
      t`${host} won the election in term ${term}.`,
      members > 1 ? t`It got ${count} of ${members} votes, from ${voters}.` : '',
    );
  },
  'raft.stepped-down': ({ term, was }, { host }) =>
    captionLines(
      was === 'leader' ? t`${host} stepped down as leader.` : t`${host} is no longer a candidate.`,
      t`It is a follower in term ${term}.`,
    ),
  'raft.term': ({ term }, { host }) => captionLines(t`${host} moved to term ${term}.`),
  'raft.experiment.committed': ({ index, term }, { host }) =>
    captionLines(
      t`${host} committed entry ${index} of the earlier term ${term} by counting copies.`,
      t`Only your experiment allows that.`,
    ),
  'raft.experiment.lost': ({ index, leader }, { host }) =>
    captionLines(
      t`Committed entry ${index} is lost.`,
      t`${leader} committed it without the commit rule, and ${host} has replaced it.`,
    ),
  'raft.snapshot': ({ index }, { host }) =>
    captionLines(t`${host} took a Raft snapshot at index ${index}.`, t`It can now discard older log entries.`),
  'raft.snapshot.restored': ({ index }, { host }) =>
    captionLines(
      t`${host} installed a Raft snapshot at index ${index}.`,
      t`The leader's log no longer has the entries that it missed.`,
    ),
  'raft.member.add': (change, { host, names }) => {
    const member = memberName(change, names);
    return captionLines(t`${host} added ${member} to its list of Raft members.`);
  },
  'raft.member.remove': (change, { host, names }) => {
    const member = memberName(change, names);
    return captionLines(t`${host} removed ${member} from its list of Raft members.`);
  },
  'raft.member.update': (change, { host, names }) => {
    const member = memberName(change, names);
    return captionLines(t`${host} updated ${member} in its list of Raft members.`);
  },
  'raft.log-lost': (_, { host }) =>
    captionLines(t`${host} lost its Raft log.`, t`It cannot know how it voted, so it must join as a new member.`),
  'store.commit': ({ index, changes, writer }) =>
    captionLines(
      t`Raft committed log entry ${index}.`,
      plural(changes, { one: `It holds # change (${writer}).`, other: `It holds # changes (${writer}).` }),
    ),
  'manager.leader.started': ({ term }, { host }) =>
    captionLines(
      term === undefined ? t`${host} is the leader.` : t`${host} is the leader in term ${term}.`,
      t`It now runs the scheduler and the orchestrators.`,
    ),
  'manager.leader.stopped': (_, { host }) =>
    captionLines(t`${host} is no longer the leader.`, t`Its scheduler and orchestrators have stopped.`),
  'manager.started': (_, { host }) => captionLines(t`The manager on ${host} started.`),
  'manager.stopped': (_, { host }) => captionLines(t`The manager on ${host} stopped.`),
  'manager.removed': (_, { host }) =>
    captionLines(t`${host} stopped its manager, because it was removed from the Raft group.`),
  'manager.failed': ({ error }, { host }) => captionLines(t`The manager on ${host} failed.`, dockerErrorText(error)),
};
