/** The ranking and display of the finding that the network is partitioned. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { aspect: 'link', silencesRequests: true };
