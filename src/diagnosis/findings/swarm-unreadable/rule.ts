/** The watched swarm does not answer, or its manager knows of no leader. Nothing else is known about it then. */
import { CLUSTER_SUBJECT, type Rule } from '../rule.ts';

export const swarmUnreadable: Rule<'swarm-unreadable'> = ({ snapshot: { stale } }) => {
  if (!stale || stale.cause === 'lost-quorum') return [];
  const { cause, reason, manager, since, lastGoodAt } = stale;
  const figures = { cause, reason, manager, wasRead: lastGoodAt !== null };
  return [{ severity: 'problem', subject: CLUSTER_SUBJECT, since: since, figures }];
};
