/** The ranking and display of the finding that a service runs too few tasks. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { harm: 'tasks', isTransient: true, outage: 'tasks' };
