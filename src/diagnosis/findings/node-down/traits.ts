/** The ranking and display of the finding that a node is marked Down. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  hasExactStart: true,
  harm: 'worked-around',
  outage: 'down',
  category: 'absence',
  causesTimeouts: true,
};
