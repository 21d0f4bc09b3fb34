/** The ranking and display of the finding that a task moved away from its volume. See ../traits.ts. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // In the simulator, the surprise about stored data says more, if the volume holds any of the user's data.
  captionRole: ({ figures }) => ('isPresumed' in figures ? 'for-recap' : 'beside-recap'),
};
