/**
 * R8: a member handles each message and tick exactly as Raft specifies. The check covers its term, vote, role, log,
 * commit index, response, and the messages that it sends as leader. Safety rules catch few mutants, and late. This rule
 * fails at the first wrong step, even one that only costs time.
 */
import type { Raft } from '../../../engine/raft/raft.ts';
import type { RaftState } from '../../../engine/raft/state.ts';
import type { AppendRequest, Message, RaftId } from '../../../engine/raft/types.ts';
import { Violation } from '../violation.ts';
import { expectedAfter, type MemberState, matchesAnswer, mayCampaign, memberStateOf } from './expected-handling.ts';
import { lastOf, termIn } from './raft-record.ts';
import { type DueAtTick, LeaderTicks } from './tick-rules.ts';

/** The invariant's name in violations. */
const HANDLING = 'R8 messages are handled as Raft says';

const ANSWERS: ReadonlySet<Message['type']> = new Set([
  'append-reply',
  'heartbeat-reply',
  'vote-reply',
  'pre-vote-reply',
  'member-removed',
]);

export class HandlingRules {
  private readonly watched = new WeakSet<Raft>();

  /** Instruments a member from now on. Call for each running member. */
  watch(raft: Raft): void {
    if (this.watched.has(raft)) return;
    this.watched.add(raft);
    const { step, tick, tickWithoutElection, campaign, transferLeadership } = raft;
    const { state } = raft;
    raft.step = (message) => {
      const sent = state.messages.length;
      const expected = expectedAfter(state, raft.config, message);
      const { role } = state;
      const { commit } = state.log;
      const match = state.progress.get(message.from)?.match ?? 0;
      const outcome = step.call(raft, message);
      compare(raft, message, expected, sent);
      if (state.role !== 'leader') return outcome;
      checkResponseHandled(raft, message, match, sent);
      if (role !== 'leader') checkSentToAll(raft, 'append', sent);
      else if (state.log.commit > commit) checkSentToAll(raft, 'append', sent, true);
      return outcome;
    };
    const time = new LeaderTicks(raft);
    raft.transferLeadership = (to) => {
      const { leadTransferee: before } = state;
      const result = transferLeadership.call(raft, to);
      if (state.leadTransferee !== null && state.leadTransferee !== before) time.startTransfer();
      return result;
    };
    raft.tick = () => {
      const sent = state.messages.length;
      const due = state.role === 'leader' ? time.tick() : null;
      const isTimedOut =
        !due && state.electionElapsed + 1 >= state.randomizedElectionTimeout && mayCampaign(state, raft.config);
      tick.call(raft);
      for (let i = sent; i < state.messages.length; i++) checkContent(raft, state.messages[i]!);
      if (due) checkLeading(raft, due, sent);
      else checkElectionTimer(raft, isTimedOut, sent);
    };
    raft.tickWithoutElection = () => {
      const { role, electionElapsed, randomizedElectionTimeout: timeout } = state;
      const sent = state.messages.length;
      tickWithoutElection.call(raft);
      // A leader's tick has been checked above.
      if (role === 'leader') return;
      checkElectionTimer(raft, false, sent);
      if (state.role !== role || state.electionElapsed !== electionElapsed + Number(electionElapsed < timeout))
        throw wrong(raft, `counts from ${electionElapsed} to ${state.electionElapsed} of ${timeout} ticks`);
    };
    raft.campaign = () => {
      const sent = state.messages.length;
      const isAllowed = state.role !== 'leader' && mayCampaign(state, raft.config);
      const result = campaign.call(raft);
      for (const message of state.messages.slice(sent)) checkContent(raft, message);
      checkElectionTimer(raft, isAllowed, sent);
      return result;
    };
  }
}

function wrong({ config, state }: Raft, what: string): Violation {
  return new Violation(HANDLING, `${config.id}, a ${state.role} in term ${state.term}, ${what}`);
}

function describe(message: Message): string {
  return JSON.stringify(message, (key, value) => (key === 'data' || key === 'context' ? undefined : value));
}

/** Compares a member, and its outgoing messages from index `sent` on, with the expected outcome. */
function compare(raft: Raft, message: Message, expected: MemberState, sent: number): void {
  const { state } = raft;
  let answers = 0;
  for (let i = sent; i < state.messages.length; i++) {
    const one = state.messages[i]!;
    checkContent(raft, one);
    if (one.to !== message.from || !ANSWERS.has(one.type)) continue;
    answers++;
    if (!expected.answer || !matchesAnswer(one, expected.answer))
      throw wrong(raft, `answers ${describe(message)} with ${describe(one)}, not ${JSON.stringify(expected.answer)}`);
  }
  if (answers !== (expected.answer ? 1 : 0)) throw wrong(raft, `gives ${answers} answers to ${describe(message)}`);
  const found = memberStateOf(state, expected.answer);
  if (isSame(expected, found)) return;
  // A leader's commit index depends on all members' acknowledgements.
  for (const key of KEYS)
    if (expected[key] !== found[key] && !(key === 'commit' && found.role === 'leader'))
      throw wrong(raft, `has as its ${key} ${found[key]}, not ${expected[key]}, after ${describe(message)}`);
}

const KEYS = [
  'term',
  'role',
  'vote',
  'leader',
  'electionElapsed',
  'last',
  'commit',
] as const satisfies (keyof MemberState)[];

/** Compares all of `KEYS`. Naming the fields is much faster than a loop, and this runs after every message. */
function isSame(a: MemberState, b: MemberState): boolean {
  const isSamePlace = a.term === b.term && a.role === b.role && a.vote === b.vote && a.leader === b.leader;
  return isSamePlace && a.electionElapsed === b.electionElapsed && a.last === b.last && a.commit === b.commit;
}

function checkContent(raft: Raft, message: Message): void {
  if (message.from !== raft.config.id || message.to === raft.config.id || !matchesSender(raft, message))
    throw wrong(raft, `says what does not fit what it knows: ${describe(message)}`);
}

/** Returns true if a message agrees with its sender's state. */
function matchesSender({ state, config }: Raft, message: Message): boolean {
  const { log } = state;
  switch (message.type) {
    case 'vote-request':
    case 'pre-vote-request': {
      const mine = lastOf(state);
      const ahead = message.type === 'pre-vote-request' ? 1 : 0;
      const isMine = message.lastIndex === mine.index && message.lastTerm === mine.term;
      return isMine && message.term === state.term + ahead && (ahead === 0 || config.preVote);
    }
    case 'append':
      return (
        termIn(state, message.prevIndex) === message.prevTerm && message.commit === log.commit && isPart(state, message)
      );
    case 'heartbeat':
      return message.commit === Math.min(log.commit, state.progress.get(message.to)?.match ?? -1);
    case 'snapshot':
      return message.snapshot === log.snapshot;
    default:
      return true;
  }
}

function isPart({ log }: RaftState, { prevIndex, entries }: AppendRequest): boolean {
  for (let i = 0; i < entries.length; i++) if (entries[i] !== log.entries[prevIndex - log.offset + i]) return false;
  return true;
}

function hasSent({ state }: Raft, to: RaftId, type: Message['type'], sent: number): boolean {
  for (let i = sent; i < state.messages.length; i++)
    if (state.messages[i]!.to === to && state.messages[i]!.type === type) return true;
  return false;
}

/** Checks that a message went to all other members. With `mayWait`, members that must respond first are exempt. */
function checkSentToAll(raft: Raft, type: Message['type'], sent: number, mayWait = false): void {
  for (const id of raft.state.configuration.members.keys())
    if (id !== raft.config.id && !hasSent(raft, id, type, sent) && !(mayWait && isHeldBack(raft, id)))
      throw wrong(raft, `sends ${id} no ${type}`);
}

function isHeldBack({ state, config }: Raft, id: RaftId): boolean {
  const progress = state.progress.get(id);
  return progress?.state !== 'replicate' || progress.inflight.length >= config.maxInflight;
}

/**
 * Checks a leader's tick: it sends heartbeats exactly when due, and after an election timeout treats members that have
 * not responded as inactive.
 */
function checkLeading(raft: Raft, { heartbeats, checksQuorum: look, stays }: DueAtTick, sent: number): void {
  const { state, config } = raft;
  if ((state.role === 'leader') !== stays)
    throw wrong(raft, stays ? 'steps down, having heard a majority' : 'goes on, having heard no majority');
  if (!stays) return;
  if (heartbeats) checkSentToAll(raft, 'heartbeat', sent);
  else if (state.messages.slice(sent).some(({ type }) => type === 'heartbeat'))
    throw wrong(raft, 'sends heartbeats too early');
  if (!look) return;
  if (state.leadTransferee !== null) throw wrong(raft, `hands over to ${state.leadTransferee} for too long`);
  if (config.checkQuorum && [...state.progress.values()].some(({ recentActive }) => recentActive))
    throw wrong(raft, 'takes members for active that have not answered since its last look');
}

/** Raft 5.2: a member campaigns when its election timeout expires, and not before. */
function checkElectionTimer(raft: Raft, isTimedOut: boolean, sent: number): void {
  const { state, config } = raft;
  const { electionTicks } = config;
  const { randomizedElectionTimeout: timeout, configuration } = state;
  if (timeout < electionTicks || timeout >= 2 * electionTicks)
    throw wrong(raft, `waits ${timeout} ticks for a leader, not ${electionTicks} to ${2 * electionTicks - 1}`);
  if (configuration.members.size === 1) return;
  if (isTimedOut) checkSentToAll(raft, config.preVote ? 'pre-vote-request' : 'vote-request', sent);
  else if (state.messages.length > sent) throw wrong(raft, 'asks for votes too early');
}

/** Raft 5.3: a leader records each response and sends the entries that the follower lacks. */
function checkResponseHandled(raft: Raft, message: Message, matchBefore: number, sent: number): void {
  const { state } = raft;
  const { from, type, term } = message;
  const progress = state.progress.get(from);
  if (!progress || term !== state.term || (type !== 'append-reply' && type !== 'heartbeat-reply')) return;
  if (!progress.recentActive) throw wrong(raft, `takes ${from} for silent, which has just answered`);
  const match = type === 'append-reply' && message.ok ? Math.max(matchBefore, message.index) : matchBefore;
  if (progress.match !== match) throw wrong(raft, `takes ${from} to match up to ${progress.match}, not ${match}`);
  const last = state.log.offset + state.log.entries.length;
  if (match === last || progress.state === 'snapshot' || progress.inflight.length >= raft.config.maxInflight) return;
  if (type === 'heartbeat-reply' && !hasSent(raft, from, 'append', sent))
    throw wrong(raft, `sends nothing to ${from}, which lacks entries from ${match + 1} on`);
  if (match > matchBefore && progress.next <= last)
    throw wrong(raft, `keeps the entries from ${progress.next} on from ${from}`);
}
