/** The ranking and display of the finding that a task's container cannot start. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  hasExactStart: true,
  harm: 'tasks',
  outage: 'tasks',
  failure: 'repeating',
  shortage: { order: 30, isDeadEnd: true },
};
