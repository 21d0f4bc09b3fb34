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
