/** Presentation mode: the caption, the view, the scrubber and the last command, scaled up for the back of a classroom. */
import { t } from '@lingui/core/macro';
import { Minimize2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import { shownTerminal } from '../actions/effects.ts';
import { faultCommand } from '../actions/fault-command.ts';
import { Button } from '../components/button.tsx';
import { Scrubber } from '../features/timeline/scrubber.tsx';
import { StepButtons } from '../features/timeline/transport.tsx';
import { useCluster } from '../state/cluster-store.ts';
import { usePanels } from '../state/panels.ts';
import { onCommandRun, onFaultCaused } from '../state/worker-client.ts';
import { ViewTabs } from './top-bar/view-tabs.tsx';
import { ViewArea } from './view-area.tsx';

/** The page is laid out at this size and zoomed to fill the window. At 1920x1080 that doubles it, so no text is below 24 px. */
const LAYOUT = { width: 960, height: 540 } as const;

function zoomNow(): number {
  return Math.max(1, Math.min(innerWidth / LAYOUT.width, innerHeight / LAYOUT.height));
}

export function Presentation() {
  const zoom = useZoom();
  return (
    <div
      className="flex flex-col overflow-hidden bg-stage"
      style={{ zoom, width: `${100 / zoom}vw`, height: `${100 / zoom}dvh` }}
    >
      <header className="flex h-10 flex-none items-center gap-2 border-b border-line bg-chrome px-2">
        <h1 className="sr-only">Swarmscope</h1>
        <ViewTabs />
        <LastCommand />
        <Button
          variant="quiet"
          icon={Minimize2}
          aria-label={t`Exit presentation mode`}
          shortcut="v"
          onClick={() => usePanels.getState().set({ presentationMode: false })}
        />
      </header>
      <main className="flex min-h-0 min-w-0 flex-1">
        <ViewArea />
      </main>
      <section aria-label={t`Time`} className="flex-none border-t border-line bg-chrome">
        <Scrubber>
          <StepButtons />
        </Scrubber>
      </section>
    </div>
  );
}

function useZoom(): number {
  const [zoom, setZoom] = useState(zoomNow);
  useEffect(() => {
    const update = () => setZoom(zoomNow());
    addEventListener('resize', update);
    return () => removeEventListener('resize', update);
  }, []);
  return zoom;
}

/** Shows the last command, whether it was typed or run by a button. */
function LastCommand() {
  const [last, setLast] = useState<{ host: string; command: string } | null>(null);
  useEffect(() => onCommandRun((host, command) => setLast({ host, command })), []);
  useEffect(
    () =>
      onFaultCaused((fault) => {
        const { snapshot } = useCluster.getState();
        const host = shownTerminal();
        const command = snapshot && faultCommand(fault, snapshot, host);
        if (command) setLast({ host, command });
      }),
    [],
  );
  return (
    <p className="min-w-0 flex-1 truncate text-right font-mono text-body">
      {last && (
        <>
          <span className="sr-only">{t`Last command:`} </span>
          <span className="text-t2">{last.host} $</span> <b>{last.command}</b>
        </>
      )}
    </p>
  );
}
