/** The ranking and display of the finding that a link is slow or lossy. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = { told: 'by-recap', aspect: 'link' };
