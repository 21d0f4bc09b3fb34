/** R10: the decision that a manager shows for a message is true of its state before and after, and of its reply. */
import type { RaftNode } from '../../../engine/manager/raft-node.ts';
import type { RaftState } from '../../../engine/raft/state.ts';
import type { AppendReply, AppendRequest, Message, RaftId } from '../../../engine/raft/types.ts';
import type { RaftDecision } from '../../../protocol/raft-messages.ts';
import type { LogPosition } from '../../../protocol/reasons.ts';
import { Violation } from '../violation.ts';
import { lastOf, majority, termIn } from './raft-record.ts';

interface Handling {
  node: RaftNode;
  message: Message;
  before: RaftState;
  after: RaftState;
  reply: Message | undefined;
}

export function watchDecisions(node: RaftNode): void {
  const { raft, receive } = node;
  const { step } = raft;
  const handled: Handling[] = [];
  raft.step = (message) => {
    const { state } = raft;
    if (message.type.startsWith('heartbeat') && message.term === state.term && !node.isHeld)
      return step.call(raft, message);
    const [before, sent] = [copyOf(state), state.messages.length];
    const outcome = step.call(raft, message);
    const reply = state.messages.slice(sent).find(({ type }) => type.endsWith('-reply'));
    handled.push({ node, message, before, after: copyOf(state), reply });
    return outcome;
  };
  node.receive = (envelope) => {
    const known = node.state.arrivals.at(-1);
    receive.call(node, envelope);
    const [arrival, handling] = [node.state.arrivals.at(-1), handled.pop()];
    if (!arrival || arrival === known) return;
    const { decision, type, termBefore, term } = arrival;
    const isSound = handling
      ? type === handling.message.type &&
        termBefore === handling.before.term &&
        term === handling.after.term &&
        isTrue(decision, handling)
      : decision.code === 'checks-candidate' && type === 'vote-request';
    if (!isSound) throw new Violation('R10 decisions are true', `${envelope.to} shows ${JSON.stringify(arrival)}`);
  };
}

function copyOf(state: RaftState): RaftState {
  const { log, votes, progress, configuration } = state;
  return {
    ...state,
    log: { ...log, entries: log.entries.slice() },
    configuration: { ...configuration, members: new Map(configuration.members) },
    votes: new Map(votes),
    progress: new Map([...progress].map(([id, one]) => [id, { ...one }])),
  };
}

const isSame = (a: LogPosition, b: LogPosition): boolean => a.index === b.index && a.term === b.term;
const says = (reply: Message | undefined): boolean | undefined =>
  reply && ('granted' in reply ? reply.granted : 'ok' in reply ? reply.ok : undefined);

function isTrue(decision: RaftDecision, handling: Handling): boolean {
  const { message, before, after, reply } = handling;
  const isUnmoved = after.term === before.term && after.role === before.role && after.log.commit === before.log.commit;
  switch (decision.code) {
    case 'stale-term':
    case 'term-reached': {
      const isOld = decision.code === 'stale-term' ? message.term < before.term : message.term <= before.term;
      return isOld && isUnmoved && !says(reply) && decision.term === message.term && decision.current === before.term;
    }
    case 'newer-term':
      return message.term > before.term && after.term === message.term && after.role === 'follower';
    case 'role-ended':
      if (message.type !== 'pre-vote-reply')
        return isUnmoved && before.role !== (message.type === 'vote-reply' ? 'candidate' : 'leader');
      return isUnmoved && (before.role !== 'pre-candidate' || message.term !== before.term + 1);
    case 'follows':
      return after.role === 'follower' && after.leader === message.from && after.term === message.term;
    case 'in-contact':
      return isUnmoved && after.role === 'leader' && after.progress.get(message.from)?.recentActive !== false;
    default:
      if (message.type === 'append') return isTrueOfAppend(decision, message, handling);
      if (message.type === 'append-reply') return isTrueOfAppendReply(decision, message, handling);
      return 'granted' in message ? isTrueOfVote(decision, handling) : isTrueOfRequest(decision, handling);
  }
}

function isTrueOfRequest(decision: RaftDecision, { node, message, before, after, reply }: Handling): boolean {
  if (message.type !== 'vote-request' && message.type !== 'pre-vote-request') return false;
  const nameOf = (id: RaftId | null): string | null => id && (node.machineOf(id) ?? id);
  switch (decision.code) {
    case 'hears-leader': {
      const { leader, heardAgo, lease } = decision;
      const isRecent = heardAgo === before.electionElapsed * node.tickLength && heardAgo < lease;
      return isRecent && leader === nameOf(before.leader) && !reply && after.term === before.term;
    }
    case 'already-voted':
    case 'has-leader': {
      const other = decision.code === 'has-leader' ? before.leader : before.vote;
      const isOfTerm = decision.term === before.term && message.term === before.term;
      return isOfTerm && decision.member === nameOf(other) && says(reply) === false;
    }
    case 'log-behind':
    case 'log-up-to-date': {
      const { code, candidate, voter } = decision;
      const isUpToDate = (candidate.term - voter.term || candidate.index - voter.index) >= 0;
      return (
        isSame(candidate, { index: message.lastIndex, term: message.lastTerm }) &&
        isSame(voter, lastOf(before)) &&
        isUpToDate === (code === 'log-up-to-date') &&
        says(reply) === isUpToDate
      );
    }
    default:
      return false;
  }
}

function isTrueOfVote(decision: RaftDecision, { message, before, after }: Handling): boolean {
  if (decision.code !== 'counts-votes') return false;
  const { yes, no, needed } = decision;
  const members = [...before.configuration.members.keys()];
  const votes = members.map((id) => before.votes.get(id) ?? (id === message.from ? says(message) : undefined));
  const hasWon = after.role === (before.role === 'candidate' ? 'leader' : 'candidate');
  return (
    yes === votes.filter((vote) => vote === true).length &&
    no === votes.filter((vote) => vote === false).length &&
    needed === majority(members.length) &&
    hasWon === yes >= needed
  );
}

function isTrueOfAppend(decision: RaftDecision, message: AppendRequest, { before, after, reply }: Handling): boolean {
  const previous = { index: message.prevIndex, term: message.prevTerm };
  const hasPrevious = termIn(before, previous.index) === previous.term;
  const onlyIn = (one: RaftState, other: RaftState): number =>
    one.log.entries
      .slice(Math.max(0, previous.index - one.log.offset))
      .filter(({ index, term }) => termIn(other, index) !== term).length;
  switch (decision.code) {
    case 'already-committed':
      return decision.commit === before.log.commit && previous.index < decision.commit && onlyIn(after, before) === 0;
    case 'log-mismatch': {
      const { index, term } = decision.own;
      const isOwn = index === Math.min(previous.index, lastOf(before).index) && termIn(before, index) === term;
      return isOwn && isSame(decision.previous, previous) && !hasPrevious && says(reply) === false;
    }
    case 'log-match': {
      const { stored, deleted, commit } = decision;
      const isCounted = stored === onlyIn(after, before) && deleted === onlyIn(before, after);
      const isAccepted = hasPrevious && says(reply) === true;
      return isCounted && isAccepted && isSame(decision.previous, previous) && commit === after.log.commit;
    }
    default:
      return false;
  }
}

function isTrueOfAppendReply(decision: RaftDecision, message: AppendReply, { before, after }: Handling): boolean {
  if (decision.code === 'backs-up') {
    const [was, is] = [before, after].map(({ progress }) => progress.get(message.from)!.next);
    return !message.ok && decision.next === is && decision.next <= was!;
  }
  if (decision.code !== 'counts-copies') return false;
  const { entry, copies, needed, isCommitted } = decision;
  const members = [...after.configuration.members.keys()];
  return (
    message.ok &&
    entry.index === message.index &&
    (entry.index < after.log.offset || entry.term === termIn(after, entry.index)) &&
    copies === members.filter((id) => after.progress.get(id)!.match >= entry.index).length &&
    needed === majority(members.length) &&
    isCommitted === after.log.commit >= entry.index
  );
}
