/** The ranking and display of the finding that a name was taken for the image. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { captionRole: 'as-cause' };
