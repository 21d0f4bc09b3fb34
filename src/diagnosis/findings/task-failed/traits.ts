/** The ranking and display of the finding that a task has exited or was killed. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'tasks',
  // It comes and goes, so it affects the ranking only after a while.
  isTransient: true,
  outage: 'tasks',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 120, isDeadEnd: false },
};
