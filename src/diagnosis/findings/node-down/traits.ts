import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  isDated: true,
  harm: 'worked-around',
  outage: 'down',
  aspect: 'absence',
  silencesRequests: true,
};
