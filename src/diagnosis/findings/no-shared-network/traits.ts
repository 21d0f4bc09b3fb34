/** The ranking and display of the finding that two services share no network. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'as-cause' };
