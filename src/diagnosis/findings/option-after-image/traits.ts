/** The ranking and display of the finding that an option came after the image. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { captionRole: 'as-cause' };
