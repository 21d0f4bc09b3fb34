/** The content of the side panel: the inspector of the selected object, or else the event log, or else the failure test. */

import { t } from '@lingui/core/macro';
import { CloseButton } from '../components/button.tsx';
import { lazyWithRetry } from '../components/lazy.tsx';
import { LiveEvents } from '../features/inspector/event-list.tsx';
import Inspector from '../features/inspector/inspector.tsx';
import { useCluster } from '../state/cluster-store.ts';
import { useSidePanel } from '../state/side-panel.ts';
import { Unavailable } from './unavailable.tsx';

const FailureTestColumn = lazyWithRetry(() => import('./failure-test-column.tsx'));

export default function SidePanel() {
  const isInspecting = useCluster((state) => state.isInspecting);
  const isWithheld = useCluster((state) => state.withheld !== null);
  const eventsOpen = useSidePanel((state) => state.eventsOpen);
  if (isInspecting && !isWithheld) return <Inspector />;
  if (!isInspecting && !eventsOpen) return <FailureTestColumn />;
  const close = () => {
    if (isInspecting) return useCluster.getState().select(null);
    useSidePanel.setState({ eventsOpen: false });
    document.getElementById('events-button')?.focus();
  };
  return (
    <>
      <CloseButton
        aria-label={isInspecting ? t`Close` : t`Close the event log`}
        shortcut="Escape"
        onClick={close}
        className="absolute phone:top-0 phone:right-3 desktop:top-3 desktop:left-2"
      />
      {isWithheld ? <Unavailable why="withheld" /> : <LiveEvents />}
    </>
  );
}
