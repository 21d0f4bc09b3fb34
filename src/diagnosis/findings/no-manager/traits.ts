import type { Traits } from '../traits.ts';

export const traits: Traits = {
  isDated: false,
  harm: 'swarm',
  isFleeting: false,
  told: 'beside-recap',
  outage: 'no-manager',
  aspect: null,
  failure: null,
  shortage: { order: 110, isDeadEnd: false },
  silencesRequests: false,
};
