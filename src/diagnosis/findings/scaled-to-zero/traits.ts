import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'requested', told: 'by-recap', aspect: 'replicas' };
