/** The layout for a narrow window: the same tabs and buttons, the view, and one panel at a time over its bottom. */

import { t } from '@lingui/core/macro';
import { type CSSProperties, useEffect } from 'react';
import { ErrorBoundary } from '../components/error-boundary.tsx';
import { lazyWithRetry } from '../components/lazy.tsx';
import { SheetBar } from '../features/sheet/sheet-bar.tsx';
import { TerminalPanel } from '../features/terminal/terminal-panel.tsx';
import { TimeBar } from '../features/timeline/scrubber.tsx';
import { useHasLesson, useHasSheet } from '../state/activity/activity.ts';
import { useCluster } from '../state/cluster-store.ts';
import { useComparison } from '../state/comparison.ts';
import { type DockState, foldPhoneTerminal, setPanelExpanded, useDock } from '../state/dock.ts';
import { useFailureTest } from '../state/failure-test.ts';
import { useGuide, useHasLessonColumn } from '../state/guide.ts';
import { useHiddenParts } from '../state/hidden-parts.ts';
import { useSidePanel } from '../state/side-panel.ts';
import { useStories } from '../state/stories.ts';
import { useElementSize } from '../views/shared/element-size.ts';
import { objectElements } from '../views/shared/objects/object-boxes.ts';
import { phoneDockHeight } from './dock-height.ts';
import { LazyPanel } from './lazy-panel.tsx';
import { ComparePanel, LessonPanel, SheetPanel, SidePanel, WorkspaceColumn } from './lazy-parts.ts';
import { ColumnLoading } from './loading.tsx';
import { PhoneTopBar } from './top-bar/top-bar.tsx';
import { ViewOrComparison } from './view-area.tsx';

const LessonBar = lazyWithRetry(() => import('../features/lessons/lesson-bar.tsx'));

export function Phone() {
  useEffect(
    () =>
      useCluster.subscribe((state, before) => {
        if (state.isInspecting && (state.selection !== before.selection || !before.isInspecting))
          foldPhoneTerminal(true);
      }),
    [],
  );
  const tab = useDock((state) => state.tab);
  // The dock's `sheet` is the bottom panel that the user has asked for, and `sheetUp` says that it is expanded.
  const terminalOpen = useDock((state) => !state.isYielding && (state.sheet === 'terminal' || tab !== 'terminal'));
  const isClusterHidden = useHiddenParts(({ hidden }) => hidden.includes('cluster'));
  const wantedPanel = useShownPanel(terminalOpen);
  const shown = isClusterHidden ? 'lesson' : wantedPanel;
  const openTerminalHeight = tab === 'browser' ? 'h-[50dvh] scrolling:h-80' : 'h-[40dvh] scrolling:h-60';
  const maxHeight = useDock(phoneDockHeight);
  const hasLesson = useHasLesson();
  const isReading = hasLesson && shown === 'lesson';
  const isExpanded = useDock((state) => state.sheetUp);
  const guideSize = useGuideSize(isExpanded);
  // An open lesson text takes the space of the caption, and of the terminal unless the step needs that.
  const needsTerminal = useDock((state) => !state.isFolded) || !isReading;
  const needsCaption = useStories((state) => state.stepByStep || state.stepByDecision) || !(hasLesson && isExpanded);
  const [reservedArea, { height: reservedHeight }] = useElementSize<HTMLDivElement>('border');
  const [panels, { height }] = useElementSize<HTMLDivElement>('border');
  // The panels grow upwards from their reserved area, and cover this many pixels of the view.
  const covered = Math.max(0, height - reservedHeight);
  useSelectionInSight(shown === 'inspector' ? covered : 0);
  return (
    <div
      data-reading={needsCaption ? undefined : ''}
      style={{ '--covered': `${covered}px` } as CSSProperties}
      className="group/page flex h-dvh flex-col overflow-hidden scrolling:relative scrolling:h-auto scrolling:flex-none"
    >
      <ErrorBoundary>
        <PhoneTopBar />
      </ErrorBoundary>
      <main
        data-control="cluster"
        className={`flex min-h-0 flex-1 flex-col scrolling:h-100 scrolling:flex-none ${isClusterHidden ? 'scrolling:absolute scrolling:w-full' : ''}`}
      >
        <ErrorBoundary>
          <ViewOrComparison />
        </ErrorBoundary>
      </main>
      <div ref={reservedArea} className={`relative flex-none scrolling:h-auto ${RESERVED_HEIGHT[guideSize]}`}>
        <div
          ref={panels}
          className="absolute inset-x-0 bottom-0 z-20 flex min-h-full flex-col justify-end scrolling:static"
        >
          <BottomPanel
            shown={shown}
            isReading={isReading}
            isClusterHidden={isClusterHidden}
            isAboveTerminal={needsTerminal}
          />
          {/* An open question needs the time bar's space for its answers. */}
          <div data-control="cluster" className="flex-none bg-stage">
            <div className="group-has-data-asking/page:hidden">
              <ErrorBoundary>
                <TimeBar phone />
              </ErrorBoundary>
            </div>
            <div
              hidden={!needsTerminal}
              className={`overflow-hidden rounded-t-area ${terminalOpen ? openTerminalHeight : 'h-12'}`}
              style={{ maxHeight }}
            >
              <ErrorBoundary>
                <TerminalPanel folded={!terminalOpen} onFold={foldPhoneTerminal} editor={<WorkspaceColumn isTab />} />
              </ErrorBoundary>
            </div>
          </div>
        </div>
      </div>
    </div>
  );
}

/** The height below the view: for the time bar, the terminal's bar, and any lesson or comparison. */
const RESERVED_HEIGHT = {
  none: 'h-24',
  bar: 'h-[141px]',
  text: 'h-[calc(44dvh+3rem)]',
  comparison: 'h-[calc(28dvh+6rem)]',
} as const;

/** Returns how much of a lesson or comparison is shown. A phone has a Collapse button instead of a divider. */
function useGuideSize(isExpanded: boolean): keyof typeof RESERVED_HEIGHT {
  const hasLesson = useHasLessonColumn();
  const isComparing = useComparison((state) => state.active !== null);
  if (hasLesson) return isExpanded ? 'text' : 'bar';
  return isComparing ? 'comparison' : 'none';
}

/** Scrolls the selected object out from under the inspector. The stage's scroll padding says how far that is. */
function useSelectionInSight(covered: number): void {
  const selection = useCluster((state) => state.selection);
  useEffect(() => {
    if (selection && covered > 0) objectElements().get(selection)?.element.scrollIntoView({ block: 'nearest' });
  }, [selection, covered]);
}

type PanelContent = Exclude<DockState['sheet'], 'terminal'>;

/** Returns the panel above the time bar. A lesson that is collapsed leaves only its bar. */
function useShownPanel(isCovered: boolean): PanelContent | undefined {
  const wanted = useDock((state) => state.sheet);
  const historyOpen = useSidePanel((state) => state.historyOpen);
  const isTesting = useFailureTest((state) => state.isOpen);
  const isExpanded = useDock((state) => state.sheetUp);
  const isEditing = useGuide((state) => state.editingLesson);
  const available = {
    inspector: useCluster((state) => state.isInspecting) || historyOpen || isTesting,
    lesson: (useHasLesson() && isExpanded) || isEditing,
    compare: useComparison((state) => state.active !== null),
  };
  if (isCovered || wanted === 'terminal') return undefined;
  return ([wanted, 'inspector', 'lesson', 'compare'] as const).find((one) => available[one]);
}

interface BottomPanelProps {
  shown: PanelContent | undefined;
  isReading: boolean;
  /** True if the lesson's step hides the cluster. */
  isClusterHidden: boolean;
  isAboveTerminal: boolean;
}

/** The panel above the time bar: the inspector, the lesson or the comparison. Its handle makes it taller. */
function BottomPanel({ shown, isReading, isClusterHidden, isAboveTerminal }: BottomPanelProps) {
  const isExpanded = useDock((state) => state.sheetUp);
  const hasLesson = useHasLessonColumn();
  const isEditing = useGuide((state) => state.editingLesson);
  const [GuidePanel, GuideBar] = useHasSheet() ? [SheetPanel, SheetBar] : [LessonPanel, LessonBar];
  const lessonBar = hasLesson && shown !== 'lesson' && (
    <LazyPanel>
      <GuideBar />
    </LazyPanel>
  );
  if (!shown)
    return (
      <aside aria-label={t`Guide`} className="bg-stage">
        {lessonBar}
      </aside>
    );
  // The terminal's bar takes its space from the text, or the view would lose its lowest ports.
  const maxTextHeight = isAboveTerminal ? 'max-h-[calc(44dvh-3rem)]' : 'max-h-[44dvh]';
  const panelHeight = isExpanded ? 'h-[48dvh] scrolling:h-100' : 'h-[28dvh] scrolling:h-60';
  const readingHeight = isClusterHidden
    ? 'fixed inset-0 top-11 z-10'
    : `grow ${maxTextHeight} has-data-asking:max-h-[76dvh]`;
  return (
    <aside
      aria-label={shown === 'inspector' ? t`Inspector` : t`Guide`}
      className={`flex flex-none flex-col rounded-t-area bg-card shadow-card ${isReading ? `${readingHeight} scrolling:static scrolling:max-h-none!` : panelHeight}`}
    >
      <button
        type="button"
        // A lesson has this button beside its title, which leaves the row to its text.
        hidden={isReading && !isEditing}
        aria-expanded={isExpanded}
        aria-label={isExpanded ? t`Collapse the panel` : t`Expand the panel`}
        onClick={() => setPanelExpanded(!isExpanded)}
        className="flex h-6 w-full flex-none items-center justify-center"
      >
        <span className="h-1 w-9 rounded-full bg-line2" />
      </button>
      {lessonBar}
      <div className={`relative flex min-h-0 flex-1 flex-col ${shown === 'inspector' ? 'overflow-y-auto' : ''}`}>
        <LazyPanel loading={<ColumnLoading />} resetKey={shown}>
          {shown === 'inspector' ? <SidePanel /> : shown === 'lesson' ? <GuidePanel /> : <ComparePanel />}
        </LazyPanel>
      </div>
    </aside>
  );
}
