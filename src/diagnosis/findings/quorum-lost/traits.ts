/** The ranking and display of the finding that the managers have lost their quorum. See ../traits.ts. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'swarm', outage: 'quorum', shortage: { order: 100, isDeadEnd: false } };
