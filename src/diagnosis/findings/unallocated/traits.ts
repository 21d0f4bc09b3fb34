/** The ranking and display of the finding that a task waits for an address or port. See ../traits.ts. */
import { defersWhileWaiting } from '../relations.ts';
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'tasks',
  outage: 'tasks',
  failure: 'waiting',
  shortage: { order: 20, isDeadEnd: true },
  defersToOther: defersWhileWaiting,
};
