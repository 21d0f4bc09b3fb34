/** A replicated service wants no task. */
import { serviceRule } from '../rule.ts';

export const scaledToZero = serviceRule<'scaled-to-zero'>('api', (service, situation) => {
  if (service.mode !== 'replicated' || service.desired > 0) return null;
  const scaled = situation.historyOf(service)?.scaled;
  const since = scaled?.to === 0 ? scaled : null;
  return { severity: 'note', since, causes: [since], figures: {} };
});
