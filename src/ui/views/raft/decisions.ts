/**
 * Chooses which of a manager's decisions about Raft messages the view shows. While messages are held (`hold`), the user
 * advances Raft by hand, one "move" at a time, such as delivering a message.
 */
import type { Micros } from '../../../protocol/events.ts';
import type { RaftArrival, RaftHold } from '../../../protocol/raft-messages.ts';
import { type DecisionText, decisionText } from './decision-text.ts';
import type { Manager } from './managers.ts';

/** While time runs, a decision stays for this long. */
const SHOWN_FOR: Micros = 3_000_000;

/**
 * Ranks a decision by how much it changes: 0 for a routine one, 1 for most, and 2 for overwriting entries. Of the
 * decisions of one move, a manager shows only those of the highest rank.
 */
function rankOf({ decision, term, termBefore }: RaftArrival): number {
  if (decision.code === 'log-match') return Math.sign(decision.deleted) + Math.sign(decision.stored);
  const isRoutine = ['role-ended', 'in-contact', 'follows', 'already-committed'].includes(decision.code);
  return isRoutine && term === termBefore ? 0 : 1;
}

/** Returns true if it is shown while time runs. Accepted entries, health checks and brief gaps are routine. */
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
