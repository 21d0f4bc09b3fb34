/** The ranking and display of the finding that a removed node has not left the swarm. See ../traits.ts. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { harm: 'worked-around', category: 'node' };
