/** The root component: chooses one of the page's four layouts, and shows the dialogs and notices above it. */

import { t } from '@lingui/core/macro';
import { type JSX, Suspense, useEffect, useLayoutEffect } from 'react';
import { keepFocus } from '../actions/keep-focus.ts';
import { listenToKeys } from '../actions/keyboard.ts';
import { embeddedPartsIn } from '../actions/requested-view.ts';
import { Dialog } from '../components/dialog.tsx';
import { ErrorBoundary, type Failure, PanelFailure } from '../components/error-boundary.tsx';
import { lazyWithRetry, useArrivedParts } from '../components/lazy.tsx';
import { NOTICES_ID } from '../components/notice-card.ts';
import { OpeningProgress } from '../features/sharing/opening-progress.tsx';
import { useActivity, useIsPresenting } from '../state/activity/activity.ts';
import { useIsPhone } from '../state/breakpoints.ts';
import { useBypassedDrafts } from '../state/bypassed-drafts.ts';
import { useCapability } from '../state/capabilities.ts';
import { useCluster } from '../state/cluster-store.ts';
import { closeDialog, useDialog } from '../state/dialog.ts';
import { firstPaint } from '../state/first-paint.ts';
import { useGuide } from '../state/guide.ts';
import { isScormPackage } from '../state/is-scorm-package.ts';
import { useEditors } from '../state/open-editors.ts';
import { useOpening } from '../state/opening.ts';
import { useSettings } from '../state/settings.ts';
import { Desktop } from './desktop.tsx';
import { DownloadNotice } from './download-notice.tsx';
import { LanguageOffer } from './language-offer.tsx';
import { LazyPanel } from './lazy-panel.tsx';
import {
  ActionMenu,
  BypassedNotice,
  CrashDialog,
  dialogs,
  ImportNotice,
  loadRemainingParts,
  NotSavedNotice,
  PlatformLink,
  Presenter,
  RescuedTexts,
  RestoreNotice,
  WatchedRunBar,
  watchWorker,
} from './lazy-parts.ts';
import { DialogLoading } from './loading.tsx';
import { Phone } from './phone.tsx';
import { guardSecondClicks } from './second-click.ts';

const Embedded = lazyWithRetry(async () => ({ default: (await import('./embedded.tsx')).Embedded }));
const Presentation = lazyWithRetry(async () => ({ default: (await import('./presentation.tsx')).Presentation }));

/** Null unless the page is embedded in another one. */
const embedded = embeddedPartsIn(location.search);

/** A first paint that takes this long may be waiting for a worker that never answers. */
const LATE_PAINT_MS = 5000;

export function App() {
  const isNarrow = useIsPhone();
  const isPresentation = useSettings((state) => state.presentationMode);
  useArrivedParts();
  // A key that is pressed as soon as the page shows must not be lost.
  useLayoutEffect(listenToKeys, []);
  useEffect(keepFocus, []);
  useEffect(guardSecondClicks, []);
  useEffect(() => {
    const timer = setTimeout(watchWorker, LATE_PAINT_MS);
    let isMounted = true;
    // A part that cannot be loaded now is requested again when it is needed, and reports the failure then.
    firstPaint
      .then(() => (isMounted ? loadRemainingParts({ drops: embedded === null }) : undefined))
      .catch((error) => console.debug('Prefetching the page failed:', error));
    return () => {
      isMounted = false;
      clearTimeout(timer);
    };
  }, []);
  // A flex column, so that the layout shrinks when `Overlays` adds a bar for a talk, a student's run or unsaved work.
  return (
    <div className="flex h-dvh flex-col">
      <Suspense fallback={null}>{layoutFor(isNarrow, isPresentation)}</Suspense>
      <LazyPanel>
        <Overlays hasPresenterBar={embedded !== null || isNarrow || !isPresentation} />
      </LazyPanel>
    </div>
  );
}

function layoutFor(isNarrow: boolean, isPresentation: boolean): JSX.Element {
  if (embedded) return <Embedded parts={embedded} />;
  if (isNarrow) return <Phone />;
  return isPresentation ? <Presentation /> : <Desktop />;
}

/** Presentation mode has the presenter's bar in its own last row. */
function Overlays({ hasPresenterBar }: { hasPresenterBar: boolean }) {
  const OpenDialog = useDialog(({ dialog }) => dialog && dialogs[dialog]);
  // A real swarm has no simulation that could crash. Its caption reports a lost connection.
  const isSimulated = useCapability('virtualTime');
  const crash = useCluster((state) => (isSimulated ? state.crash : null));
  const hasMenu = useCluster((state) => state.menu !== null);
  const presenting = useIsPresenting();
  const hasRestoreNotice = useOpening(
    (state) => (state.autosaveNotice ?? state.replay ?? state.cancelled) !== null || state.wasUnattended,
  );
  const saveFailure = useOpening((state) => state.saveFailure);
  const hasRescuedText = useEditors((state) => state.rescued.length > 0);
  const hasBypassedDraft = useBypassedDrafts((state) => state.files.length > 0);
  const isImported = useCluster((state) => state.start?.imported !== undefined);
  const watchingRun = useGuide((state) => state.watchingRun);
  const awaitsScene = useActivity(
    ({ hidesCluster, activity }) => hidesCluster && ['talk', 'comparison'].includes(activity.kind),
  );
  return (
    <>
      {hasMenu && (
        <ErrorBoundary>
          <ActionMenu />
        </ErrorBoundary>
      )}
      <Suspense fallback={<DialogLoading />}>
        {OpenDialog && (
          <ErrorBoundary resetKey={OpenDialog} fallback={DialogFailure}>
            <OpenDialog />
          </ErrorBoundary>
        )}
      </Suspense>
      <OpeningProgress />
      {/* Only Presentation mode has a zoom. The notices then keep clear of its last row. */}
      <div
        id={NOTICES_ID}
        className="pointer-events-none fixed right-3 bottom-[calc(12px+30px*var(--overlay-zoom,0))] z-20 flex max-w-[min(420px,calc(100vw-24px))] flex-col items-end gap-2"
      >
        <DownloadNotice />
        <LanguageOffer />
        {isImported && <ImportNotice />}
        {hasRescuedText && <RescuedTexts />}
        {hasBypassedDraft && <BypassedNotice />}
        {hasRestoreNotice && <RestoreNotice />}
        {isScormPackage() && <PlatformLink />}
      </div>
      {awaitsScene && <DialogLoading />}
      {presenting && isSimulated && (
        <LazyPanel>
          <Presenter hasBar={hasPresenterBar} />
        </LazyPanel>
      )}
      {watchingRun && (
        <ErrorBoundary>
          <WatchedRunBar />
        </ErrorBoundary>
      )}
      <Suspense fallback={null}>{saveFailure && <NotSavedNotice {...saveFailure} />}</Suspense>
      {crash && <CrashDialog crash={crash} />}
    </>
  );
}

function DialogFailure(failure: Failure): JSX.Element {
  return (
    <Dialog title={t`Error`} onClose={closeDialog}>
      <PanelFailure {...failure} />
    </Dialog>
  );
}
