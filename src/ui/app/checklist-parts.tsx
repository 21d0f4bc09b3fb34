/** Shows the checklist's row and its remedies once a stack has been deployed from a file. Their code loads only then. */
import { type ReactNode, Suspense } from 'react';
import { canTestFailures } from '../actions/can-test.ts';
import { lazyWithRetry } from '../components/lazy.tsx';
import { useActivity } from '../state/activity/activity.ts';
import { useCluster } from '../state/cluster-store.ts';
import { useIsProjected } from '../state/layers.ts';
import { useWorkspace } from '../state/workspace.ts';

const Row = lazyWithRetry(() => import('../features/failure-test/checklist-row.tsx'));
const Panel = lazyWithRetry(() => import('../features/failure-test/checklist-panel.tsx'));

/** In a lesson, a lab sheet or homework, the checklist would give the exercise away. */
function useHasChecklist(): boolean {
  const isFree = useActivity(({ activity }) => activity.kind === 'free');
  const isOpen = useWorkspace((state) => state.isOpen);
  const isProjected = useIsProjected();
  const hasStack = useCluster(({ snapshot }) => {
    const file = snapshot?.commands?.file;
    return (
      isOpen && file !== undefined && snapshot!.services.some(({ stack }) => stack === file.stack) && canTestFailures()
    );
  });
  return isFree && hasStack && !isProjected;
}

export const ChecklistRow = (): ReactNode =>
  useHasChecklist() && (
    <Suspense fallback={<div className="h-8 flex-none" />}>
      <Row />
    </Suspense>
  );

export const ChecklistPanel = (): ReactNode =>
  useHasChecklist() && (
    <Suspense fallback={null}>
      <Panel />
    </Suspense>
  );
