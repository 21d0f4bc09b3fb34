/** Shows the current view (Overview, Application, Raft, Network or Scheduler) below the caption that narrates it. */

import { t } from '@lingui/core/macro';
import { type ComponentType, type ReactNode, Suspense, useEffect, useRef } from 'react';
import { retrying } from '../../lib/retry.ts';
import { ErrorBoundary } from '../components/error-boundary.tsx';
import { lazyAfter, lazyWithRetry } from '../components/lazy.tsx';
import { Caption } from '../features/caption/caption.tsx';
import { useIsProblemListOpen } from '../features/problems/list-state.ts';
import { ProblemCount } from '../features/problems/problem-count.tsx';
import { UndoButton } from '../features/timeline/undo-buttons.tsx';
import { useCapability } from '../state/capabilities.ts';
import type { ViewId } from '../state/cluster-store.ts';
import { useCluster } from '../state/cluster-store.ts';
import { useComparison } from '../state/comparison.ts';
import { firstPaint, markViewMounted } from '../state/first-paint.ts';
import { useGoalFlags } from '../state/goal-flags.ts';
import { useGuide } from '../state/guide.ts';
import { useIsProjected, useLayers } from '../state/layers.ts';
import { showControlsOnDemand } from '../state/on-demand-controls.ts';
import { hasOwnWorker, send } from '../state/worker-client.ts';
import { Overview } from '../views/overview/overview-view.tsx';
import { ScrollCue } from '../views/shared/scroll-cue.tsx';
import CutStrip, { useHasUndrawnCuts } from '../views/shared/tools/cut-strip.tsx';
import ToolsMenu from '../views/shared/tools/tools-menu.tsx';
import { ChecklistRow } from './checklist-parts.tsx';
import { LazyPanel } from './lazy-panel.tsx';
import { ApplicationView, NetworkView, ProblemList, RaftView, SceneBand, SchedulerView, Slide } from './lazy-parts.ts';
import { prefetchTime } from './prefetch-time.ts';
import { Unavailable } from './unavailable.tsx';
import '../look/projector.css';

const WatchedCaption = lazyWithRetry(() => import('../features/caption/watched-caption.tsx'));
const SideBySide = lazyWithRetry(() => import('../features/comparison/side-by-side.tsx'));
const ViewOverlays = lazyAfter(firstPaint, () => import('../views/shared/tools/view-overlays.tsx'));
const ServiceChips = lazyWithRetry(() => import('../views/overview/sidebar/service-chips.tsx'));
const GoalFlags = lazyWithRetry(() => import('../views/shared/goals/goal-flags.tsx'));

export function ViewOrComparison() {
  const isComparing = useComparison((state) => state.active !== null);
  if (!isComparing) return <ViewArea hasTools />;
  return (
    <Suspense fallback={null}>
      <SideBySide>
        <ViewArea hasTools />
      </SideBySide>
    </Suspense>
  );
}

interface ViewAreaProps {
  /** The view fills a wall display, which has no controls. */
  isWall?: boolean;
  /** The layout has a top bar, and the Overview has its Tools menu. */
  hasTools?: boolean;
  /** On a projector, the controls that take the place of the services. */
  toolbar?: ReactNode;
}

export function ViewArea(props: ViewAreaProps) {
  // During a talk, a slide can take the place of the caption and the view.
  const hasSlide = useGuide(({ stage }) => stage === 'slide');
  const isProjected = useIsProjected();
  useEffect(markViewMounted, []);
  useEffect(() => (isProjected ? showControlsOnDemand() : undefined), [isProjected]);
  return hasSlide ? (
    <Suspense fallback={null}>
      <Slide />
    </Suspense>
  ) : (
    <CaptionAndView {...props} />
  );
}

function CaptionAndView({ isWall = false, hasTools = false, toolbar }: ViewAreaProps) {
  const isProjected = useIsProjected();
  const hasScene = useGuide(({ stage }) => stage === 'scene');
  const hasVirtualTime = useCapability('virtualTime');
  const isStale = useCluster((state) => Boolean(state.snapshot?.stale));
  const hasFlags = useGoalFlags((state) => state.flags.length > 0);
  const view = useCluster((state) => state.view);
  // A talk's scene describes the cut links itself, and needs the space.
  const hasCuts = useHasUndrawnCuts() && !hasScene;
  const isListOpen = useIsProblemListOpen();
  const content = useRef<HTMLDivElement>(null);
  const transitionCanvas = useRef<HTMLCanvasElement>(null);
  useEffect(() => {
    let dispose = (): void => {};
    let isUnmounted = false;
    const fetched = prefetchTime
      .then(() => retrying(() => import('./view-transition.ts')))
      .then(({ ViewTransition }) => {
        if (isUnmounted || !transitionCanvas.current || !content.current) return;
        const transition = new ViewTransition(transitionCanvas.current, content.current);
        dispose = () => transition.dispose();
      });
    // The transition is optional: without it, views switch at once.
    fetched.catch((error) => console.debug('The view transition could not be loaded:', error));
    return () => {
      isUnmounted = true;
      dispose();
    };
  }, []);
  // Tells the worker which messages this view draws, because it slows time only for those.
  // A lesson keeps its pace whatever it hides.
  const lacksArcs = useLayers(({ shown, modes }) => modes.managers !== 'on' && !shown.includes('managers'));
  const shownMessages = view === 'cluster' && lacksArcs ? 'none' : messagesDrawnIn(view);
  const hasServices = useLayers(({ shown }) => shown.includes('services')) && view === 'cluster';
  useEffect(() => send({ type: 'time', shownMessages }), [shownMessages]);
  // Without the top bar's More menu, the problem count is the only way to open the problem list.
  const count = (isWanted: boolean): ReactNode => (
    <>
      {isProjected && hasOwnWorker() && <UndoButton />}
      <ProblemCount hasControls={!isWall} isWanted={isWanted || !hasTools} />
    </>
  );
  return (
    <div
      data-view-area
      data-projected={isProjected || undefined}
      className="relative flex min-h-0 min-w-0 flex-1 flex-col bg-stage"
    >
      <ErrorBoundary>
        {hasScene ? (
          <Suspense fallback={null}>
            <SceneBand caption={<Caption count={count} />} />
          </Suspense>
        ) : hasVirtualTime ? (
          <Caption count={count} />
        ) : (
          <Suspense fallback={<div className="h-[72px] flex-none" />}>
            <WatchedCaption hasControls={!isWall} count={count} />
          </Suspense>
        )}
      </ErrorBoundary>
      {!isWall && <ChecklistRow />}
      {isProjected && (toolbar || hasServices) && (
        <div className="relative mb-1 h-8 flex-none">
          <Suspense fallback={null}>{hasServices && <ServiceChips />}</Suspense>
          {toolbar}
        </div>
      )}
      <div className="relative flex min-h-0 flex-1 flex-col">
        {isListOpen && (
          <LazyPanel>
            <ProblemList />
          </LazyPanel>
        )}
        <div className="min-h-0 min-w-0 flex-1 overflow-x-hidden overflow-y-auto [scrollbar-width:none] phone:scroll-pb-(--covered)">
          <div
            id="stage"
            role="tabpanel"
            aria-label={t`The swarm`}
            className="relative isolate h-full min-h-(--least-picture)"
          >
            <div
              ref={content}
              translate="no"
              data-stale={isStale || undefined}
              className="h-full data-stale:*:opacity-70 data-stale:grayscale"
            >
              <LazyPanel loading={<div aria-busy="true" />} resetKey={view}>
                <CurrentView />
              </LazyPanel>
            </div>
            <Suspense fallback={null}>{hasFlags && view === 'cluster' && <GoalFlags />}</Suspense>
            <ViewOverlays />
            <canvas ref={transitionCanvas} className="pointer-events-none absolute inset-0 h-full w-full" width={0} />
          </div>
          {/* A phone's panels cover whole nodes, so the stage can be scrolled out from under them. */}
          <div className="h-(--covered) desktop:hidden" />
          <ScrollCue />
        </div>
        {hasCuts && <CutStrip />}
        {hasTools && <ToolsMenu />}
      </div>
    </div>
  );
}

function messagesDrawnIn(view: ViewId): 'sessions' | 'raft' | 'decisions' | 'none' {
  if (view === 'cluster') return 'sessions';
  if (view === 'raft') return 'raft';
  return view === 'orchestration' ? 'decisions' : 'none';
}

const VIEWS: Record<ViewId, ComponentType> = {
  cluster: Overview,
  application: ApplicationView,
  raft: RaftView,
  network: NetworkView,
  orchestration: SchedulerView,
};

function CurrentView() {
  const view = useCluster((state) => state.view);
  const hasInternals = useCapability('internals');
  const hasTraffic = useCapability('traffic');
  // In an incident exercise, only the Overview is shown, and only if a manager reports something.
  const isWithheld = useCluster(
    ({ withheld, snapshot }) => withheld !== null && (view !== 'cluster' || !snapshot?.nodes.length),
  );
  if (isWithheld) return <Unavailable why="withheld" />;
  if ((view === 'raft' && !hasInternals) || (view === 'network' && !hasTraffic)) return <Unavailable why={view} />;
  const View = VIEWS[view];
  return <View />;
}
