/** The layout inside another page: the caption, the view, and the parts that the URL asks for. */

import { t } from '@lingui/core/macro';
import { ExternalLink } from 'lucide-react';
import { Suspense, useEffect } from 'react';
import type { EmbeddedPart } from '../actions/requested-view.ts';
import { ErrorBoundary } from '../components/error-boundary.tsx';
import { lazyWithRetry } from '../components/lazy.tsx';
import { card } from '../components/surfaces.ts';
import { ProjectedTerminal } from '../features/terminal/projected-terminal.tsx';
import { TerminalPanel } from '../features/terminal/terminal-panel.tsx';
import { HistoryButton, Scrubber } from '../features/timeline/scrubber.tsx';
import { StorySteps } from '../features/timeline/story-steps.tsx';
import { useIsPhone } from '../state/breakpoints.ts';
import { useCapability } from '../state/capabilities.ts';
import { useAfterFirstPaint } from '../state/first-paint.ts';
import { useGuide } from '../state/guide.ts';
import { isLessonFigure } from '../state/is-lesson-figure.ts';
import { frameExportIn } from '../state/scene-frame.ts';
import { useSidePanel } from '../state/side-panel.ts';
import { startEmbedControl } from './embed-control.ts';
import { FullScreenButton } from './full-screen-button.tsx';
import { LazyPanel } from './lazy-panel.tsx';
import { SidePanel, WorkspaceColumn } from './lazy-parts.ts';
import { ViewTabs } from './top-bar/view-tabs.tsx';
import { ViewArea } from './view-area.tsx';
import { Wall } from './wall.tsx';

const FigureControl = lazyWithRetry(() => import('../features/reading/figure-control.ts'));

/** The frame is only a picture, so its controls could not be used. */
const IS_INERT = globalThis.frameElement?.hasAttribute('inert') ?? false;

/** Exports leave out the terminal, whose listings would only squeeze the picture. */
const isExported = frameExportIn(location.search) !== null;

export function Embedded({ parts }: { parts: readonly EmbeddedPart[] }) {
  const hasPainted = useAfterFirstPaint();
  const isNarrow = useIsPhone();
  const has = (part: EmbeddedPart) => parts.includes(part);
  const hasVirtualTime = useCapability('virtualTime');
  const hasScene = useGuide(({ stage }) => stage === 'scene');
  const offersHistory = has('time') && !has('inspector') && !isNarrow && !isLessonFigure;
  const showsHistory = useSidePanel((state) => state.historyOpen) && offersHistory;
  useEffect(startEmbedControl, []);
  if (!hasVirtualTime && parts.length === 0)
    return (
      <Wall>
        <FullPageLink />
      </Wall>
    );
  return (
    <div className="flex h-dvh flex-col overflow-hidden bg-stage">
      <header className={has('views') ? 'flex h-10 flex-none items-center justify-center' : ''}>
        <h1 className="sr-only">Swarmscope</h1>
        {has('views') && <ViewTabs />}
      </header>
      <div className="flex min-h-0 flex-1">
        <main className="flex min-w-0 flex-1">
          <ViewArea />
        </main>
        {(has('inspector') || showsHistory) && (
          <aside
            aria-label={t`Inspector`}
            className={`relative flex w-[min(340px,42vw)] flex-none flex-col ${card} m-1`}
          >
            {hasPainted && (
              <LazyPanel>
                <SidePanel canCompare={false} isPermanent={has('inspector')} />
              </LazyPanel>
            )}
          </aside>
        )}
      </div>
      {has('terminal') && (
        <div className="h-[30%] min-h-0 flex-none">
          <ErrorBoundary>
            <TerminalPanel editor={<WorkspaceColumn isTab />} />
          </ErrorBoundary>
        </div>
      )}
      {hasScene && !has('terminal') && !isExported && (
        <ErrorBoundary>
          <ProjectedTerminal editor={<WorkspaceColumn isTab />} />
        </ErrorBoundary>
      )}
      <footer className={IS_INERT ? 'hidden' : 'flex flex-none items-center justify-end pr-2'}>
        {has('time') && (
          <section aria-label={t`Time`} className="min-w-0 flex-1">
            <ErrorBoundary>
              <Scrubber phone={isNarrow}>{offersHistory && <HistoryButton />}</Scrubber>
            </ErrorBoundary>
          </section>
        )}
        {!has('time') && <StorySteps />}
        <FullScreenButton />
        <Suspense fallback={null}>{isLessonFigure ? hasPainted && <FigureControl /> : <FullPageLink />}</Suspense>
      </footer>
    </div>
  );
}

/** Opens the same scenario with the whole interface in a new tab. */
function FullPageLink() {
  const address = new URL(location.href);
  address.searchParams.delete('embed');
  return (
    <a
      href={address.href}
      target="_blank"
      rel="noreferrer"
      className="inline-flex h-8 flex-none items-center gap-2 rounded-control px-2 text-small text-t2 hover:bg-raise hover:text-t1"
    >
      <span className="phone:sr-only">{t`Open in Swarmscope`}</span>
      <ExternalLink size={16} aria-hidden="true" />
    </a>
  );
}
