/** Reconstructs one Raft election from its events, for the inspector's Why tab: how each manager voted, and why. */
import { t } from '@lingui/core/macro';
import { type EventOf, isKind, type TraceEvent } from '../../protocol/events.ts';
import { majorityOf } from '../../protocol/reachability.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { linkFailureText, voteRefusalText } from '../words/reasons.ts';

export interface Ballot {
  voter: string;
  candidate: string;
  answer: 'yes' | 'no' | 'none';
  reason: string;
}

export interface Election {
  term: number;
  candidates: readonly string[];
  winner: string | null;
  /** The size of the Raft group at the time, and its majority. */
  members: number;
  needed: number;
  ballots: readonly Ballot[];
}

export type ElectionEvent = EventOf<'raft.election.started' | 'raft.vote' | 'raft.leader'>;

/** Returns null if the start of the election has left the log. */
export function electionOf(event: ElectionEvent, all: readonly TraceEvent[], { quorum }: Snapshot): Election | null {
  const { term } = event.data;
  const events = eventsOfSameSwarm(all, event);
  const termEvents = events
    .filter(isKind('raft.election.started', 'raft.vote', 'raft.vote.asked', 'raft.leader'))
    .filter(({ data }) => data.term === term);
  const starts = termEvents.filter(isKind('raft.election.started'));
  const [first] = starts;
  if (!first) return null;
  const { members } = first.data;
  const candidates = [...new Set(starts.map(({ machine = '' }) => machine))];
  const next = events.find(({ kind, data }) => kind === 'raft.election.started' && data.term > term);
  // The vote messages that were lost between about this election's start and that of the next.
  const lost = events
    .filter(isKind('net.dropped'))
    .filter(
      ({ id, data }) =>
        id > first.id - members && id < (next?.id ?? Number.POSITIVE_INFINITY) && data.message.startsWith('raft.vote'),
    );
  // Today's members stand in for silent ones only if the group still has the size that it had.
  const current = quorum?.members.length === members ? quorum.members.map(({ machine }) => machine) : [];
  const voters = [
    ...new Set([...current, ...termEvents.map(({ machine = '' }) => machine), ...lost.map(({ data }) => data.to)]),
  ];
  const votes = termEvents.filter(isKind('raft.vote'));
  const ballot = (candidate: string, voter: string): Pick<Ballot, 'answer' | 'reason'> => {
    if (voter === candidate) return { answer: 'yes', reason: t`A candidate votes for itself.` };
    const vote = votes.findLast(({ data }) => data.voter === voter && data.candidate === candidate)?.data;
    if (vote)
      return { answer: vote.granted ? 'yes' : 'no', reason: vote.reasonCode ? voteRefusalText(vote.reasonCode) : '' };
    const loss = lost.find(
      ({ machine: from, data: { to } }) => (from === candidate && to === voter) || (from === voter && to === candidate),
    );
    const failure = loss && linkFailureText(loss.data.reasonCode);
    return { answer: 'none', reason: failure ? t`At that time: ${failure}` : '' };
  };
  return {
    term,
    candidates,
    winner: termEvents.find(isKind('raft.leader'))?.machine ?? null,
    members,
    needed: majorityOf(members),
    ballots: candidates.flatMap((candidate) =>
      voters.map((voter) => ({ voter, candidate, ...ballot(candidate, voter) })),
    ),
  };
}

/** A new swarm counts its terms from the start again, so its elections must not mix with those of an earlier one. */
function eventsOfSameSwarm(events: readonly TraceEvent[], event: ElectionEvent): readonly TraceEvent[] {
  const hosts = [event.machine, event.kind === 'raft.vote' ? event.data.voter : undefined];
  const entries = events.filter(
    ({ kind, machine }) => (kind === 'swarm.init' || kind === 'swarm.join') && hosts.includes(machine),
  );
  const from = entries.findLast(({ id }) => id < event.id)?.id ?? 0;
  const to = entries.find(({ id }) => id > event.id)?.id ?? Number.POSITIVE_INFINITY;
  return events.filter(({ id }) => id > from && id < to);
}
