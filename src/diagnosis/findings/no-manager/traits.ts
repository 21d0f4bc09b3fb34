/** The ranking and display of the finding that the workers have no manager left. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'swarm', outage: 'no-manager', shortage: { order: 110, isDeadEnd: false } };
