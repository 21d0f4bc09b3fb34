import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  told: ({ figures }) => ('is' in figures && figures.is === 'unset' ? 'as-cause' : 'beside-recap'),
};
