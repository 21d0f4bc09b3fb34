/** Stores the flags with which the views mark what the lesson's goals still need. It is empty outside a lesson. */
import { create } from 'zustand';
import type { GoalFlag } from '../../course/goals/goal-flags.ts';

export const useGoalFlags = create<{ flags: readonly GoalFlag[] }>()(() => ({ flags: [] }));

/** Replaces the list, unless it is equal to the current one. */
export function setGoalFlags(flags: readonly GoalFlag[]): void {
  if (JSON.stringify(flags) !== JSON.stringify(useGoalFlags.getState().flags)) useGoalFlags.setState({ flags });
}
