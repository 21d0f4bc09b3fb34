/** The layout for a wide window. The picture gets all the room that the panels which are open leave. */

import { t } from '@lingui/core/macro';
import { type CSSProperties, Suspense } from 'react';
import { ErrorBoundary } from '../components/error-boundary.tsx';
import { Splitter } from '../components/splitter.tsx';
import { useHasLesson, useHasSheet } from '../state/activity/activity.ts';
import { SCROLLING } from '../state/breakpoints.ts';
import { useCluster } from '../state/cluster-store.ts';
import { useComparison } from '../state/comparison.ts';
import { shownLayout, useDock } from '../state/dock.ts';
import { useFailureTest } from '../state/failure-test.ts';
import { useHasLessonColumn } from '../state/guide.ts';
import { useHiddenParts } from '../state/hidden-parts.ts';
import { useMedia, useWindowHeight } from '../state/hooks.ts';
import { useSidePanel } from '../state/side-panel.ts';
import { ColumnLoading } from './column-loading.tsx';
import { Dock } from './dock.tsx';
import { hasCompactCaption, LEAST_PICTURE, SCROLLING_PAGE } from './dock-height.ts';
import { ComparePanel, LessonPanel, SheetPanel, SidePanel } from './lazy-parts.ts';
import { TopBar } from './top-bar/top-bar.tsx';
import { ViewOrComparison } from './view-area.tsx';

/** In less than its least height, the picture scrolls instead of shrinking further. */
const heights = { '--page': `${SCROLLING_PAGE}px`, '--least-picture': `${LEAST_PICTURE}px` } as CSSProperties;

export function Desktop() {
  const windowHeight = useWindowHeight();
  const pageHeight = useMedia(SCROLLING) ? SCROLLING_PAGE : windowHeight;
  const layout = useDock(shownLayout);
  return (
    <div
      className="flex h-dvh flex-col overflow-hidden scrolling:h-(--page) scrolling:flex-none scrolling:overflow-clip"
      style={heights}
    >
      <ErrorBoundary>
        <TopBar />
      </ErrorBoundary>
      <div className="relative flex min-h-0 flex-1">
        <GuideColumn />
        <div data-control="cluster" className="flex min-w-0 flex-1 flex-col">
          <main
            className="flex min-h-0 flex-1"
            data-layout={layout}
            data-low-caption={hasCompactCaption(layout, pageHeight) || undefined}
          >
            <ErrorBoundary>
              <ViewOrComparison />
            </ErrorBoundary>
          </main>
          <Dock pageHeight={pageHeight} />
        </div>
        <InspectorColumn />
      </div>
    </div>
  );
}

/** The full-height column of a lesson, a lab sheet or a comparison. */
function GuideColumn() {
  const hasLesson = useHasLessonColumn();
  const hasSheet = useHasSheet();
  const isComparing = useComparison((state) => state.active !== null);
  const isAlone = useHiddenParts(({ hidden }) => hidden.includes('cluster'));
  if (!hasLesson && !isComparing) return null;
  return (
    <aside
      aria-label={t`Guide`}
      className={`flex flex-none flex-col bg-card ${isAlone ? 'absolute inset-0 z-10 px-[max(0px,50%-320px)] pt-4 scrolling:pt-0 pb-[max(1rem,100dvh-640px)]' : `${hasSheet ? 'w-[clamp(300px,32vw,600px)]' : 'w-[clamp(300px,27vw,440px)]'} border-r border-line narrow:w-[clamp(240px,38vw,300px)]`}`}
    >
      <div className="flex min-h-0 flex-1 flex-col scrolling:sticky scrolling:top-0 scrolling:max-h-[max(240px,100dvh-36px)]">
        <Suspense fallback={null}>
          {isComparing && (
            <ErrorBoundary>
              <ComparePanel />
            </ErrorBoundary>
          )}
        </Suspense>
        <Suspense fallback={<ColumnLoading />}>
          {hasLesson && <ErrorBoundary>{hasSheet ? <SheetPanel /> : <LessonPanel />}</ErrorBoundary>}
        </Suspense>
      </div>
    </aside>
  );
}

function InspectorColumn() {
  const isInspecting = useCluster((state) => state.isInspecting);
  const selection = useCluster((state) => state.selection);
  const historyOpen = useSidePanel((state) => state.historyOpen);
  const isTesting = useFailureTest((state) => state.isOpen);
  const hasLesson = useHasLesson();
  // Between a lesson and the inspector, the picture keeps at least 640 px on a laptop.
  const defaultWidth = innerWidth >= 1800 ? 440 : hasLesson && innerWidth < 1400 ? 300 : 360;
  const width = useSidePanel((state) => state.inspectorWidth) ?? defaultWidth;
  if (!isInspecting && !historyOpen && !isTesting) return null;
  return (
    <aside
      aria-label={t`Inspector`}
      data-control="cluster"
      style={{ width }}
      // A narrow window has no room for a third column.
      className={`relative flex max-w-[42vw] flex-none flex-col border-l border-line bg-card ${hasLesson ? 'inset-y-0 right-0 narrow:absolute narrow:z-10 narrow:shadow-overlay' : ''}`}
    >
      <Splitter
        name={t`Width of the inspector`}
        orientation="vertical"
        value={width}
        min={300}
        max={720}
        onChange={(inspectorWidth) => useSidePanel.setState({ inspectorWidth })}
        className="left-0"
      />
      <Suspense fallback={null}>
        <ErrorBoundary resetKey={selection}>
          <SidePanel />
        </ErrorBoundary>
      </Suspense>
    </aside>
  );
}
