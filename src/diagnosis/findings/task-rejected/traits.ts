/** The ranking and display of the finding that a task's container cannot start. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  isDated: true,
  harm: 'tasks',
  outage: 'tasks',
  failure: 'repeating',
  shortage: { order: 30, isDeadEnd: true },
};
