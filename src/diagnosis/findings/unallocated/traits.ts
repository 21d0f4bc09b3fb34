import { yieldsWhileWaiting } from '../relations.ts';
import type { OwnTraits } from '../traits.ts';

export const traits: OwnTraits = {
  harm: 'tasks',
  outage: 'tasks',
  failure: 'waiting',
  shortage: { order: 20, isDeadEnd: true },
  yields: yieldsWhileWaiting,
};
