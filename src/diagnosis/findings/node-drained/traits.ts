/** The ranking and display of the finding that a node is drained. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { isDated: true, harm: 'requested', told: 'by-recap', aspect: 'availability' };
