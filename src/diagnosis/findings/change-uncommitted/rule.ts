/**
 * Raft has not committed the latest change at once. It is requested until a majority of the managers has stored it. If
 * its leader gives way first, the next leader's log decides whether it fails or is committed after all.
 */
import type { FindingFigures } from '../../../protocol/finding.ts';
import type { ChangeRequest } from '../../facts/history/change-history.ts';
import { isAfter, SECOND } from '../../facts/history/event-ref.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { lastFailure, SHOWN_FOR } from '../last-failure.ts';
import { CLUSTER_SUBJECT, type Rule } from '../rule.ts';

/** A working leader commits within milliseconds. */
const COMMITTED_WITHIN = SECOND;
/** The daemon answers a request within its timeout of 20 s. */
const ANSWERED_WITHIN = 21 * SECOND;

export const changeUncommitted: Rule<'change-uncommitted'> = (situation, found) => {
  const { request } = situation.history.changes;
  // Each of several swarms has its own leaders, and while Raft messages are held the user decides what is committed.
  if (!request || request.id <= situation.history.quietUpTo || found.ofCluster('several-swarms')) return [];
  const state = stateOf(request, situation);
  if (!state) return [];
  const { change, isRollback, host, settled } = request;
  return [
    {
      severity: 'note',
      subject: CLUSTER_SUBJECT,
      since: settled ?? request,
      causes: [request],
      event: request.id,
      figures: {
        change,
        ...(isRollback && { isRollback }),
        host,
        state,
        ...(settled?.leader && { leader: settled.leader }),
      },
    },
  ];
};

/** Returns null if there is nothing to report, or no longer. */
function stateOf(request: ChangeRequest, situation: Situation): FindingFigures['change-uncommitted']['state'] | null {
  const { now, history, reach } = situation;
  const { host, settled } = request;
  if (!settled) {
    if (situation.machineNamed(host)?.raft?.role !== 'leader') return 'undecided';
    if (reach.leader !== host) return 'no-majority';
    return now - request.at < COMMITTED_WITHIN ? null : 'replicating';
  }
  if (settled.leader === null) return null;
  // The client's error leaves the outcome open, so this finding lasts at least as long as the one about that error.
  const failedAt = lastFailure(situation).command?.at ?? -1;
  const explainsError = failedAt >= request.at && failedAt - request.at < ANSWERED_WITHIN;
  const isNews = now - settled.at < SHOWN_FOR && !isAfter(history.lastInput, settled);
  if (!isNews && !explainsError) return null;
  return settled.isCommitted ? 'committed' : 'failed';
}
