import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  // In the simulator, the comparison of stored data says more, if the volume has any of the user's.
  told: ({ figures }) => ('isPresumed' in figures ? 'for-recap' : 'beside-recap'),
};
