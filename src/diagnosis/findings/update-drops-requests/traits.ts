/** The ranking and display of the finding that an update has dropped requests. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { captionRole: 'at-once' };
