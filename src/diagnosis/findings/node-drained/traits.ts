/** The ranking and display of the finding that a node is drained. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  hasExactStart: true,
  // Somebody asked for this state, so it ranks lowest.
  harm: 'requested',
  // The caption need not add it: the summary of the change that led to it already says so.
  captionRole: 'by-recap',
  category: 'availability',
};
