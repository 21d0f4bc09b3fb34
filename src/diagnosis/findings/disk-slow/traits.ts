/** The ranking and display of the finding that a manager's disk is slow. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { category: 'hardware' };
