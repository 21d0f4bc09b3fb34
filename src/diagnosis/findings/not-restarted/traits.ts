/** The ranking and display of the finding that a failed task is not restarted. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'tasks',
  outage: 'tasks',
  failure: 'final',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 40, isDeadEnd: true },
};
