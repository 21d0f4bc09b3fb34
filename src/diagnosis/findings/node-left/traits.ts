/** The ranking and display of the finding that a host has left, but is still listed. See ../traits.ts. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  hasExactStart: true,
  harm: 'worked-around',
  // The caption need not add it: the summary of the change that led to it already says so.
  captionRole: 'by-recap',
  category: 'absence',
};
