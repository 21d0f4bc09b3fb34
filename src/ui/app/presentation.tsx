/** Presentation mode: the caption, the view, the scrubber and the terminal, scaled up for the back of a classroom. */

import { t } from '@lingui/core/macro';
import { Minimize2, SquareTerminal } from 'lucide-react';
import { useEffect } from 'react';
import { onClicker } from '../actions/clicker.ts';
import { playNextCaption, setStepByStep, stepStoryBack } from '../actions/step-by-step.ts';
import { Button } from '../components/button.tsx';
import { ErrorBoundary } from '../components/error-boundary.tsx';
import { card, floatingCard } from '../components/surfaces.ts';
import { ProjectedTerminal } from '../features/terminal/projected-terminal.tsx';
import { HistoryButton, Scrubber } from '../features/timeline/scrubber.tsx';
import { Track } from '../features/timeline/track.tsx';
import { useHasSheet, useIsPresenting } from '../state/activity/activity.ts';
import { useCapability } from '../state/capabilities.ts';
import { lowerOnViewClick } from '../state/dock.ts';
import { useDrawings } from '../state/drawings.ts';
import { useGuide } from '../state/guide.ts';
import { useHiddenParts } from '../state/hidden-parts.ts';
import { useZoom } from '../state/hooks.ts';
import { changeSettings } from '../state/settings.ts';
import { useSidePanel } from '../state/side-panel.ts';
import { useStories } from '../state/stories.ts';
import { requestTerminalFocus } from '../state/terminal-sessions.ts';
import { LazyPanel } from './lazy-panel.tsx';
import { SheetPanel, SidePanel } from './lazy-parts.ts';
import { ViewTabs } from './top-bar/view-tabs.tsx';
import { ViewArea } from './view-area.tsx';

/** The page is laid out at this size and zoomed to fill the window. At 1920x1080, no text is then below 24 px. */
const LAYOUT = { width: 960, height: 540 } as const;
/** A talk is narrower, so that it is large at 1024x768 too. Its controls are for the speaker, and stay small. */
const TALK_LAYOUT = { width: 716, height: 520 } as const;
/** A lab sheet adds a column of 380 px beside the view. */
const SHEET_LAYOUT = { width: 1120, height: 540 } as const;

export function Presentation() {
  // During a prepared talk, this is 'slide' or 'scene' (a live cluster). Otherwise it is null.
  const stage = useGuide((state) => state.stage);
  const hasSheet = useHasSheet();
  const scale = useZoom(stage ? TALK_LAYOUT : hasSheet ? SHEET_LAYOUT : LAYOUT);
  const zoom = stage ? 1 : scale;
  const isPresenting = useIsPresenting();
  const hidesViews = useHiddenParts(({ hidden }) => hidden.includes('views')) || stage === 'slide';
  const hidesTime = useHiddenParts(({ hidden }) => hidden.includes('history')) || stage === 'slide';
  const showsHistory = useSidePanel((state) => state.historyOpen) && !hidesTime;
  const drawsRequests = useDrawings(({ requests }) => requests !== undefined) && stage === 'scene';
  useOverlayZoom(scale);
  useStoriesByClicker(stage === null && !hasSheet);
  return (
    <div className="flex h-dvh flex-col overflow-hidden bg-stage">
      <header style={{ zoom }} className="flex h-10 flex-none items-center gap-2 px-3">
        <h1 className="sr-only">Swarmscope</h1>
        {!hidesViews && <ViewTabs />}
        {stage !== 'slide' && (
          <Button
            variant="quiet"
            icon={SquareTerminal}
            aria-label={t`Type a command (T)`}
            onClick={requestTerminalFocus}
          >
            {(hidesViews || !isPresenting) && t`Type a command (T)`}
          </Button>
        )}
        <Button
          variant="quiet"
          className="ml-auto"
          icon={Minimize2}
          aria-label={t`Exit presentation mode`}
          shortcut="v"
          onClick={() => changeSettings({ presentationMode: false })}
        />
      </header>
      <div className="relative flex min-h-0 flex-1">
        {hasSheet && (
          <aside
            aria-label={t`Guide`}
            style={{ zoom }}
            className={`${card} mb-1 ml-2 flex w-[372px] max-w-[40%] flex-none flex-col overflow-hidden`}
          >
            <LazyPanel>
              <SheetPanel />
            </LazyPanel>
          </aside>
        )}
        {/* An export draws this area. The terminal is not zoomed, because xterm would misplace the pointer. */}
        <div data-view-area className="flex min-h-0 min-w-0 flex-1 flex-col bg-stage">
          <main className="flex min-h-0 min-w-0 flex-1" style={{ zoom: scale }} onPointerUpCapture={lowerOnViewClick}>
            <ErrorBoundary resetKey={stage}>
              <ViewArea />
            </ErrorBoundary>
          </main>
          {hidesTime && drawsRequests && (
            <div inert className="flex flex-none px-3" style={{ zoom: scale }}>
              <Track isLinear className="mx-3 flex-1" />
            </div>
          )}
          {stage !== 'slide' && (
            <ErrorBoundary>
              <ProjectedTerminal />
            </ErrorBoundary>
          )}
        </div>
        {showsHistory && (
          <aside
            aria-label={t`Inspector`}
            style={{ zoom }}
            className={`${floatingCard} absolute top-16 right-3 z-20 flex max-h-[calc(100%-68px)] w-75 flex-col overflow-hidden [&_.contain-strict]:contain-content`}
          >
            <LazyPanel>
              <SidePanel canCompare={false} />
            </LazyPanel>
          </aside>
        )}
      </div>
      {!hidesTime && (
        <section aria-label={t`Time`} style={{ zoom }} className="flex-none">
          <ErrorBoundary>
            <Scrubber>
              <HistoryButton />
            </Scrubber>
          </ErrorBoundary>
        </section>
      )}
    </div>
  );
}

/** Dialogs, menus, popovers and tooltips are rendered outside the zoomed parts, and read their zoom from the root. */
function useOverlayZoom(zoom: number): void {
  useEffect(() => {
    const { style } = document.documentElement;
    style.setProperty('--overlay-zoom', String(zoom));
    return () => void style.removeProperty('--overlay-zoom');
  }, [zoom]);
}

/** Lets the clicker step through the captions. A real swarm cannot wait for it, and a talk has its own stops. */
function useStoriesByClicker(isWanted: boolean): void {
  const canWait = useCapability('virtualTime') && isWanted;
  useEffect(() => {
    if (!canWait) return;
    const before = useStories.getState().stepByStep;
    setStepByStep(true);
    const stopListening = onClicker('presentation', (direction) => {
      if (!useStories.getState().stepByStep) return false;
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
