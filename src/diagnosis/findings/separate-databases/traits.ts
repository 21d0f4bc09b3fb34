/** The ranking and display of the finding that a database's tasks do not replicate. See ../traits.ts. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'for-recap' };
