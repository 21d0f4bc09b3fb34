/** The ranking and display of the finding that an update has dropped requests. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'at-once' };
