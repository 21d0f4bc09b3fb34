/** The ranking and display of the finding that a health check calls its own service. See ../traits.ts. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'as-cause' };
