/** The ranking and display of the finding that the scheduler finds no node for a task. See ../traits.ts. */
import { defersWhileWaiting } from '../relations.ts';
import type { TraitOverrides } from '../traits.ts';

export const traits: TraitOverrides = {
  hasExactStart: true,
  harm: 'tasks',
  outage: 'tasks',
  failure: 'waiting',
  shortage: { order: 10, isDeadEnd: true },
  defersToOther: defersWhileWaiting,
};
