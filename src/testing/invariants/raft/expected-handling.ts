/**
 * An independent model of how a member handles a message: figure 2 of the Raft paper, plus the thesis extensions that
 * etcd has (ignoring votes while a leader is active, pre-vote, leadership transfer). It computes the outcome from the
 * member's state before the message.
 */
import type { RaftState } from '../../../engine/raft/state.ts';
import type {
  AppendRequest,
  Message,
  PreVoteReply,
  PreVoteRequest,
  RaftConfig,
  RaftId,
  Role,
  VoteReply,
  VoteRequest,
} from '../../../engine/raft/types.ts';
import { lastOf, majority, termIn } from './raft-record.ts';

/** The part of a member's state that a message can change. */
export interface MemberState {
  readonly term: number;
  readonly vote: RaftId | null;
  readonly leader: RaftId | null;
  readonly role: Role;
  /** Ticks since the election timer was reset. */
  readonly electionElapsed: number;
  readonly last: number;
  readonly commit: number;
  readonly answer: Answer | null;
}

/**
 * The expected response: accepted or rejected, the vote's term or the log index, and a hint of where the logs may still
 * match.
 */
export interface Answer {
  readonly type: Message['type'];
  readonly yes?: boolean;
  readonly at?: number;
  readonly hint?: number;
  readonly hintTerm?: number;
}

export function memberStateOf(state: RaftState, answer: Answer | null): MemberState {
  const { term, vote, leader, role, electionElapsed: patience, log } = state;
  return {
    term,
    vote,
    leader,
    role,
    electionElapsed: patience,
    last: log.offset + log.entries.length,
    commit: log.commit,
    answer,
  };
}

/** Returns true if the message is the expected response. */
export function matchesAnswer(message: Message, { type, yes, at, hint, hintTerm }: Answer): boolean {
  if (message.type !== type) return false;
  if (message.type === 'vote-reply' || message.type === 'pre-vote-reply')
    return message.granted === yes && message.term === at;
  if (message.type !== 'append-reply') return true;
  if (message.ok !== yes || message.index !== at) return false;
  return message.ok || (message.hintIndex === hint && message.hintTerm === hintTerm);
}

const REMOVED: Answer = { type: 'member-removed' };
const HEARD: Answer = { type: 'heartbeat-reply' };
const holds = (at: number): Answer => ({ type: 'append-reply', yes: true, at });

/** Returns the member's expected state after the message. */
export function expectedAfter(state: RaftState, config: RaftConfig, message: Message): MemberState {
  const before = memberStateOf(state, null);
  if (state.configuration.removed.has(message.from)) return { ...before, answer: REMOVED };
  if (message.to !== config.id) return before;
  if (message.type === 'member-removed')
    return before.role === 'follower' ? before : { ...before, role: 'follower', leader: null, electionElapsed: 0 };
  if (message.term < before.term) return { ...before, answer: rejectionOfStale(message, before.term) };
  const isAsking = message.type === 'vote-request' || message.type === 'pre-vote-request';
  const isNew = message.term > before.term;
  if (isNew && isAsking && hasActiveLeader(before, config, message)) return before;
  const bindsNobody =
    message.type === 'pre-vote-request' || (message.type === 'pre-vote-reply' && message.granted === true);
  const moved: MemberState =
    isNew && !bindsNobody
      ? { ...before, term: message.term, vote: null, leader: null, role: 'follower', electionElapsed: 0 }
      : before;
  return afterHandling(state, config, moved, message);
}

/** Returns true if the member has heard from its leader recently, and so ignores vote requests (thesis 4.2.3). */
function hasActiveLeader(
  { leader, electionElapsed: patience }: MemberState,
  config: RaftConfig,
  message: VoteRequest | PreVoteRequest,
): boolean {
  const isSent = message.type === 'vote-request' && message.force;
  return leader !== null && patience < config.electionTicks && !isSent;
}

function rejectionOfStale({ type }: Message, at: number): Answer | null {
  if (type === 'vote-request') return { type: 'vote-reply', yes: false, at };
  if (type === 'pre-vote-request') return { type: 'pre-vote-reply', yes: false, at };
  if (type === 'heartbeat') return HEARD;
  const isEntries = type === 'append' || type === 'snapshot';
  return isEntries ? { type: 'append-reply', yes: false, at: 0, hint: 0, hintTerm: 0 } : null;
}

function afterHandling(state: RaftState, config: RaftConfig, now: MemberState, message: Message): MemberState {
  switch (message.type) {
    case 'vote-request':
      return voted(state, now, message);
    case 'pre-vote-request': {
      const isGranted = message.term > now.term && isUpToDate(state, message);
      const at = isGranted ? message.term : now.term;
      return { ...now, answer: { type: 'pre-vote-reply', yes: isGranted, at } };
    }
    case 'vote-reply':
      return now.role === 'candidate' ? counted(state, config, now, message) : now;
    case 'pre-vote-reply': {
      const isOurs = !message.granted || message.term === now.term + 1;
      return now.role === 'pre-candidate' && isOurs ? counted(state, config, now, message) : now;
    }
    case 'timeout-now':
      return now.role === 'follower' && mayCampaign(state, config)
        ? { ...now, role: 'candidate', term: now.term + 1, vote: config.id, leader: null, electionElapsed: 0 }
        : now;
    case 'append':
    case 'heartbeat':
    case 'snapshot':
      return now.role === 'leader'
        ? now
        : led(state, { ...now, role: 'follower', leader: message.from, electionElapsed: 0 }, message);
    default:
      return now;
  }
}

/** Raft 5.2, 5.4.1. */
function voted(state: RaftState, now: MemberState, message: VoteRequest): MemberState {
  const isFree = now.vote === null ? now.leader === null : now.vote === message.from;
  const isGranted = isFree && isUpToDate(state, message);
  const answer: Answer = { type: 'vote-reply', yes: isGranted, at: now.term };
  return isGranted ? { ...now, vote: message.from, electionElapsed: 0, answer } : { ...now, answer };
}

function isUpToDate(state: RaftState, { lastIndex, lastTerm }: VoteRequest | PreVoteRequest): boolean {
  const mine = lastOf(state);
  return lastTerm === mine.term ? lastIndex >= mine.index : lastTerm > mine.term;
}

/** Counts a vote response. Each member's first response stands, and a majority decides either way. */
function counted(
  state: RaftState,
  { id }: RaftConfig,
  now: MemberState,
  { from, granted }: VoteReply | PreVoteReply,
): MemberState {
  const votes = new Map([[from, granted], ...state.votes]);
  const { members } = state.configuration;
  const cast = [...members.keys()].map((member) => votes.get(member));
  const needed = majority(members.size);
  if (cast.filter((vote) => vote === true).length >= needed)
    return now.role === 'candidate'
      ? { ...now, role: 'leader', leader: id, electionElapsed: 0, last: now.last + 1 }
      : { ...now, role: 'candidate', term: now.term + 1, vote: id, electionElapsed: 0 };
  if (cast.filter((vote) => vote !== false).length >= needed) return now;
  return { ...now, role: 'follower', leader: null, electionElapsed: 0 };
}

/**
 * Returns true if the member may campaign: it is in the configuration and has applied every committed membership
 * change.
 */
export function mayCampaign(
  { notifiedRemoved: toldRemoved, log, configuration }: RaftState,
  { id }: RaftConfig,
): boolean {
  if (toldRemoved || log.pendingSnapshot !== null || !configuration.members.has(id)) return false;
  return !log.entries.some(({ index, type }) => type === 'conf' && index > log.applied && index <= log.commit);
}

function led(state: RaftState, now: MemberState, message: Message): MemberState {
  if (message.type === 'append') return appended(state, now, message);
  if (message.type === 'heartbeat')
    return message.commit > now.last ? now : { ...now, commit: Math.max(now.commit, message.commit), answer: HEARD };
  if (message.type !== 'snapshot') return now;
  const { index, term } = message.snapshot;
  if (index <= now.commit) return { ...now, answer: holds(now.commit) };
  const last = termIn(state, index) === term ? now.last : index;
  return { ...now, last, commit: index, answer: holds(index) };
}

/** Raft 5.3, AppendEntries. */
function appended(
  state: RaftState,
  now: MemberState,
  { prevIndex, prevTerm, entries, commit }: AppendRequest,
): MemberState {
  if (prevIndex < now.commit) return { ...now, answer: holds(now.commit) };
  if (termIn(state, prevIndex) !== prevTerm)
    return { ...now, answer: rejectionOfAppend(state, now, prevIndex, prevTerm) };
  const end = prevIndex + entries.length;
  const isKnown = entries.every(({ index, term }) => termIn(state, index) === term);
  return {
    ...now,
    last: isKnown ? now.last : end,
    commit: Math.max(now.commit, Math.min(commit, end)),
    answer: holds(end),
  };
}

/** Builds a rejection with the last index at which the logs may match. Terms never decrease along a log. */
function rejectionOfAppend(state: RaftState, { last }: MemberState, at: number, prevTerm: number): Answer {
  let hint = Math.min(at, last);
  while (hint > 0 && (termIn(state, hint) ?? 0) > prevTerm) hint--;
  return { type: 'append-reply', yes: false, at, hint, hintTerm: hint > 0 ? (termIn(state, hint) ?? 0) : 0 };
}
