/** The ranking and display of the finding that a host's MTU is too small. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { aspect: 'hardware', silencesRequests: true };
