/** The page: the grid of its panels on a wide screen, the phone's order on a narrow one, and what lies over both. */

import { t } from '@lingui/core/macro';
import { Suspense, useEffect } from 'react';
import { retrying } from '../../worker/retrying.ts';
import { listenToKeys } from '../actions/keyboard.ts';
import { embeddedIn } from '../actions/requested-view.ts';
import { part } from '../components/part.tsx';
import { Splitter } from '../components/splitter.tsx';
import { Opening } from '../features/sharing/opening.tsx';
import { useEditorOf } from '../features/terminal/editor/open-editors.ts';
import {
  besideTerminals,
  TerminalPanel,
  terminalModules,
  useTerminalHost,
} from '../features/terminal/terminal-panel.tsx';
import { Dock, useHasLedger } from '../features/timeline/dock.tsx';
import { TourOffer } from '../features/tour/tour-offer.tsx';
import { useComparison } from '../state/comparison.ts';
import { useAfterFirstPicture } from '../state/first-picture.ts';
import { useMedia } from '../state/hooks.ts';
import { usePanels } from '../state/panels.ts';
import { servedSession } from '../state/served-link.ts';
import { useTour } from '../state/tour-state.ts';
import { useWorld } from '../state/world.ts';
import { Phone } from './phone.tsx';
import { StageOrStages } from './stage-view.tsx';
import { TopBar } from './top-bar/top-bar.tsx';

/** What the first picture does without. */
const later = {
  inspector: () => import('../features/inspector/inspector.tsx'),
  menu: () => import('../actions/action-menu.tsx'),
  starts: () => import('./top-bar/starts-dialog.tsx'),
  help: () => import('./top-bar/help-dialog.tsx'),
  palette: () => import('./palette/palette-dialog.tsx'),
  share: () => import('../features/sharing/share-dialog.tsx'),
  lessons: () => import('../features/lessons/chooser-dialog.tsx'),
  lesson: () => import('./lesson-column.tsx'),
  crash: () => import('./crash-dialog.tsx'),
  compare: () => import('../features/comparison/compare-dialog.tsx'),
  comparison: () => import('../features/comparison/compare-panel.tsx'),
  kept: () => import('../features/sharing/autosave/kept-notice.tsx'),
  presenter: () => import('../features/lessons/presenter/presenter.tsx'),
  tour: () => import('../features/tour/tour.tsx'),
};
const Inspector = part(later.inspector);
const ActionMenu = part(later.menu);
const StartsDialog = part(later.starts);
const HelpDialog = part(later.help);
const PaletteDialog = part(later.palette);
const ShareDialog = part(later.share);
const CastPlayer = part(() => import('../features/sharing/cast-player.tsx'));
const LessonsDialog = part(later.lessons);
const LessonPanel = part(later.lesson);
const Embedded = part(async () => ({ default: (await import('./embedded.tsx')).Embedded }));
const Projector = part(async () => ({ default: (await import('./projector.tsx')).Projector }));
const CrashDialog = part(later.crash);
const CompareDialog = part(later.compare);
const ComparePanel = part(later.comparison);
const KeptNotice = part(later.kept);
const Presenter = part(later.presenter);
const Tour = part(later.tour);

/** Fetches the rest once the terminal is there, so that the page needs no network from then on. */
async function fetchTheRest(): Promise<void> {
  await retrying(terminalModules);
  await retrying(() => import('../features/sharing/cast.ts')).then(({ startCasts }) => startCasts());
  if (isOwnWorld()) await retrying(() => import('./autosave.ts')).then(({ startKeeping }) => startKeeping());
  await Promise.all([besideTerminals, ...Object.values(later)].map((fetch) => retrying<unknown>(fetch)));
  if (servedSession() === null)
    await retrying(() => import('../features/sharing/offline/offline.ts')).then(({ startOffline }) => startOffline());
}

/** One line of the terminal, when it is folded: its tabs. */
const foldedTerminal = 30;

/** Null: the page is no part of another one. */
const embedded = embeddedIn(location.search);

/** A served cluster is kept by its server; a page within another one keeps nothing. */
function isOwnWorld(): boolean {
  return servedSession() === null && embedded === null;
}

export function App() {
  const isNarrow = useMedia('(max-width: 720px)');
  const projector = usePanels((state) => state.projector);
  const hasPicture = useAfterFirstPicture();
  useEffect(listenToKeys, []);
  useEffect(() => {
    if (!hasPicture) return;
    // What cannot be fetched now is asked for again when it is needed.
    void fetchTheRest().catch(() => {});
  }, [hasPicture]);
  return (
    <>
      {embedded ? (
        <Suspense fallback={null}>
          <Embedded parts={embedded} />
        </Suspense>
      ) : isNarrow ? (
        <Phone />
      ) : projector ? (
        <Projected />
      ) : (
        <Desk />
      )}
      <Suspense fallback={null}>
        <Overlays />
      </Suspense>
    </>
  );
}

function Projected() {
  return (
    <Suspense fallback={null}>
      <Projector />
    </Suspense>
  );
}

function Desk() {
  const afterPicture = useAfterFirstPicture();
  const isLarge = useMedia('(min-width: 1800px) and (min-height: 1000px)');
  const folded = usePanels((state) => state.terminalFolded);
  const inspectorWidth = usePanels((state) => state.inspectorWidth) ?? (isLarge ? 440 : 384);
  // The dock has the ledger of hops; the terminal makes room for it.
  const hasLedger = useHasLedger();
  // The scheduler's beats stand below one another.
  const isOrchestration = useWorld((state) => state.lens === 'orchestration');
  // A page needs more room than a few lines of text, and so does what one writes.
  const browserOpen = usePanels((state) => state.browserOpen);
  const isComparing = useComparison((state) => state.active !== null);
  const hasEditor = useEditorOf(useTerminalHost()) !== null;
  const usualTerminal = browserOpen
    ? 320
    : hasEditor
      ? 440
      : hasLedger || isOrchestration || isComparing
        ? 112
        : isLarge
          ? 256
          : 208;
  const chosenTerminal = usePanels((state) => state.terminalHeight);
  const openTerminal = hasEditor ? Math.max(chosenTerminal ?? 0, usualTerminal) : (chosenTerminal ?? usualTerminal);
  // Nine lanes under the axis; the ledger has their place, and some lines more.
  const dockHeight = (isLarge ? 240 : 222) + (hasLedger ? 72 : 0);
  const set = usePanels((state) => state.set);
  const hasLesson = usePanels((state) => state.lesson !== null || state.makingLesson);
  const terminalHeight = folded ? foldedTerminal : openTerminal;
  return (
    <div
      className="grid h-dvh overflow-hidden"
      style={{
        gridTemplateColumns: `minmax(0, 1fr) min(${inspectorWidth}px, 42vw)`,
        gridTemplateRows: `${isLarge ? 52 : 48}px minmax(0, 1fr) min(${terminalHeight}px, 50vh) ${dockHeight}px`,
      }}
    >
      <TopBar />
      <main className="flex min-h-0 min-w-0">
        <StageOrStages />
      </main>
      <aside
        aria-label={t`Inspector`}
        data-tour="why"
        className="relative row-span-2 flex min-h-0 min-w-0 flex-col border-l border-line bg-chrome"
      >
        <Splitter
          name={t`Width of the inspector`}
          orientation="vertical"
          value={inspectorWidth}
          min={300}
          max={720}
          onChange={(value) => set({ inspectorWidth: value })}
          className="left-0"
        />
        <Suspense fallback={null}>
          {isComparing && <ComparePanel />}
          {hasLesson && <LessonPanel />}
        </Suspense>
        {/* On its own: what waits for a part is hidden meanwhile, and would lose the focus. */}
        <Suspense fallback={null}>{afterPicture && <Inspector />}</Suspense>
        <TourOffer />
      </aside>
      <div className="relative min-h-0 min-w-0">
        <TerminalPanel>
          <Splitter
            name={t`Height of the terminal`}
            orientation="horizontal"
            value={terminalHeight}
            min={80}
            max={560}
            onChange={(value) => set({ terminalHeight: value, terminalFolded: false })}
            className="top-0"
          />
        </TerminalPanel>
      </div>
      <div className="col-span-2 min-h-0 min-w-0">
        <Dock />
      </div>
    </div>
  );
}

function Overlays() {
  const dialog = usePanels((state) => state.dialog);
  const crash = useWorld((state) => state.crash);
  const hasMenu = useWorld((state) => state.menu !== null);
  const presenting = usePanels((state) => state.presenting);
  const hasKept = usePanels((state) => state.kept !== null);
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
