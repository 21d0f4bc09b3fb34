/** The ranking and display of the finding that a container is slow to stop. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'at-once' };
