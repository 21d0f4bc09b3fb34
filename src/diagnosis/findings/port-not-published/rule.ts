/**
 * Your latest request went to a port that its node does not publish. This rule gives that case of `request-failed` a
 * code of its own, which scripts rely on.
 */
import { lastFailure } from '../last-failure.ts';
import { requestEndOf } from '../request-end.ts';
import { machineSubject, type Rule } from '../rule.ts';

export const portNotPublished: Rule<'port-not-published'> = (situation) => {
  const { request } = lastFailure(situation);
  const end = request && !request.caller ? requestEndOf(request, situation, false) : null;
  if (!request || end?.is !== 'unpublished') return [];
  const { is: _, node, ...figures } = end;
  const machine = situation.machineNamed(node);
  return machine ? [{ severity: 'note', subject: machineSubject(machine), since: request.at, figures }] : [];
};
