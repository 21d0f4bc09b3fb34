/** The ranking and display of the finding that the scheduler finds no node for a task. See ../traits.ts. */
import { defersWhileWaiting } from '../relations.ts';
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  hasExactStart: true,
  harm: 'tasks',
  outage: 'tasks',
  failure: 'waiting',
  // The failure test may blame missing tasks on it. The lowest `order` wins.
  shortage: { order: 10, isDeadEnd: true },
  // The caption prefers a crash loop of the same service, or another waiting service whose requests fail.
  defersToOther: defersWhileWaiting,
};
