/** The ranking and display of the finding that services share a DNS name. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { captionRole: 'for-recap' };
