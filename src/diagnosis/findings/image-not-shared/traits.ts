/** The ranking and display of the finding that only one node has an image. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { captionRole: 'as-cause' };
