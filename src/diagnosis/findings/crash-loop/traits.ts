/** The ranking and display of the finding that a service's tasks keep exiting. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  isDated: true,
  harm: 'tasks',
  outage: 'tasks',
  failure: 'repeating',
  shortage: { order: 70, isDeadEnd: true },
};
