/** The ranking and display of the finding that the user's command has failed. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'as-symptom' };
