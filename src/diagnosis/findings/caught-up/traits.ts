/** The ranking and display of the finding that a service has cleared its backlog. See ../traits.ts. */
import { failsRegardlessOfLoad } from '../relations.ts';
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'requested',
  captionRole: 'for-recap',
  defersToOther: failsRegardlessOfLoad,
};
