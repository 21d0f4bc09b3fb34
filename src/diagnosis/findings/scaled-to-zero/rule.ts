/** A service is scaled to zero replicas. This rule detects that, and words.ts has the text for the user. */
import { serviceRule } from '../rule.ts';

export const scaledToZero = serviceRule<'scaled-to-zero'>((service, situation) => {
  if (service.mode !== 'replicated' || service.desired > 0) return null;
  const since = situation.historyOf(service)?.emptied;
  return { severity: 'note', since, causes: [since], figures: {} };
});
