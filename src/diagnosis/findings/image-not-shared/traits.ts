/** The ranking and display of the finding that only one node has an image. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // The caption gives it as the reason if its service's tasks fail, or else in place of a change's summary.
  captionRole: 'as-cause',
};
