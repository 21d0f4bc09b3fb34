/** The layout for a wide window. The picture gets all the room that the panels which are open leave. */

import { t } from '@lingui/core/macro';
import { type CSSProperties, Suspense, useEffect, useLayoutEffect } from 'react';
import { Splitter } from '../components/splitter.tsx';
import { useEditorOf } from '../features/terminal/editor/open-editors.ts';
import { useTerminalHost } from '../features/terminal/terminal-host.ts';
import { TerminalPanel } from '../features/terminal/terminal-panel.tsx';
import { watchTerminalUse } from '../features/terminal/terminal-use.ts';
import { TimeBar } from '../features/timeline/scrubber.tsx';
import { useCluster } from '../state/cluster-store.ts';
import { useComparison } from '../state/comparison.ts';
import { BROWSER_BESIDE, useDock } from '../state/dock.ts';
import { useGuide } from '../state/guide.ts';
import { useMedia, useWindowHeight } from '../state/hooks.ts';
import { useSidePanel } from '../state/side-panel.ts';
import { BrowserColumn, ComparePanel, LessonPanel, SidePanel } from './lazy-parts.ts';
import { SHORT_WINDOW, terminalHeight } from './terminal-height.ts';
import { TopBar } from './top-bar/top-bar.tsx';
import { ViewOrComparison } from './view-area.tsx';

/** Views are designed for this height. Under a tall terminal the picture scrolls instead of shrinking further. */
const viewHeightLimit = { '--least-picture': '330px' } as CSSProperties;
/** A lesson points at the picture and at the output together, so its picture shrinks further. */
const lessonViewHeightLimit = { '--least-picture': '200px' } as CSSProperties;

export function Desktop() {
  const isBrowserBeside = useMedia(BROWSER_BESIDE);
  const isInLesson = useGuide((state) => state.lesson !== null);
  return (
    <div className="flex h-dvh flex-col overflow-hidden">
      <TopBar />
      <div className="flex min-h-0 flex-1">
        <GuideColumn />
        <div className="flex min-w-0 flex-1 flex-col">
          <main className="flex min-h-0 flex-1" style={isInLesson ? lessonViewHeightLimit : viewHeightLimit}>
            <ViewOrComparison />
          </main>
          <Dock isBrowserBeside={isBrowserBeside} />
        </div>
        <InspectorColumn />
        {isBrowserBeside && <BrowserBeside />}
      </div>
    </div>
  );
}

/** The full-height column of a lesson or a comparison. */
function GuideColumn() {
  const hasLesson = useGuide((state) => state.lesson !== null || state.editingLesson);
  const isComparing = useComparison((state) => state.active !== null);
  if (!hasLesson && !isComparing) return null;
  return (
    <aside
      aria-label={t`Guide`}
      className="flex w-[clamp(300px,27vw,440px)] flex-none flex-col border-r border-line bg-chrome"
    >
      <Suspense fallback={null}>{isComparing && <ComparePanel />}</Suspense>
      <Suspense fallback={null}>{hasLesson && <LessonPanel />}</Suspense>
    </aside>
  );
}

function InspectorColumn() {
  const isInspecting = useCluster((state) => state.isInspecting);
  const eventsOpen = useSidePanel((state) => state.eventsOpen);
  const hasLesson = useGuide((state) => state.lesson !== null);
  // Between a lesson and the inspector, the picture keeps at least 640 px on a laptop.
  const defaultWidth = innerWidth >= 1800 ? 440 : hasLesson && innerWidth < 1400 ? 300 : 360;
  const width = useSidePanel((state) => state.inspectorWidth) ?? defaultWidth;
  if (!isInspecting && !eventsOpen) return null;
  return (
    <aside
      aria-label={t`Inspector`}
      style={{ width }}
      className="relative flex max-w-[42vw] flex-none flex-col border-l border-line bg-chrome"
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
        <SidePanel />
      </Suspense>
    </aside>
  );
}

/** The Browser and the inspector take turns beside the picture: the one that was asked for last wins. */
function BrowserBeside() {
  const browserOpen = useDock((state) => state.browserOpen);
  const hasLesson = useGuide((state) => state.lesson !== null);
  const eventsOpen = useSidePanel((state) => state.eventsOpen);
  const hasInspector = useCluster((state) => state.isInspecting) || eventsOpen;
  useLayoutEffect(() => {
    if (hasInspector) useDock.getState().set({ browserOpen: false });
  }, [hasInspector]);
  useLayoutEffect(() => {
    if (!browserOpen || !useDock.getState().browserOpen) return;
    useSidePanel.setState({ eventsOpen: false });
    if (useCluster.getState().isInspecting) useCluster.getState().select(null);
  }, [browserOpen]);
  if (!browserOpen) return null;
  return (
    <aside
      aria-label={t`Browser window`}
      className={`flex flex-none flex-col border-l border-line bg-chrome ${hasLesson ? 'w-[max(320px,22vw)]' : 'w-[30vw]'}`}
    >
      <Suspense fallback={null}>
        <BrowserColumn />
      </Suspense>
    </aside>
  );
}

/** The time bar and the terminal. */
function Dock({ isBrowserBeside }: { isBrowserBeside: boolean }) {
  const windowHeight = useWindowHeight();
  const set = useDock((state) => state.set);
  const hasEditor = useEditorOf(useTerminalHost()) !== null;
  const browserOpen = useDock((state) => state.browserOpen) && !isBrowserBeside;
  const inUse = useDock((state) => state.terminalInUse);
  const timelineOpen = useDock((state) => state.timelineOpen);
  const chosen = useDock((state) => state.terminalHeight);
  // A short window has room for the timeline or the terminal, not both: the one that was asked for last wins.
  const isShort = windowHeight < SHORT_WINDOW;
  const folded = useDock((state) => state.terminalFolded) || (isShort && timelineOpen);
  useEffect(watchTerminalUse, []);
  useEffect(() => {
    if (!isShort) return;
    return useDock.subscribe((state, before) => {
      const opensBrowser = state.browserOpen && !before.browserOpen && !isBrowserBeside;
      const isWanted = (state.terminalInUse && !before.terminalInUse) || opensBrowser;
      if (isWanted && state.timelineOpen) state.set({ timelineOpen: false });
      else if (state.timelineOpen && !before.timelineOpen) state.set({ terminalInUse: false });
    });
  }, [isShort, isBrowserBeside]);
  const content = folded ? 'folded' : browserOpen ? 'browser' : hasEditor ? 'editor' : inUse ? 'in use' : 'at rest';
  const height = terminalHeight(content, windowHeight, chosen);
  const onFold = (terminalFolded: boolean) =>
    set({ terminalFolded, terminalInUse: false, ...(isShort && { timelineOpen: false }) });
  return (
    <div data-dock="" className="flex-none">
      <TimeBar />
      <div style={{ height }}>
        <TerminalPanel folded={folded} onFold={onFold} isBrowserBeside={isBrowserBeside}>
          {!folded && (
            <Splitter
              name={t`Height of the terminal`}
              orientation="horizontal"
              value={height}
              min={80}
              max={Math.round(windowHeight * 0.65)}
              onChange={(value) => set({ terminalHeight: value, terminalInUse: false })}
              className="top-0"
            />
          )}
        </TerminalPanel>
      </div>
    </div>
  );
}
