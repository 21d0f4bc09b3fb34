/** The ranking and display of the finding that a removed node has not left the swarm. See ../traits.ts. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'worked-around', aspect: 'node' };
