/** The ranking and display of the finding that a service has zero replicas. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'requested', told: 'by-recap', aspect: 'replicas' };
