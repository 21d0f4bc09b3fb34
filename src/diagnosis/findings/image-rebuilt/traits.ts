/** The ranking and display of the finding that tasks run an outdated build. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'at-once' };
