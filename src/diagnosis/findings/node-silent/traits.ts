/** The ranking and display of the finding that a node does not respond. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { outage: 'silent', aspect: 'absence', silencesRequests: true };
