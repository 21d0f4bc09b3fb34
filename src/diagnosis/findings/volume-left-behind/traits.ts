import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  // In the simulator, the comparison of stored data says it.
  told: ({ figures }) => ('isPresumed' in figures ? 'for-recap' : 'by-recap'),
};
