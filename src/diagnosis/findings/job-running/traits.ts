/** The ranking and display of the finding that a job is unfinished. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'tasks' };
