/** The ranking and display of the finding that the hosts form separate swarms. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { harm: 'swarm', outage: 'several-swarms' };
