/** A demotion waits, because it would cost the quorum or the last manager. For the latter, `unreachable` is empty. */
import { SECOND } from '../../facts/history/event-ref.ts';
import { nodeSubject, type Rule } from '../rule.ts';

/** The leader tries again every 5 s, and a leader that is demoted hands over first. */
const DONE_WITHIN = 10 * SECOND;

export const demotionBlocked: Rule<'demotion-blocked'> = ({ snapshot: { nodes }, history, now, hasLeader }) => {
  const managers = hasLeader ? nodes.filter(({ manager }) => manager) : [];
  return managers.flatMap(({ id, machine, becomes }) => {
    const since = history.node(id)?.roleAsked;
    if (becomes !== 'worker' || !since) return [];
    const remaining = managers.filter((other) => other.id !== id);
    const unreachable = remaining.filter(({ manager }) => manager?.reachability === 'unreachable');
    const keepsQuorum = unreachable.length < remaining.length / 2;
    if (remaining.length > 0 && (now - since.at < DONE_WITHIN || keepsQuorum)) return [];
    return {
      severity: 'note',
      subject: nodeSubject(id, machine),
      since,
      causes: [since],
      figures: { unreachable: unreachable.map((other) => other.machine).sort() },
    };
  });
};
