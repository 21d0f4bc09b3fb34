/** The ranking and display of the finding that an option came after the image. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'as-cause' };
