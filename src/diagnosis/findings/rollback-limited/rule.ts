/**
 * A rollback has undone only the change after an update, or an earlier rollback. Swarm keeps one previous spec, which
 * every change replaces, including a rollback.
 */
import { isAfter } from '../../facts/history/event-ref.ts';
import { serviceRule } from '../rule.ts';

export const rollbackLimited = serviceRule<'rollback-limited'>((service, situation, found) => {
  const { history } = situation;
  const { rollback, changed } = situation.historyOf(service) ?? {};
  if (!rollback || rollback.id !== changed?.id || history.proposals.has(rollback.id)) return null;
  const { changes, undoesRollback, keptUpdate } = rollback;
  const isFailing = found.about(service.id).some(({ traits }) => traits.failure !== null);
  // To undo the later of two updates that worked is what anybody expects.
  const isExpected = !keptUpdate || (changes.newTemplate && !keptUpdate.hadFailed);
  if ((isExpected && !undoesRollback) || (!isFailing && isAfter(history.lastInput, rollback))) return null;
  const image = isFailing && !undoesRollback ? keptUpdate?.imageBefore : undefined;
  return {
    severity: 'note',
    since: rollback,
    figures: { changes, undoesRollback, ...(isFailing && { isFailing }), ...(image && { image }) },
  };
});
