/** The ranking and display of the finding that a host has left, but is still listed. See ../traits.ts. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { isDated: true, harm: 'worked-around', told: 'by-recap', aspect: 'absence' };
