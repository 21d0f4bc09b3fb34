/** The ranking and display of the finding that the workers have no manager left. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'swarm',
  outage: 'no-manager',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 110, isDeadEnd: false },
};
