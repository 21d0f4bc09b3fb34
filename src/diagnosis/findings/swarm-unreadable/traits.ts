/** The ranking and display of the finding that a real swarm cannot be read. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { harm: 'swarm', outage: 'unreadable' };
