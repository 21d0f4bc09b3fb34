import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { isDated: true, harm: 'worked-around', told: 'by-recap', aspect: 'absence' };
