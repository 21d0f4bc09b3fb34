/** The ranking and display of the finding that a container is slow to stop. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // The caption shows it during a change, without waiting for the summary.
  captionRole: 'at-once',
};
