/** The ranking and display of the finding that services share a DNS name. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'for-recap' };
