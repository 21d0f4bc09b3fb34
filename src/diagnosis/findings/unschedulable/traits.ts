/** The ranking and display of the finding that the scheduler finds no node for a task. See ../traits.ts. */
import { yieldsWhileWaiting } from '../relations.ts';
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  isDated: true,
  harm: 'tasks',
  outage: 'tasks',
  failure: 'waiting',
  shortage: { order: 10, isDeadEnd: true },
  yields: yieldsWhileWaiting,
};
