/** The ranking and display of the finding that a health check calls its own service. See ../traits.ts. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { captionRole: 'as-cause' };
