/** The ranking and display of the finding that the hosts form separate swarms. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'swarm', outage: 'several-swarms' };
