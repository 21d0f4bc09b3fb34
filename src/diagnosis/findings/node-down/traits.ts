/** The ranking and display of the finding that a node is marked Down. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  isDated: true,
  harm: 'worked-around',
  outage: 'down',
  aspect: 'absence',
  silencesRequests: true,
};
