/** The content of the side panel: the inspector of the selected object, or else the event log. */
import { t } from '@lingui/core/macro';
import { X } from 'lucide-react';
import { Button } from '../components/button.tsx';
import { LiveEvents } from '../features/inspector/event-list.tsx';
import Inspector from '../features/inspector/inspector.tsx';
import { useCluster } from '../state/cluster-store.ts';
import { usePanels } from '../state/panels.ts';
import { Withheld } from './withheld.tsx';

export default function SidePanel() {
  const isInspecting = useCluster((state) => state.isInspecting);
  const isWithheld = useCluster((state) => state.withheld !== null);
  if (isInspecting && !isWithheld) return <Inspector />;
  const close = () => {
    if (isInspecting) return useCluster.getState().select(null);
    usePanels.getState().set({ eventsOpen: false });
    document.getElementById('events-button')?.focus();
  };
  return (
    <>
      <Button
        variant="quiet"
        icon={X}
        aria-label={isInspecting ? t`Close` : t`Close the event log`}
        shortcut="Escape"
        onClick={close}
        className="absolute max-[720px]:top-0 max-[720px]:right-3 min-[721px]:top-3 min-[721px]:left-2"
      />
      {isWithheld ? <Withheld /> : <LiveEvents />}
    </>
  );
}
