/** The ranking and display of the finding that a task has exited or was killed. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  harm: 'tasks',
  isFleeting: true,
  outage: 'tasks',
  shortage: { order: 120, isDeadEnd: false },
};
