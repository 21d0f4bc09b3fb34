/** The ranking and display of the finding that a task waits for an address or port. See ../traits.ts. */
import { defersWhileWaiting } from '../relations.ts';
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  harm: 'tasks',
  outage: 'tasks',
  failure: 'waiting',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 20, isDeadEnd: true },
  // The caption prefers another waiting service whose requests fail.
  defersToOther: defersWhileWaiting,
};
