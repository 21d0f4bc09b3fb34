/** The ranking and display of the finding that a host's join has timed out. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { isDated: true };
