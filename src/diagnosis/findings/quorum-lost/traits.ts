/** The ranking and display of the finding that the managers have lost their quorum. See ../traits.ts. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'swarm',
  outage: 'quorum',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 100, isDeadEnd: false },
};
