/** The ranking and display of the finding that a request hit an unpublished port. See ../traits.ts. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { captionRole: 'as-answer' };
