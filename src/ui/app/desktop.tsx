/** The layout for a wide window. The view keeps its size: the dock (time bar and terminal) and panels cover it. */

import { t } from '@lingui/core/macro';
import { type CSSProperties, useLayoutEffect, useRef } from 'react';
import { ErrorBoundary } from '../components/error-boundary.tsx';
import { card } from '../components/surfaces.ts';
import { useHasLesson, useHasSheet } from '../state/activity/activity.ts';
import { SCROLLING } from '../state/breakpoints.ts';
import { useComparison } from '../state/comparison.ts';
import { isDockRaised, lowerOnViewClick, useDock } from '../state/dock.ts';
import { useHasLessonColumn } from '../state/guide.ts';
import { useHiddenParts } from '../state/hidden-parts.ts';
import { useMedia, useWindowHeight } from '../state/hooks.ts';
import { useTerminalTextSize } from '../state/terminal-text-size.ts';
import { provideColumn, useWorkspace } from '../state/workspace.ts';
import { useCoveredText } from './covered-text.ts';
import { Dock } from './dock.tsx';
import { dockHeights, MIN_VIEW_HEIGHT, SCROLLING_PAGE_HEIGHT } from './dock-height.ts';
import { FloatingPanel, useHasFloatingPanel } from './floating-panel.tsx';
import { LazyPanel } from './lazy-panel.tsx';
import { ComparePanel, LessonPanel, SheetPanel, WorkspaceColumn } from './lazy-parts.ts';
import { ColumnLoading } from './loading.tsx';
import { TopBar } from './top-bar/top-bar.tsx';
import { ViewOrComparison } from './view-area.tsx';

/** Below its minimum height, the view scrolls instead of shrinking further. */
const heights = { '--page': `${SCROLLING_PAGE_HEIGHT}px`, '--least-picture': `${MIN_VIEW_HEIGHT}px` } as CSSProperties;

export function Desktop() {
  const windowHeight = useWindowHeight();
  const pageHeight = useMedia(SCROLLING) ? SCROLLING_PAGE_HEIGHT : windowHeight;
  const chosenHeight = useDock((state) => state.height);
  const outputRows = useDock((state) => (state.tab === 'terminal' ? state.outputRows : null));
  const stepRows = useDock((state) => state.step?.rows ?? null);
  const textSize = useTerminalTextSize((state) => state.docked);
  const dock = dockHeights({ pageHeight, chosenHeight, stepRows, outputRows, textSize });
  const covered = useDock(isDockRaised) ? dock.raised - dock.resting : 0;
  const hasLesson = useHasLesson();
  const hasPanel = useHasFloatingPanel();
  const area = useRef<HTMLDivElement>(null);
  useCoveredText(area, hasPanel || covered > 0);
  return (
    <div
      className="flex h-dvh flex-col overflow-hidden scrolling:h-(--page) scrolling:flex-none scrolling:overflow-clip"
      style={heights}
    >
      <ErrorBoundary>
        <TopBar />
      </ErrorBoundary>
      <div className="relative flex min-h-0 flex-1">
        <Column />
        <div data-control="cluster" className="flex min-w-0 flex-1 flex-col">
          <div
            ref={area}
            className="relative flex min-h-0 flex-1"
            style={{ '--covered': `${covered}px` } as CSSProperties}
          >
            <main
              className="flex min-h-0 min-w-0 flex-1"
              data-beside-lesson={hasLesson || undefined}
              onPointerUpCapture={lowerOnViewClick}
            >
              <ErrorBoundary>
                <ViewOrComparison />
              </ErrorBoundary>
            </main>
            {hasPanel && <FloatingPanel />}
          </div>
          <Dock {...dock} />
        </div>
      </div>
    </div>
  );
}

/** The full-height column of a lesson, a lab sheet or a comparison, and of the workspace, which stands below them. */
function Column() {
  const hasLesson = useHasLessonColumn();
  const hasSheet = useHasSheet();
  const isComparing = useComparison((state) => state.active !== null);
  const isClusterHidden = useHiddenParts(({ hidden }) => hidden.includes('cluster'));
  const hasWorkspace = useWorkspace((state) => state.isOpen) && !isClusterHidden;
  useLayoutEffect(provideColumn, []);
  const hasGuide = hasLesson || isComparing;
  if (!hasGuide && !hasWorkspace) return null;
  const guideWidth = hasSheet ? 'w-[clamp(300px,31vw,600px)]' : 'w-[clamp(300px,26vw,440px)]';
  const width = hasWorkspace ? 'w-[clamp(320px,32.2vw,720px)]' : `${guideWidth} narrow:w-[clamp(240px,38vw,300px)]`;
  const part = `flex min-h-0 flex-col ${isClusterHidden ? '' : `${card} overflow-clip`}`;
  return (
    <div
      className={`flex flex-none flex-col gap-2 ${isClusterHidden ? 'absolute inset-0 z-30 bg-card px-[max(0px,50%-320px)] pt-4 scrolling:pt-0 pb-[max(1rem,100dvh-640px)]' : `${width} mt-1 mb-3 ml-3 narrow:m-0 low:m-0`}`}
    >
      {hasGuide && (
        <aside aria-label={t`Guide`} className={`${part} flex-4`}>
          <div className="flex min-h-0 flex-1 flex-col scrolling:sticky scrolling:top-0 scrolling:max-h-[max(240px,100dvh-36px)]">
            {isComparing && (
              <LazyPanel>
                <ComparePanel />
              </LazyPanel>
            )}
            {hasLesson && (
              <LazyPanel loading={<ColumnLoading />}>{hasSheet ? <SheetPanel /> : <LessonPanel />}</LazyPanel>
            )}
          </div>
        </aside>
      )}
      {hasWorkspace && (
        <div className={`${part} flex-5`}>
          <LazyPanel loading={<ColumnLoading />}>
            <WorkspaceColumn />
          </LazyPanel>
        </div>
      )}
    </div>
  );
}
