/** The ranking and display of the finding that a task waits for an address or port. See ../traits.ts. */
import { yieldsWhileWaiting } from '../relations.ts';
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  harm: 'tasks',
  outage: 'tasks',
  failure: 'waiting',
  shortage: { order: 20, isDeadEnd: true },
  yields: yieldsWhileWaiting,
};
