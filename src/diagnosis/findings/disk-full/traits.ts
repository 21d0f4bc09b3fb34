/** The ranking and display of the finding that a host's disk is full. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { hasExactStart: true, category: 'hardware' };
