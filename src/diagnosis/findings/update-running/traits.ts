import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'update', shortage: { order: 130, isDeadEnd: false } };
