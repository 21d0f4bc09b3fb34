/** The ranking and display of the finding that a task's container cannot start. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  hasExactStart: true,
  harm: 'tasks',
  outage: 'tasks',
  failure: 'repeating',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 30, isDeadEnd: true },
};
