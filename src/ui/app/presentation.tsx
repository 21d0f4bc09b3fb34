/**
 * Presentation mode, for a teacher's own lecture and for talks alike: the caption, the services, the view, the terminal
 * and a thin time bar, scaled up for the back of a classroom. Its controls appear on demand (`look/projector.css`).
 */

import { t } from '@lingui/core/macro';
import { Minimize2 } from 'lucide-react';
import { type JSX, useEffect } from 'react';
import { onClicker } from '../actions/clicker.ts';
import { playNextCaption, stepStoryBack } from '../actions/step-by-step.ts';
import { IconButton } from '../components/button.tsx';
import { ErrorBoundary } from '../components/error-boundary.tsx';
import { card } from '../components/surfaces.ts';
import { ProjectedTerminal } from '../features/terminal/projected-terminal.tsx';
import { ThinTimeBar } from '../features/timeline/thin-time-bar.tsx';
import { useHasSheet, useIsPresenting } from '../state/activity/activity.ts';
import { useCapability } from '../state/capabilities.ts';
import { useCluster } from '../state/cluster-store.ts';
import { useComparison } from '../state/comparison.ts';
import { lowerOnViewClick } from '../state/dock.ts';
import { useGuide } from '../state/guide.ts';
import { useZoom } from '../state/hooks.ts';
import { useLayers } from '../state/layers.ts';
import { changeSettings } from '../state/settings.ts';
import { useStories } from '../state/stories.ts';
import LayerSwitches from '../views/shared/tools/layer-switches.tsx';
import { FloatingPanel, useHasFloatingPanel } from './floating-panel.tsx';
import { LazyPanel } from './lazy-panel.tsx';
import { ComparePanel, PresenterBar, SheetPanel, WorkspaceColumn } from './lazy-parts.ts';
import { MoreMenu } from './top-bar/more-menu.tsx';
import { ViewTabs } from './top-bar/view-tabs.tsx';
import { ViewArea, ViewOrComparison } from './view-area.tsx';

/**
 * The page is laid out at least at this size, and zoomed to fill the window. At 1920x1080, no text is then below 24 px.
 * A lab sheet adds a column of 380 px, and a comparison that and a second cluster.
 */
const LAYOUTS = {
  plain: { width: 716, height: 540 },
  sheet: { width: 1120, height: 540 },
  comparison: { width: 1440, height: 720 },
} as const;

export function Presentation(): JSX.Element {
  const hasSlide = useGuide(({ stage }) => stage === 'slide');
  const hasSheet = useHasSheet();
  const isComparing = useComparison((state) => state.active !== null);
  const zoom = useZoom(LAYOUTS[isComparing ? 'comparison' : hasSheet ? 'sheet' : 'plain']);
  const hasPanel = useHasFloatingPanel() && !hasSlide;
  useOverlayZoom(zoom);
  useStoriesByClicker();
  return (
    <div data-projector-screen className="flex h-dvh flex-col overflow-hidden bg-stage">
      <h1 className="sr-only">Swarmscope</h1>
      {isComparing && (
        <div style={{ zoom }} className="relative my-1 h-8 flex-none">
          <Toolbar />
        </div>
      )}
      <div className="flex min-h-0 flex-1">
        {(hasSheet || isComparing) && (
          <aside
            aria-label={t`Guide`}
            style={{ zoom }}
            className={`${card} my-1 ml-2 flex max-w-[40%] flex-none flex-col overflow-hidden ${isComparing ? 'w-75' : 'w-93'}`}
          >
            <LazyPanel>{isComparing ? <ComparePanel /> : <SheetPanel />}</LazyPanel>
          </aside>
        )}
        <div className="relative flex min-w-0 flex-1 flex-col">
          {/* An export draws this area. The terminal is not zoomed, because xterm would misplace the pointer. */}
          <div data-view-area className="flex min-h-0 flex-1 flex-col bg-stage">
            <main className="flex min-h-0 min-w-0 flex-1 pt-1" style={{ zoom }} onPointerUpCapture={lowerOnViewClick}>
              <ErrorBoundary resetKey={hasSlide}>
                {isComparing ? <ViewOrComparison /> : <ViewArea toolbar={<Toolbar />} />}
              </ErrorBoundary>
            </main>
            <ErrorBoundary>
              <ProjectedTerminal editor={<WorkspaceColumn isTab />} />
            </ErrorBoundary>
            <footer
              data-projected={!isComparing || undefined}
              style={{ zoom }}
              className="flex h-7.5 flex-none justify-end"
            >
              <ErrorBoundary>
                {hasSlide ? (
                  <div data-on-demand className="flex items-center pr-2">
                    <EndControls />
                  </div>
                ) : (
                  <ThinTimeBar>
                    <EndControls />
                  </ThinTimeBar>
                )}
              </ErrorBoundary>
            </footer>
          </div>
          {hasPanel && (
            <div
              style={{ zoom }}
              className="pointer-events-none absolute inset-x-0 top-0 bottom-7.5 *:pointer-events-auto"
            >
              <FloatingPanel />
            </div>
          )}
        </div>
      </div>
    </div>
  );
}

function Toolbar(): JSX.Element {
  const isOverview = useCluster(({ view }) => view === 'cluster');
  const hasLayers = useLayers(({ canSwitch }) => canSwitch) && isOverview;
  return (
    <header data-toolbar className="@container absolute inset-y-0 right-3 left-5 flex items-center gap-1">
      <div data-control="views" className="mr-auto text-small [&_[role=tab]]:h-6 [&_[role=tab]]:px-2">
        <ViewTabs />
      </div>
      <div data-on-demand className="flex min-w-0 items-center gap-1">
        {hasLayers && <LayerSwitches />}
        <MoreMenu hasTeach />
      </div>
    </header>
  );
}

/** The controls at the end of the last row: a talk's, and the way out. */
function EndControls(): JSX.Element {
  const hasVirtualTime = useCapability('virtualTime');
  const hasTalk = useIsPresenting() && hasVirtualTime;
  return (
    <>
      {hasTalk && (
        // These are for the speaker alone, and stay small.
        <div className="[zoom:calc(1/var(--overlay-zoom,1))]">
          <LazyPanel>
            <PresenterBar />
          </LazyPanel>
        </div>
      )}
      <IconButton
        icon={Minimize2}
        size="small"
        aria-label={t`Exit presentation mode`}
        shortcut="v"
        onClick={() => changeSettings({ presentationMode: false })}
      />
    </>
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

/** With Step by step, the clicker goes through the captions. A talk takes its clicks first. */
function useStoriesByClicker(): void {
  useEffect(
    () =>
      onClicker('presentation', (direction) => {
        if (!useStories.getState().stepByStep || useGuide.getState().stage !== null) return false;
        if (direction === 'next') playNextCaption();
        else stepStoryBack();
        return true;
      }),
    [],
  );
}
