/**
 * The unmet parts of the current lesson step's goals, which every view draws as outlines. The list is empty outside a
 * lesson.
 */
import { create } from 'zustand';
import type { UnmetGoal } from '../../content/lessons/unmet-goal-text.ts';

export const useUnmetGoals = create<{ missing: readonly UnmetGoal[] }>()(() => ({ missing: [] }));

/** Replaces the list, unless it is equal to the current one. */
export function setUnmetGoals(missing: readonly UnmetGoal[]): void {
  if (JSON.stringify(missing) !== JSON.stringify(useUnmetGoals.getState().missing)) useUnmetGoals.setState({ missing });
}
