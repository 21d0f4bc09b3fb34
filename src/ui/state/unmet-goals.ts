/** What the step of a lesson still lacks, for every lens to draw as ghosts. Empty: nothing, or no lesson is taken. */
import { create } from 'zustand';
import type { UnmetGoal } from '../../content/lessons/unmet-goal-text.ts';

export const useUnmetGoals = create<{ missing: readonly UnmetGoal[] }>()(() => ({ missing: [] }));

/** Takes it over; the same things leave the page alone. */
export function setUnmetGoals(missing: readonly UnmetGoal[]): void {
  if (JSON.stringify(missing) !== JSON.stringify(useUnmetGoals.getState().missing)) useUnmetGoals.setState({ missing });
}
