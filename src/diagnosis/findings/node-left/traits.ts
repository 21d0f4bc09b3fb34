import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: true,
  harm: 'worked-around',
  isFleeting: false,
  told: 'by-recap',
  outage: null,
  aspect: 'absence',
  failure: null,
  shortage: null,
  silencesRequests: false,
};
