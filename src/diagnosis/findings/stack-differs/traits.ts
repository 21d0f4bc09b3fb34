/** The ranking and display of the finding that a stack differs from its file. ../traits.ts explains each field. */
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  told: ({ figures }) => ('is' in figures && figures.is === 'unset' ? 'as-cause' : 'beside-recap'),
};
