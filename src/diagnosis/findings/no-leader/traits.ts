/** The ranking and display of the finding that the managers have no leader. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { outage: 'leader' };
