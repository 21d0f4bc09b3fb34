/** The ranking and display of the finding that a firewall blocks VXLAN. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { hasExactStart: true, category: 'firewall', causesTimeouts: true };
