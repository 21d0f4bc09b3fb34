/** The Browser as a tab of the workspace's column. */
import { type JSX, Suspense, useState } from 'react';
import { ErrorBoundary } from '../../../components/error-boundary.tsx';
import { useDock } from '../../../state/dock.ts';
import { useWorkspace } from '../../../state/workspace.ts';
import { BrowserWindow } from './lazy-window.ts';

/** Once it has been shown, it stays behind the files, so that its page keeps its state. */
export function ColumnBrowser(): JSX.Element | null {
  const isInFront = useWorkspace((state) => state.showsBrowser);
  const isInDock = useDock((state) => state.tab === 'browser');
  const [wasKept, setKept] = useState(false);
  const isKept = !isInDock && (wasKept || isInFront);
  if (isKept !== wasKept) setKept(isKept);
  if (!isKept) return null;
  return (
    <div hidden={!isInFront} className="relative min-h-0 flex-1">
      <Suspense fallback={null}>
        <ErrorBoundary>
          <BrowserWindow isInColumn />
        </ErrorBoundary>
      </Suspense>
    </div>
  );
}
