import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'worked-around',
  isFleeting: false,
  told: 'beside-recap',
  outage: null,
  aspect: 'node',
  failure: null,
  shortage: null,
  silencesRequests: false,
};
