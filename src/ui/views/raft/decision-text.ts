/** Explains why a manager accepted or refused a Raft message, as a speech bubble and as a full sentence. */
import { plural, t } from '@lingui/core/macro';
import type { RaftArrival, RaftDecision } from '../../../protocol/raft-messages.ts';
import type { LogPosition } from '../../../protocol/reasons.ts';
import { timerText } from './labels.ts';

export interface DecisionText {
  isRefusal: boolean;
  /** A count is still short of a majority. */
  isWaiting?: true;
  /** A few words for the speech bubble on the ring. */
  short: string;
  /** Replaces `short` while time runs, when nobody can study a comparison of logs. */
  outcome?: string;
  sentence: string;
}

const accepted = (short: string, sentence: string): DecisionText => ({ isRefusal: false, short, sentence });
const refused = (short: string, sentence: string): DecisionText => ({ isRefusal: true, short, sentence });
const waiting = (short: string, sentence: string): DecisionText => ({ ...accepted(short, sentence), isWaiting: true });

/** Describes the decision of `node`, the receiver, about a message that has arrived. */
export function decisionText(node: string, { decision, from, type, term, termBefore }: RaftArrival): DecisionText {
  switch (decision.code) {
    case 'stale-term':
    case 'term-reached': {
      const { term: old, current } = decision;
      const sign = old < current ? '<' : '=';
      return refused(
        t`term ${old} ${sign} my ${current}`,
        t`${node} rejects a message of term ${old} from ${from}: it is already in term ${current}.`,
      );
    }
    case 'newer-term':
      return refused(
        t`term ${term} > my ${termBefore}`,
        t`${node} learns of term ${term} from ${from}, and is a follower in that term.`,
      );
    case 'hears-leader': {
      const { leader } = decision;
      const lease = timerText(decision.lease, decision.lease, 0);
      return leader === node
        ? refused(t`I still lead`, t`${node} ignores the candidate ${from}, because it still leads.`)
        : refused(
            t`I just heard ${leader}`,
            t`${node} ignores the candidate ${from}: it heard its leader ${leader} less than ${lease} ago.`,
          );
    }
    case 'checks-candidate':
      return refused(
        t`${from} does not answer`,
        t`${node} votes only for a candidate that it can reach, and ${from} has not answered.`,
      );
    case 'already-voted': {
      const { member } = decision;
      return member === node
        ? refused(t`I voted for myself`, t`${node} refuses ${from}: it gave its one vote of term ${term} to itself.`)
        : refused(
            t`I voted for ${member}`,
            t`${node} refuses ${from}: it gave its one vote of term ${term} to ${member}.`,
          );
    }
    case 'has-leader': {
      const { member } = decision;
      return refused(t`I follow ${member}`, t`${node} refuses ${from}: ${member} has already won term ${term}.`);
    }
    case 'log-behind':
    case 'log-up-to-date': {
      const short = lastEntryComparison(decision.candidate, decision.voter);
      const [theirs, own] = [positionText(decision.candidate), positionText(decision.voter)];
      if (decision.code === 'log-behind')
        return refused(short, t`${node} refuses ${from}, whose last entry (${theirs}) is older than its own (${own}).`);
      return type === 'pre-vote-request'
        ? accepted(
            short,
            t`${node} would vote for ${from}, whose last entry (${theirs}) is at least as new as its own.`,
          )
        : {
            ...accepted(
              short,
              t`${node} votes for ${from}, whose last entry (${theirs}) is at least as new as its own.`,
            ),
            outcome: t`votes for ${from}`,
          };
    }
    case 'counts-votes': {
      const { yes: count, no: refusals, needed } = decision;
      const votes =
        type === 'pre-vote-reply'
          ? plural(count, { one: '# pre-vote', other: '# pre-votes' })
          : plural(count, { one: '# vote', other: '# votes' });
      if (count >= needed) return accepted(t`${votes}: a majority`, t`${node} has ${votes}, a majority.`);
      if (refusals >= needed)
        return refused(t`refused by a majority`, t`A majority has refused ${node}, so it is a follower again.`);
      return waiting(t`${votes}, needs ${needed}`, t`${node} has ${votes} and needs ${needed}.`);
    }
    case 'role-ended':
      return accepted(t`no longer needed`, t`${node} no longer needs the reply of ${from}.`);
    case 'follows':
      if (type === 'snapshot')
        return accepted(
          t`snapshot received`,
          t`${node} gets a snapshot in place of the entries that ${from} has compacted.`,
        );
      return accepted(
        t`I follow ${from}`,
        t`${node} follows ${from} in term ${term}, and restarts its election timer.`,
      );
    case 'commits-unsafely': {
      const {
        copies,
        entry: { index },
      } = decision;
      return accepted(
        t`${index} is committed`,
        t`${node} knows of ${copies} copies of entry ${index} and commits it, although it is of an earlier term.`,
      );
    }
    case 'commit-conflict':
      return refused(
        t`I committed another entry`,
        t`${node} cannot take the log of ${from}, which contradicts an entry that it has committed.`,
      );
    case 'in-contact':
      return accepted(t`${from} answers`, t`${node} notes that ${from} still answers.`);
    default:
      return replicationText(node, from, term, decision);
  }
}

type ReplicationDecision = Extract<
  RaftDecision,
  { code: 'log-mismatch' | 'log-match' | 'already-committed' | 'counts-copies' | 'backs-up' }
>;

function replicationText(node: string, from: string, term: number, decision: ReplicationDecision): DecisionText {
  switch (decision.code) {
    case 'log-mismatch': {
      const { index, term: wanted } = decision.previous;
      const { index: last, term: found } = decision.own;
      return last < index
        ? refused(t`I lack entry ${index}`, t`${node} refuses what follows entry ${index}: its log ends at ${last}.`)
        : refused(
            t`my ${index} is of term ${found}`,
            t`${node} refuses what follows entry ${index}: its own is of term ${found}, the leader's of term ${wanted}.`,
          );
    }
    case 'log-match': {
      const { previous, stored, deleted } = decision;
      const { index } = previous;
      if (stored === 0)
        return replicationText(node, from, term, { code: 'already-committed', commit: decision.commit });
      const count = deleted || stored;
      const entries = plural(count, { one: '# entry', other: '# entries' });
      if (index === 0 && deleted === 0)
        return accepted(t`my log was empty`, t`${node} begins its log with the entries of ${from}.`);
      return deleted > 0
        ? accepted(
            t`${entries} overwritten`,
            t`${node} matches ${from} up to entry ${index}, and overwrites ${entries} of its own.`,
          )
        : accepted(t`entry ${index} matches`, t`${node} matches ${from} up to entry ${index}, and stores ${entries}.`);
    }
    case 'already-committed': {
      const { commit } = decision;
      return accepted(
        t`committed up to ${commit}`,
        t`${node} stores nothing new, and knows that entry ${commit} is committed.`,
      );
    }
    case 'counts-copies': {
      const { entry, copies, needed, isCommitted } = decision;
      const { index } = entry;
      if (isCommitted)
        return accepted(
          t`${index} is committed`,
          t`${node} knows that a majority stores entry ${index}: it is committed.`,
        );
      if (entry.term < term)
        return refused(
          t`${index} is not of my term`,
          copies >= needed
            ? t`${node} knows that a majority stores entry ${index}, but does not commit it: it is of an earlier term.`
            : t`${node} does not count the copies of entry ${index}, which is of an earlier term.`,
        );
      return waiting(
        t`${index}: ${plural(copies, { one: '# copy', other: '# copies' })}, needs ${needed}`,
        t`${node} knows of ${copies} of the ${needed} copies that entry ${index} needs.`,
      );
    }
    case 'backs-up': {
      const { next } = decision;
      return accepted(t`again from ${next}`, t`${node} goes back, and sends ${from} the entries from ${next} on.`);
    }
  }
}

const positionText = ({ index, term }: LogPosition): string => t`${index}, term ${term}`;

/** Raft 5.4.1: the terms decide, and between equal terms the indexes. */
function lastEntryComparison(candidate: LogPosition, voter: LogPosition): string {
  const key = candidate.term === voter.term ? 'index' : 'term';
  const [theirs, own] = [candidate[key], voter[key]];
  const sign = theirs < own ? '<' : theirs > own ? '>' : '=';
  return key === 'term' ? t`last term ${theirs} ${sign} my ${own}` : t`last entry ${theirs} ${sign} my ${own}`;
}
