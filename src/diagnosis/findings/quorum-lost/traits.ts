import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'swarm', outage: 'quorum', shortage: { order: 100, isDeadEnd: false } };
