import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'tasks',
  isFleeting: false,
  told: 'beside-recap',
  outage: 'tasks',
  aspect: null,
  failure: 'final',
  shortage: { order: 40, isDeadEnd: true },
  silencesRequests: false,
};
