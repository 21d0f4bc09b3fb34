/**
 * A service uses variables from `.env`, which `docker stack deploy` does not read. This rule detects that, and words.ts
 * has the text for the user. Any later change of its tasks may have supplied the values, and ends the finding.
 */
import { deployedRule } from '../rule.ts';

export const envNotRead = deployedRule<'env-not-read'>(({ variables, after }, service, situation) => {
  const isChanged = (situation.historyOf(service)?.specChanged?.id ?? 0) > after;
  return variables.length > 0 && !isChanged ? { variables } : null;
});
