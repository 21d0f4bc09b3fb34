/** The ranking and display of the finding that a task's container was restarted by hand. See ../traits.ts. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { captionRole: 'for-recap' };
