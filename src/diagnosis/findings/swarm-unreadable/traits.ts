/** The ranking and display of the finding that a real swarm cannot be read. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'swarm', outage: 'unreadable' };
