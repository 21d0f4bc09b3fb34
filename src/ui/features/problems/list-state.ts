/** The store of the problem list: whether the user has opened it, and where it is. */
import { create } from 'zustand';
import { useCluster } from '../../state/cluster-store.ts';
import type { Box } from '../../state/geometry.ts';
import { useHiddenParts } from '../../state/hidden-parts.ts';

export const PROBLEM_COUNT_ID = 'problem-count';
export const PROBLEM_LIST_ID = 'problem-list';

const useList = create<{ isOpen: boolean; box: Box | null }>()(() => ({ isOpen: false, box: null }));

/** Returns the box of the open list on the stage, so that the inspector can avoid it. */
export const useProblemListBox = (): Box | null => useList((state) => state.box);

export function setProblemListBox(box: Box | null): void {
  useList.setState({ box });
}

/** An incident (a troubleshooting exercise) hides the list, because even "No problems" would give something away. */
export function useIsProblemListOpen(): boolean {
  const isWithheld = useCluster((state) => state.withheld !== null);
  const isHidden = useHiddenParts(({ hidden }) => hidden.includes('problems'));
  return useList((state) => state.isOpen) && !isWithheld && !isHidden;
}

export function openProblemList(): void {
  useList.setState({ isOpen: true });
}

/** Returns the keyboard focus to the count. */
export function closeProblemList(): void {
  document.getElementById(PROBLEM_COUNT_ID)?.focus();
  useList.setState({ isOpen: false });
}
