import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'tasks',
  isFleeting: false,
  told: 'beside-recap',
  outage: 'tasks',
  aspect: null,
  failure: 'waiting',
  shortage: { order: 20, isDeadEnd: true },
  silencesRequests: false,
};
