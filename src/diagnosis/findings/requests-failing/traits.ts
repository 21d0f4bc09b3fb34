import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'requests', isFleeting: true, outage: 'requests', told: 'by-cause' };
