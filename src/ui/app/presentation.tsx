/** Presentation mode: the caption, the view, the scrubber and the last command, scaled up for the back of a classroom. */

import { t } from '@lingui/core/macro';
import { Minimize2 } from 'lucide-react';
import { useEffect } from 'react';
import { onClicker } from '../actions/clicker.ts';
import { playNextCaption, setStepByStep, stepStoryBack } from '../actions/step-by-step.ts';
import { Button } from '../components/button.tsx';
import { Scrubber } from '../features/timeline/scrubber.tsx';
import { StepButtons } from '../features/timeline/transport.tsx';
import { useCapability } from '../state/capabilities.ts';
import { useGuide } from '../state/guide.ts';
import { changeSettings } from '../state/settings.ts';
import { useStories } from '../state/stories.ts';
import { CommandAndResult, LastCommand } from './last-command.tsx';
import { ViewTabs } from './top-bar/view-tabs.tsx';
import { useZoom } from './use-zoom.ts';
import { ViewArea } from './view-area.tsx';

/** The page is laid out at this size and zoomed to fill the window. At 1920x1080 that doubles it, so no text is below 24 px. */
const LAYOUT = { width: 960, height: 540 } as const;

export function Presentation() {
  const zoom = useZoom(LAYOUT);
  const isPresenting = useGuide((state) => state.presenting);
  useStoriesByClicker();
  return (
    <div
      className="flex flex-col overflow-hidden bg-stage"
      style={{ zoom, width: `${100 / zoom}vw`, height: `${100 / zoom}dvh` }}
    >
      <header className="flex h-10 flex-none items-center gap-2 border-b border-line bg-chrome px-2">
        <h1 className="sr-only">Swarmscope</h1>
        <ViewTabs />
        {isPresenting ? <span className="flex-1" /> : <LastCommand />}
        <Button
          variant="quiet"
          icon={Minimize2}
          aria-label={t`Exit presentation mode`}
          shortcut="v"
          onClick={() => changeSettings({ presentationMode: false })}
        />
      </header>
      <main className="flex min-h-0 min-w-0 flex-1">
        <ViewArea />
      </main>
      {isPresenting && <CommandAndResult />}
      <section aria-label={t`Time`} className="flex-none border-t border-line bg-chrome">
        <Scrubber>
          <StepButtons />
        </Scrubber>
      </section>
    </div>
  );
}

/** In front of a class, a story waits for the speaker. A real swarm cannot wait. */
function useStoriesByClicker(): void {
  const canWait = useCapability('virtualTime');
  useEffect(() => {
    if (!canWait) return;
    const before = useStories.getState().stepByStep;
    setStepByStep(true);
    const stopListening = onClicker('presentation', (direction) => {
      if (direction === 'next') playNextCaption();
      else stepStoryBack();
      return true;
    });
    return () => {
      stopListening();
      setStepByStep(before);
    };
  }, [canWait]);
}
