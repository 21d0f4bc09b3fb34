/** The ranking and display of the finding that Swarm has rolled an update back. ../traits.ts explains each field. */
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // The caption need not add it: the summary of the change that led to it already says so.
  captionRole: 'by-recap',
};
