/** The ranking and display of the finding that the network is partitioned. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { category: 'link', causesTimeouts: true };
