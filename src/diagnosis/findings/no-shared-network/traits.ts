import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'as-cause' };
