/** Plays the experiment that breaks a promise of the checklist, in a branch of the cluster. */
import { noteWatchedBreach, setChecklistError, useChecklist } from '../state/checklist.ts';
import { useCluster } from '../state/cluster-store.ts';
import { call } from '../state/worker-client.ts';
import { showBranch } from './time-control.ts';

export async function withChecklistError(act: () => Promise<void>): Promise<void> {
  const { sessionNumber } = useCluster.getState();
  setChecklistError('');
  try {
    await act();
  } catch (error) {
    // Loading another cluster ends whatever was still running in the old one.
    if (useCluster.getState().sessionNumber === sessionNumber) setChecklistError((error as Error).message);
  }
}

export const watchBreach = (experiment: string): Promise<void> =>
  withChecklistError(async () => {
    await leaveBreach();
    const { branch: from, setView } = useCluster.getState();
    noteWatchedBreach({ from, branch: null });
    try {
      await call({ call: 'watch-breach', experiment });
      setView('cluster');
    } finally {
      const { branch } = useCluster.getState();
      noteWatchedBreach(branch === from ? null : { from, branch });
    }
  });

/** Returns to the cluster as it was before the experiment. Any other branch stays. */
export async function leaveBreach(): Promise<void> {
  const { watched } = useChecklist.getState();
  if (watched?.branch === useCluster.getState().branch) await showBranch(watched.from);
}
