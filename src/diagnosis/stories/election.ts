/**
 * Builds the election steps that several stories (the caption's step-by-step accounts) share: the managers' timers run
 * out, they vote, and a new leader takes over.
 */

import type { Micros } from '../../protocol/events.ts';
import { majorityOf, votesInFlight } from '../../protocol/reachability.ts';
import type { MachineView } from '../../protocol/snapshot.ts';
import type { Election, StepDown } from '../../protocol/story.ts';
import type { Quorum } from '../assessment/quorum.ts';
import { type EventRef, isAfter, SECOND, toSeconds } from '../facts/history/event-ref.ts';
import { type Campaign, type Leadership, MAX_CAMPAIGNS } from '../facts/history/raft-history.ts';
import { blockingOutdatedManager, listsAsMember } from '../facts/situation/known-members.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { type InProgress, STALLED_AFTER, timedPacing } from './detected-story.ts';

/** A manager syncs its disk before it asks or votes. A longer silence means that the round is over. */
const VOTE_GAP = 0.004 * SECOND;
/** From the deciding vote until the new leader's dispatcher has marked the nodes Unknown. */
const TAKEOVER_TIME = 0.005 * SECOND;
/** Agents find a new leader within about this time, and the heartbeat of one that has not is overdue. */
export const REGISTRATION_TIME = 6 * SECOND;

/** The real time, in milliseconds, for reading each caption. */
const READ_MS = { timers: 3300, voting: 6000, majority: 2300, takeover: 4000 };

/** Returns true until the winner of an election is out of office. The election after that belongs to another story. */
export function isLatestElection(won: Leadership | undefined, { history }: Situation): boolean {
  return !won || (won === history.raft.lastLeadership && !won.ended);
}

/** Returns the voting step of the election that began after `since`, or null between its rounds and after it. */
export function votingStep(since: EventRef, situation: Situation): InProgress | null {
  const { now, reach, snapshot, history } = situation;
  const won = history.raft.lastLeadership;
  const winner =
    won && won.id > since.id && !won.ended ? reach.group.find(({ name }) => name === won.leader) : undefined;
  // A candidate has its majority, and has not taken over yet.
  if (won && winner && (now < won.at + TAKEOVER_TIME || (reach.leader === null && winner.raft?.role === 'leader')))
    return {
      step: 'election',
      cause: won.id,
      phase: { is: 'majority', leader: won.leader, term: won.term, votes: won.votes, total: won.members },
      pacing: { ...timedPacing(`majority ${won.id}`, won.at, won.at + TAKEOVER_TIME, READ_MS.majority), isVote: true },
    };
  // After this time the waits between rounds are no longer shown, so the rounds alone would only flash up.
  const round = now - since.at > STALLED_AFTER ? null : roundOf(since, situation);
  if (!round) return null;
  const hasVotesInFlight = votesInFlight(snapshot, reach).some(({ term }) => term === round.campaign.term);
  if (now >= round.campaign.lastVoteAt + VOTE_GAP && !hasVotesInFlight) return null;
  const { campaign, candidates, votes } = round;
  return {
    step: 'election',
    cause: campaign.id,
    phase: {
      is: 'election',
      candidates: candidates.map(({ name }) => name),
      term: campaign.term,
      votes,
      needed: reach.needed,
      isHandover: campaign.isHandover,
    },
    // The pacer slows further for each message. This span only covers the disk syncs between them.
    pacing: {
      key: `election ${campaign.term}`,
      readMs: READ_MS.voting,
      span: 0.018 * SECOND,
      isVote: true,
      change: 'elections',
    },
  };
}

/** Returns the step that waits for the next election timeout. `from` is when the previous phase ended. */
export function timerStep(since: EventRef, from: Micros, situation: Situation): InProgress | null {
  const { reach, now } = situation;
  const timeout = nextTimeout(reach);
  if (reach.leader !== null || !reach.hasQuorum || !timeout) return null;
  if (now - since.at > STALLED_AFTER || blockingOutdatedManager(reach)) return null;
  const round = roundOf(since, situation);
  const began = Math.min(now, Math.max(from, round?.campaign.lastVoteAt ?? 0));
  const seconds = toSeconds(timeout.at - began);
  const cause = (round?.campaign ?? since).id;
  const pacing = { ...timedPacing(`timers ${cause}`, began, timeout.at, READ_MS.timers), isWait: true };
  const missLeader = reach.group.every(({ raft }) => raft?.leader);
  if (!round)
    return { step: 'timers', cause, phase: { is: 'timers', first: timeout.node, seconds, missLeader }, pacing };
  // A round has ended without a winner: the vote was split, answers are missing or will never come, or
  // the candidate's log is behind.
  const { term } = round.campaign;
  const awaited = awaitedVoters(round.candidates, situation);
  const [candidate, rival] = round.candidates;
  const isBehind = !rival && candidate?.raft?.refusals.some(({ reasonCode }) => reasonCode?.code === 'log-behind');
  const behind = candidate && isBehind && { behind: candidate.name };
  const ignoredBy = reach.group
    .filter((voter) => voter.raft?.leader && round.candidates.some((one) => hasIgnored(voter, one, situation)))
    .map(({ name }) => name);
  const ignored = ignoredBy.length > 0 && { ignoredBy };
  return {
    step: 'election',
    cause,
    phase: { is: 'split-vote', term, needed: reach.needed, seconds, awaited, ...behind, ...ignored },
    pacing,
  };
}

/** `rival` is the campaign whose term has unseated the leader. */
export function steppedDownPhase(
  leader: string,
  rival: Campaign | undefined,
  reason?: StepDown | null,
): InProgress['phase'] {
  const by = rival && { node: rival.candidate, term: rival.term, ...(rival.isForced && { isForced: true as const }) };
  return { is: 'stepped-down', leader, by: by ?? null, ...(reason && { reason }) };
}

/** Returns the step for a new leader's first seconds, in which the nodes register with it. */
export function takeoverStep(
  won: Leadership | undefined,
  { now, reach, history, snapshot }: Situation,
): InProgress | null {
  if (!won || won.ended || reach.leader !== won.leader || now >= won.at + REGISTRATION_TIME) return null;
  const { markedUnknown } = history.nodes;
  const isOver = isAfter(markedUnknown, won) && snapshot.nodes.every(({ state }) => state !== 'unknown');
  return {
    step: 'election',
    cause: markedUnknown && markedUnknown.id > won.id ? markedUnknown.id : won.id,
    phase: {
      is: 'unknown-nodes',
      leader: won.leader,
      ...(won.forced && reach.total === 1 && { isForced: true }),
      ...(isOver && { isOver }),
    },
    pacing: { ...timedPacing(`unknown ${won.id}`, won.at, won.at + REGISTRATION_TIME, READ_MS.takeover), isWait: true },
  };
}

/** Sums up an election that followed `since`. The campaigns of managers that were cut off are no rounds of it. */
export function electionOf(won: Leadership, since: EventRef, { history, reach }: Situation): Election {
  const isRound = ({ id, term, candidate }: Campaign): boolean =>
    id > since.id && id < won.id && term <= won.term && reach.group.some(({ name }) => name === candidate);
  const { campaigns } = history.raft;
  // Each term before the oldest campaign that is remembered was a round too.
  const first = campaigns[0];
  const lastTerm = history.raft.before(since)?.term;
  const forgotten =
    first && lastTerm && campaigns.length >= MAX_CAMPAIGNS && isRound(first) ? first.term - lastTerm - 1 : 0;
  const rounds = new Set(campaigns.filter(isRound).map(({ term }) => term)).size + forgotten;
  return { leader: won.leader, term: won.term, rounds: Math.max(1, rounds), seconds: toSeconds(won.at - since.at) };
}

/** The manager whose election timer expires first. */
export function nextTimeout({ group }: Quorum): { node: string; at: Micros } | undefined {
  return group
    .flatMap(({ name, raft }) =>
      raft && raft.role !== 'leader' ? [{ node: name, at: raft.electionTimerStarted + raft.electionTimeout }] : [],
    )
    .sort((a, b) => a.at - b.at)[0];
}

interface Round {
  campaign: Campaign;
  candidates: MachineView[];
  votes: number;
}

/** The newest round among the managers that can reach each other, if it began after `since` and has no winner. */
function roundOf(since: EventRef, { reach, history }: Situation): Round | null {
  if (reach.leader !== null || !reach.hasQuorum || blockingOutdatedManager(reach)) return null;
  const standing = reach.group.filter(({ raft }) => raft?.role === 'candidate');
  const term = Math.max(...standing.map(({ raft }) => raft?.term ?? 0));
  const candidates = standing.filter(({ raft }) => raft?.term === term);
  const campaign = history.raft.campaigns.findLast(
    (one) => one.term === term && candidates.some(({ name }) => name === one.candidate),
  );
  // No round is shown if a candidate has missed a change of the members, because it needs another number of votes.
  if (candidates.some(({ raft }) => majorityOf(raft?.members.length ?? 0) !== reach.needed)) return null;
  // Nor is one shown for a term that has a winner, of which a candidate may not have heard.
  if (!campaign || campaign.id < since.id || history.raft.leaderships.some((won) => won.term === term)) return null;
  return { campaign, candidates, votes: Math.max(1, ...candidates.map(({ raft }) => raft?.votesGranted.length ?? 0)) };
}

/**
 * A manager adopts the term of every request for a vote that it answers. It ignores one, and keeps its own term, if it
 * has heard from a leader within the shortest election timeout (Raft thesis 4.2.3).
 */
function hasIgnored(voter: MachineView, candidate: MachineView, { history }: Situation): boolean {
  const term = candidate.raft?.term ?? 0;
  const campaign = history.raft.campaigns.findLast((one) => one.candidate === candidate.name && one.term === term);
  return Boolean(
    campaign?.asked.includes(voter.name) && voter.raft && voter.raft.term < term && listsAsMember(voter, candidate),
  );
}

/** Returns the managers whose answers could still make a candidate win. The vote is split only if there are none. */
function awaitedVoters(candidates: readonly MachineView[], situation: Situation): string[] {
  const { group, needed } = situation.reach;
  for (const candidate of candidates) {
    const candidateRaft = candidate.raft;
    if (!candidateRaft) continue;
    const undecided = group.filter((voter) => {
      const { name, raft } = voter;
      const hasVotedOtherwise =
        raft?.term === candidateRaft.term && raft.votedFor !== null && raft.votedFor !== candidate.name;
      const hasVotedForIt = raft?.term === candidateRaft.term && raft.votedFor === candidate.name;
      return (
        raft?.raftId !== candidateRaft.raftId &&
        (hasVotedForIt || listsAsMember(voter, candidate)) &&
        listsAsMember(candidate, voter) &&
        !situation.history.links.cutSince(name, candidate.name) &&
        !hasIgnored(voter, candidate, situation) &&
        !hasVotedOtherwise &&
        !candidateRaft.votesGranted.includes(name) &&
        !candidateRaft.votesRejected.includes(name)
      );
    });
    if (Math.max(1, candidateRaft.votesGranted.length) + undecided.length >= needed)
      return undecided.map(({ name }) => name);
  }
  return [];
}
