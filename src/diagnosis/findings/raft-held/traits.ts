import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'requested', outage: 'unknown' };
