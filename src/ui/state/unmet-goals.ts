/** What the step of a lesson still lacks, for every lens to draw as ghosts. Empty: nothing, or no lesson is taken. */
import { create } from 'zustand';
import type { Missing } from '../../content/lessons/unmet-goal-text.ts';

export const useMissing = create<{ missing: readonly Missing[] }>()(() => ({ missing: [] }));

/** Takes it over; the same things leave the page alone. */
export function setMissing(missing: readonly Missing[]): void {
  if (JSON.stringify(missing) !== JSON.stringify(useMissing.getState().missing)) useMissing.setState({ missing });
}
