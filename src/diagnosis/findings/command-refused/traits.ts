/** The ranking and display of the finding that Docker has refused a command. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = { captionRole: 'as-answer' };
