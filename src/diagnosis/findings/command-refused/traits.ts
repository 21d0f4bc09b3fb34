/** The ranking and display of the finding that Docker has refused a command. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'as-answer' };
