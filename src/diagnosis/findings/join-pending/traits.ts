/** The ranking and display of the finding that a host's join has timed out. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { hasExactStart: true };
