/** The ranking and display of the finding that a link is slow or lossy. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { captionRole: 'by-recap', category: 'link' };
