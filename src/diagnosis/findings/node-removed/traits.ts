import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { harm: 'worked-around', aspect: 'node' };
