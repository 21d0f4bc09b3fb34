/** The receipt of an election: of every manager, how it voted in a term, why not, and when. */
import { t } from '@lingui/core/macro';
import type { Micros, TraceEvent } from '../../../protocol/events.ts';
import type { Snapshot } from '../../../protocol/snapshot.ts';
import { reasonText } from '../../narration/reason-text.ts';

export interface Ballot {
  voter: string;
  candidate: string;
  answer: 'yes' | 'no' | 'no answer';
  reason: string;
  at: Micros | null;
}

export interface Election {
  term: number;
  candidates: readonly string[];
  /** Who won; null: nobody. */
  winner: string | null;
  /** Votes needed. */
  needed: number;
  ballots: readonly Ballot[];
}

/** The election that an event belongs to; null when it belongs to none that is remembered. */
export function electionOf(event: TraceEvent, events: readonly TraceEvent[], { quorum }: Snapshot): Election | null {
  const term = event.data?.term;
  if (typeof term !== 'number' || !/^raft\.(election|vote|leader)|^manager\.leader\.started/.test(event.kind))
    return null;
  const ofTerm = events.filter(({ kind, data }) => kind.startsWith('raft.') && data?.term === term);
  const candidates = [
    ...new Set(ofTerm.flatMap(({ kind, machine }) => (kind === 'raft.election.started' && machine ? [machine] : []))),
  ];
  if (candidates.length === 0) return null;
  const won = ofTerm.find(
    ({ kind, data, machine }) =>
      kind === 'raft.leader' && (data?.leader === machine || (Array.isArray(data?.votes) && data.votes.length > 0)),
  );
  const members = quorum?.members.map(({ machine }) => machine) ?? [];
  const ballots = candidates.flatMap((candidate) =>
    members.map((voter): Ballot => {
      if (voter === candidate) return { voter, candidate, answer: 'yes', reason: t`its own`, at: null };
      const vote = ofTerm.findLast(
        ({ kind, data }) => kind === 'raft.vote' && data?.voter === voter && data.candidate === candidate,
      );
      if (!vote)
        return { voter, candidate, answer: 'no answer', reason: whyLost(events, candidate, voter, ofTerm), at: null };
      const granted = vote.data?.granted === true;
      return {
        voter,
        candidate,
        answer: granted ? 'yes' : 'no',
        reason: reasonText(String(vote.data?.reason ?? '')),
        at: vote.at,
      };
    }),
  );
  return { term, candidates, winner: won?.machine ?? null, needed: quorum?.needed ?? 0, ballots };
}

/** What became of the question. */
function whyLost(
  events: readonly TraceEvent[],
  candidate: string,
  voter: string,
  ofTerm: readonly TraceEvent[],
): string {
  const from = ofTerm[0]?.id ?? 0;
  const lost = events.find(
    ({ id, kind, machine, data }) =>
      id >= from &&
      kind === 'net.dropped' &&
      /^raft\.(pre-?)?vote/.test(String(data?.message)) &&
      ((machine === candidate && data?.to === voter) || (machine === voter && data?.to === candidate)),
  );
  return lost ? reasonText(String(lost.data?.reason ?? t`lost on the way`)) : t`none has come`;
}
