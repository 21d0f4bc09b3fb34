/** The ranking and display of the finding that a node does not respond. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { outage: 'silent', category: 'absence', causesTimeouts: true };
