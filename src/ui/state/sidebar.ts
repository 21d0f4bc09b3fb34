/** Beside the workspace, the Overview's Services and Clients fold away, and the nodes get their width. */
import { create } from 'zustand';
import { useActivity } from './activity/activity.ts';
import { useWorkspace } from './workspace.ts';

export const useSidebar = create<{ isUnfolded: boolean }>()(() => ({ isUnfolded: false }));

export const toggleSidebar = (): void => useSidebar.setState(({ isUnfolded }) => ({ isUnfolded: !isUnfolded }));

/** A lesson or a lab sheet may point at the sidebar, so it folds only in free play. */
export function useCanFoldSidebar(): boolean {
  const isFree = useActivity(({ activity }) => activity.kind === 'free');
  return useWorkspace(({ isOpen, hasColumn }) => isOpen && hasColumn) && isFree;
}
