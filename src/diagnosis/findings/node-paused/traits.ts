/** The ranking and display of the finding that a node's availability is Pause. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { isDated: true, harm: 'requested' };
