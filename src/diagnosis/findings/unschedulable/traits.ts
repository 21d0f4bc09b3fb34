import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: true,
  harm: 'tasks',
  isFleeting: false,
  told: 'beside-recap',
  outage: 'tasks',
  aspect: null,
  failure: 'waiting',
  shortage: { order: 10, isDeadEnd: true },
  silencesRequests: false,
};
