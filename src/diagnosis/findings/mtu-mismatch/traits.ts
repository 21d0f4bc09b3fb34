/** The ranking and display of the finding that a host's MTU is too small. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { category: 'hardware', causesTimeouts: true };
