/** The ranking and display of the finding that a job is unfinished. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { harm: 'tasks' };
