/** The ranking and display of the finding that two services share no network. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { captionRole: 'as-cause' };
