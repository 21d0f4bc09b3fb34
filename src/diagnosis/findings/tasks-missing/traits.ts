/** The ranking and display of the finding that a service runs too few tasks. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'tasks',
  // It comes and goes, so it affects the ranking only after a while.
  isTransient: true,
  outage: 'tasks',
};
