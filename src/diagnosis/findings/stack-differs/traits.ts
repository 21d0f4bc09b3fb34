/** The ranking and display of the finding that a stack differs from its file. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // An unset variable may be why tasks fail. Any other difference only follows the change's summary.
  captionRole: ({ figures }) => ('is' in figures && figures.is === 'unset' ? 'as-cause' : 'beside-recap'),
};
