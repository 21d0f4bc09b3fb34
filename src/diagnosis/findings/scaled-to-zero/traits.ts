/** The ranking and display of the finding that a service has zero replicas. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { harm: 'requested', captionRole: 'by-recap', category: 'replicas' };
