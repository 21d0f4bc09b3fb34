/** The ranking and display of the finding that Docker has refused a command. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // It explains the latest command's error, so the caption shows it before all else.
  captionRole: 'as-answer',
};
