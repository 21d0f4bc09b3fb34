/** The page: chooses one of its four layouts, and shows the dialogs above it. */
import { Suspense, useEffect } from 'react';
import { listenToKeys } from '../actions/keyboard.ts';
import { embeddedIn } from '../actions/requested-view.ts';
import { lazyWithRetry } from '../components/lazy.tsx';
import { OpeningProgress } from '../features/sharing/opening-progress.tsx';
import { useCluster } from '../state/cluster-store.ts';
import { useAfterFirstPaint } from '../state/first-paint.ts';
import { useMedia } from '../state/hooks.ts';
import { usePanels } from '../state/panels.ts';
import { servedSession } from '../state/server-connection.ts';
import { useTour } from '../state/tour-state.ts';
import { Desktop } from './desktop.tsx';
import {
  ActionMenu,
  CastPlayer,
  CompareDialog,
  CrashDialog,
  GlossaryDialog,
  HelpDialog,
  LessonsDialog,
  loadRemainingParts,
  NewClusterDialog,
  PaletteDialog,
  Presenter,
  RestoreNotice,
  ShareDialog,
  Tour,
  watchWorker,
} from './lazy-parts.ts';
import { Phone } from './phone.tsx';

const Embedded = lazyWithRetry(async () => ({ default: (await import('./embedded.tsx')).Embedded }));
const Presentation = lazyWithRetry(async () => ({ default: (await import('./presentation.tsx')).Presentation }));

/** Null unless the page is embedded in another one. */
const embedded = embeddedIn(location.search);

/** A first paint that takes this long may be waiting for a worker that never answers. */
const LATE_PAINT_MS = 5000;

export function App() {
  const isNarrow = useMedia('(max-width: 720px)');
  const isPresentation = usePanels((state) => state.presentationMode);
  const hasPainted = useAfterFirstPaint();
  useEffect(listenToKeys, []);
  useEffect(() => {
    if (!hasPainted) {
      const timer = setTimeout(watchWorker, LATE_PAINT_MS);
      return () => clearTimeout(timer);
    }
    // A served cluster lives in its server, and an embedded page saves nothing.
    const autosave = servedSession() === null && embedded === null;
    // A part that cannot be loaded now is requested again when it is needed, and reports the failure then.
    loadRemainingParts({ autosave }).catch((error) => console.debug('Prefetching the page failed:', error));
  }, [hasPainted]);
  // The layout shrinks to leave room for the presenter's bar, the only overlay that can be in the flow.
  return (
    <div className="flex h-dvh flex-col">
      <Suspense fallback={null}>
        {embedded ? (
          <Embedded parts={embedded} />
        ) : isNarrow ? (
          <Phone />
        ) : isPresentation ? (
          <Presentation />
        ) : (
          <Desktop />
        )}
      </Suspense>
      <Suspense fallback={null}>
        <Overlays />
      </Suspense>
    </div>
  );
}

function Overlays() {
  const dialog = usePanels((state) => state.dialog);
  // A watched swarm has no simulation that could crash. Its caption reports a lost connection.
  const crash = useCluster((state) => (state.start?.watched ? null : state.crash));
  const hasMenu = useCluster((state) => state.menu !== null);
  const presenting = usePanels((state) => state.presenting);
  const hasRestoreNotice = usePanels((state) => state.autosaveNotice !== null || state.differences.length > 0);
  const hasTour = useTour((state) => state.stop !== null);
  return (
    <>
      {hasMenu && <ActionMenu />}
      {dialog === 'starts' && <NewClusterDialog />}
      {dialog === 'help' && <HelpDialog />}
      {dialog === 'palette' && <PaletteDialog />}
      {dialog === 'share' && <ShareDialog />}
      {dialog === 'cast' && <CastPlayer />}
      {dialog === 'lessons' && <LessonsDialog />}
      {dialog === 'glossary' && <GlossaryDialog />}
      {dialog === 'compare' && <CompareDialog />}
      <OpeningProgress />
      {hasRestoreNotice && <RestoreNotice />}
      {presenting && <Presenter />}
      {hasTour && <Tour />}
      {crash && <CrashDialog crash={crash} />}
    </>
  );
}
