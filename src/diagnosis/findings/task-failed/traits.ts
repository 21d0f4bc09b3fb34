/** The ranking and display of the finding that a task has exited or was killed. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'tasks',
  isTransient: true,
  outage: 'tasks',
  shortage: { order: 120, isDeadEnd: false },
};
