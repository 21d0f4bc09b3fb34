/** Lists all actions of a branch. */
import type { PastAction } from '../../protocol/undo.ts';
import type { Branch } from './time-travel.ts';

export function pastActions({ actions: { done } }: Branch): PastAction[] {
  return done.map(({ action, after, position: { at } }) => ({ action, after, at }));
}
