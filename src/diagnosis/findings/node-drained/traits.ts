import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { isDated: true, harm: 'requested', told: 'by-recap', aspect: 'availability' };
