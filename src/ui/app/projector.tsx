/**
 * The page for a room: what happened in a sentence, the stage, the time, and the last command, all so large that they are read at eight metres. The
 * same stage with the same hands; panels come back with Esc or the button.
 */
import { t } from '@lingui/core/macro';
import { Minimize2 } from 'lucide-react';
import { useEffect, useState } from 'react';
import { IconButton } from '../components/icon-button.tsx';
import { BackButton, Clock, PlayButton, Rate, StepButton } from '../features/timeline/transport.tsx';
import { usePanels } from '../state/panels.ts';
import { onCommandRun } from '../state/worker-client.ts';
import { StageView } from './stage-view.tsx';
import { QuorumBar } from './top-bar/quorum-bar.tsx';
import { LensTabs } from './top-bar/top-bar.tsx';

/** The page is laid out for this many pixels, and shown as large as the screen allows: twice at 1920x1080, where nothing is below 24 px then. */
const LAID_OUT = { width: 960, height: 540 } as const;

function zoomNow(): number {
  return Math.max(1, Math.min(innerWidth / LAID_OUT.width, innerHeight / LAID_OUT.height));
}

export function Projector() {
  const zoom = useZoom();
  return (
    <div
      className="grid grid-rows-[44px_minmax(0,1fr)_60px] overflow-hidden bg-stage"
      style={{ zoom, width: `${100 / zoom}vw`, height: `${100 / zoom}dvh` }}
    >
      <header className="flex items-center gap-4 border-b border-line bg-chrome px-5">
        <h1 className="sr-only">Swarmscope</h1>
        <LensTabs className="-ml-3 flex h-full" grow />
        <div className="ml-auto flex items-center gap-3">
          <QuorumBar />
          <IconButton
            icon={Minimize2}
            name={t`Back to the desk`}
            shortcut="v"
            onClick={() => usePanels.getState().set({ projector: false })}
          />
        </div>
      </header>
      <main className="flex min-h-0 min-w-0">
        <StageView />
      </main>
      <section aria-label={t`Time`} className="flex min-w-0 items-center gap-2 border-t border-line bg-chrome px-4">
        <BackButton className="size-10" />
        <PlayButton className="h-10 w-12" />
        <StepButton className="size-10" />
        <Clock className="ml-3" />
        <Rate className="ml-2 h-9 text-lens" />
        <LastCommand />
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

/** What was typed last, by hand or by a button. */
function LastCommand() {
  const [last, setLast] = useState<{ host: string; command: string } | null>(null);
  useEffect(() => onCommandRun((host, command) => setLast({ host, command })), []);
  if (!last) return null;
  return (
    <p className="ml-auto min-w-0 truncate pl-4 font-mono text-body">
      <span className="sr-only">{t`Last command:`} </span>
      <span className="text-t2">{last.host} $</span> <b>{last.command}</b>
    </p>
  );
}
