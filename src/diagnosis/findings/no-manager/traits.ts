import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'swarm', outage: 'no-manager', shortage: { order: 110, isDeadEnd: false } };
