/** The ranking and display of the finding that an available node runs no task. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'by-recap' };
