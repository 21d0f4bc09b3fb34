/** The ranking and display of the finding that a service has cleared its backlog. See ../traits.ts. */
import { failsRegardlessOfLoad } from '../relations.ts';
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  // Somebody asked for this state, so it ranks lowest.
  harm: 'requested',
  // The caption shows it in place of the summary of a finished change.
  captionRole: 'for-recap',
  // The caption skips it if the requests would also fail with more capacity.
  defersToOther: failsRegardlessOfLoad,
};
