/** Chooses the decisions that the Raft view shows. */
import type { Micros } from '../../../protocol/events.ts';
import type { RaftArrival, RaftHold } from '../../../protocol/raft-messages.ts';
import { type DecisionText, decisionText } from './decision-text.ts';
import type { Manager } from './managers.ts';

/** While time runs, a decision stays for this long. */
const SHOWN_FOR: Micros = 3_000_000;

/** Of the decisions of one move, a manager shows only those of the highest rank. */
function rankOf({ decision, term, termBefore }: RaftArrival): number {
  if (decision.code === 'log-match') return Math.sign(decision.deleted) + Math.sign(decision.stored);
  return term === termBefore && ['role-ended', 'in-contact', 'follows', 'already-committed'].includes(decision.code)
    ? 0
    : 1;
}

/** While time runs, entries are accepted all the time, a health check takes a moment, and a gap is soon filled. */
const isRemarkable = ({ type, decision }: RaftArrival, commitIndex: number): boolean =>
  (type.endsWith('vote-request') && decision.code !== 'checks-candidate') ||
  (decision.code === 'log-mismatch' && decision.previous.index > commitIndex) ||
  decision.code === 'newer-term';

/** Returns what a manager has decided in the latest move or, while time runs, lately. The newest comes last. */
export function decisionsOf({ name, raft }: Manager, hold: RaftHold | null, now: Micros): DecisionText[] {
  const recent = (raft?.arrivals ?? []).filter((arrival) =>
    hold
      ? arrival.at >= hold.movedAt
      : arrival.at > now - SHOWN_FOR && arrival.term === raft?.term && isRemarkable(arrival, raft.commitIndex),
  );
  const highest = Math.max(...recent.map(rankOf));
  const notable = recent.filter((arrival) => rankOf(arrival) === highest);
  // A later count replaces an earlier one.
  const keyOf = ({ decision: { code }, from }: RaftArrival): string => (code.startsWith('counts') ? code : code + from);
  return [...new Map(notable.map((arrival) => [keyOf(arrival), decisionText(name, arrival)])).values()];
}
