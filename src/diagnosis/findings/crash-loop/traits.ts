/** The ranking and display of the finding that a service's tasks keep exiting. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  hasExactStart: true,
  harm: 'tasks',
  outage: 'tasks',
  failure: 'repeating',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 70, isDeadEnd: true },
};
