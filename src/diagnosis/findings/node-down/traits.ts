import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: true,
  harm: 'worked-around',
  isFleeting: false,
  told: 'beside-recap',
  outage: 'down',
  aspect: 'absence',
  failure: null,
  shortage: null,
  silencesRequests: true,
};
