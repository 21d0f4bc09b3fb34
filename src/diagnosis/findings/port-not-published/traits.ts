/** The ranking and display of the finding that a request hit an unpublished port. See ../traits.ts. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'as-answer' };
