/** The page: chooses one of its four layouts, and shows the dialogs above it. */
import { Suspense, useEffect } from 'react';
import { listenToKeys } from '../actions/keyboard.ts';
import { embeddedIn } from '../actions/requested-view.ts';
import { part } from '../components/lazy.tsx';
import { Opening } from '../features/sharing/opening-progress.tsx';
import { useWorld } from '../state/cluster-store.ts';
import { useAfterFirstPicture } from '../state/first-paint.ts';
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
  HelpDialog,
  KeptNotice,
  LessonsDialog,
  loadRemainingParts,
  PaletteDialog,
  Presenter,
  ShareDialog,
  StartsDialog,
  Tour,
  watchWorker,
} from './lazy-parts.ts';
import { Phone } from './phone.tsx';

const Embedded = part(async () => ({ default: (await import('./embedded.tsx')).Embedded }));
const Projector = part(async () => ({ default: (await import('./presentation.tsx')).Projector }));

/** Null unless the page is embedded in another one. */
const embedded = embeddedIn(location.search);

/** A first picture that takes this long may be waiting for a worker that never answers. */
const LATE_PICTURE_MS = 5000;

export function App() {
  const isNarrow = useMedia('(max-width: 720px)');
  const projector = usePanels((state) => state.projector);
  const hasPicture = useAfterFirstPicture();
  useEffect(listenToKeys, []);
  useEffect(() => {
    if (!hasPicture) {
      const timer = setTimeout(watchWorker, LATE_PICTURE_MS);
      return () => clearTimeout(timer);
    }
    // A served cluster lives in its server, and an embedded page saves nothing.
    const autosave = servedSession() === null && embedded === null;
    // A part that cannot be loaded now is requested again when it is needed, and reports the failure then.
    loadRemainingParts({ autosave }).catch(() => {});
  }, [hasPicture]);
  return (
    <>
      <Suspense fallback={null}>
        {embedded ? <Embedded parts={embedded} /> : isNarrow ? <Phone /> : projector ? <Projector /> : <Desktop />}
      </Suspense>
      <Suspense fallback={null}>
        <Overlays />
      </Suspense>
    </>
  );
}

function Overlays() {
  const dialog = usePanels((state) => state.dialog);
  const crash = useWorld((state) => state.crash);
  const hasMenu = useWorld((state) => state.menu !== null);
  const presenting = usePanels((state) => state.presenting);
  const hasKept = usePanels((state) => state.kept !== null || state.differences.length > 0);
  const hasTour = useTour((state) => state.stop !== null);
  return (
    <>
      {hasMenu && <ActionMenu />}
      {dialog === 'starts' && <StartsDialog />}
      {dialog === 'help' && <HelpDialog />}
      {dialog === 'palette' && <PaletteDialog />}
      {dialog === 'share' && <ShareDialog />}
      {dialog === 'cast' && <CastPlayer />}
      {dialog === 'lessons' && <LessonsDialog />}
      {dialog === 'compare' && <CompareDialog />}
      <Opening />
      {hasKept && <KeptNotice />}
      {presenting && <Presenter />}
      {hasTour && <Tour />}
      {crash && <CrashDialog crash={crash} />}
    </>
  );
}
