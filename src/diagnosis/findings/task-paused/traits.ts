/** The ranking and display of the finding that a task's container is paused. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'tasks',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 50, isDeadEnd: true },
  causesTimeouts: true,
};
