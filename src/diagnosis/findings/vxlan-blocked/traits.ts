/** The ranking and display of the finding that a firewall blocks VXLAN. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { isDated: true, aspect: 'firewall', silencesRequests: true };
