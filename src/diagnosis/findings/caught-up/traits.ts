/** The ranking and display of the finding that a service has cleared its backlog. See ../traits.ts. */
import { failsRegardlessOfLoad } from '../relations.ts';
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'requested', told: 'for-recap', yields: failsRegardlessOfLoad };
