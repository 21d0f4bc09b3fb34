/** The ranking and display of the finding that a task moved away from its volume. See ../traits.ts. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  // In the simulator, the surprise about stored data says more, if the volume holds any of the user's data.
  told: ({ figures }) => ('isPresumed' in figures ? 'for-recap' : 'beside-recap'),
};
