import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'requested', failure: 'service', shortage: { order: 80, isDeadEnd: true } };
