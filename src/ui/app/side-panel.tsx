/** Fills the side panel with the selected object's inspector, or else the History, or else the failure test. */

import { t } from '@lingui/core/macro';
import { CloseButton } from '../components/button.tsx';
import { lazyWithRetry } from '../components/lazy.tsx';
import Inspector from '../features/inspector/inspector.tsx';
import { History } from '../features/timeline/history.tsx';
import { useCluster } from '../state/cluster-store.ts';
import { setHistoryOpen, useSidePanel } from '../state/side-panel.ts';
import { Unavailable } from './unavailable.tsx';

const FailureTestColumn = lazyWithRetry(() => import('./failure-test-column.tsx'));

interface SidePanelProps {
  /** It cannot be closed, and shows the History whenever nothing is selected. */
  isPermanent?: boolean;
  /** The layout can show two branches side by side. */
  canCompare?: boolean;
}

export default function SidePanel({ isPermanent = false, canCompare = true }: SidePanelProps) {
  const isInspecting = useCluster((state) => state.isInspecting);
  const isWithheld = useCluster((state) => state.withheld !== null);
  const historyOpen = useSidePanel((state) => state.historyOpen);
  if (isInspecting && !isWithheld) return <Inspector />;
  if (isPermanent) return <History canCompare={canCompare} />;
  if (!isInspecting && !historyOpen) return <FailureTestColumn />;
  const close = () => {
    if (isInspecting) return useCluster.getState().select(null);
    setHistoryOpen(false);
    document.getElementById('history-button')?.focus();
  };
  return (
    <>
      <CloseButton
        aria-label={isInspecting ? t`Close` : t`Close the history`}
        shortcut="Escape"
        onClick={close}
        className="absolute phone:top-0 phone:right-3 desktop:top-3 desktop:left-2"
      />
      {isWithheld ? <Unavailable why="withheld" /> : <History canCompare={canCompare} />}
    </>
  );
}
