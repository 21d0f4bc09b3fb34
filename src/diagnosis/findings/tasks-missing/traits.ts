/** The ranking and display of the finding that a service runs too few tasks. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'tasks', isFleeting: true, outage: 'tasks' };
