/** The page on a narrow screen: stage on top, a sheet that pulls up, command chips instead of a keyboard, and the transport at thumb's reach. */
import { t } from '@lingui/core/macro';
import { BookOpen, Columns2, Globe, Menu, SquareTerminal } from 'lucide-react';
import { Suspense, useEffect } from 'react';
import { retrying } from '../../worker/retrying.ts';
import { suggestions } from '../actions/suggestions.ts';
import { setSpeed } from '../actions/time-control.ts';
import { Logo } from '../components/glyphs.tsx';
import { IconButton } from '../components/icon-button.tsx';
import { part } from '../components/part.tsx';
import {
  EditorOf,
  PreviewWhenReady,
  TerminalWhenReady,
  useTerminalHost,
} from '../features/terminal/terminal-panel.tsx';
import { Lanes } from '../features/timeline/lanes.tsx';
import { PaceReason } from '../features/timeline/pace.tsx';
import { BackButton, Clock, NowButton, PlayButton, Rate, StepButton } from '../features/timeline/transport.tsx';
import { useComparison } from '../state/comparison.ts';
import { usePanels } from '../state/panels.ts';
import { typeCommand } from '../state/terminal-sessions.ts';
import { useWatched } from '../state/watched.ts';
import { useWorld, wantedTime } from '../state/world.ts';
import { StageOrStages } from './stage-view.tsx';
import { QuorumBar } from './top-bar/quorum-bar.tsx';
import { LearnButton, LensTabs, WorldButton } from './top-bar/top-bar.tsx';

const BrowserWindow = part(() => import('../features/terminal/browser/browser-window.tsx'));
const ComparePanel = part(() => import('../features/comparison/compare-panel.tsx'));
const Inspector = part(() => import('../features/inspector/inspector.tsx'));
const StageTools = part(() => import('../views/canvas/hands/stage-tools.tsx'));
const LessonBar = part(() => import('../features/lessons/lesson-bar.tsx'));
const LessonPanel = part(() => import('./lesson-column.tsx'));

export function Phone() {
  useEffect(
    () =>
      // What one taps is what one wants to read about.
      useWorld.subscribe((state, before) => {
        if (state.selection && state.selection !== before.selection)
          usePanels.getState().set({ sheet: 'inspector', browserOpen: false });
      }),
    [],
  );
  const isPast = useWorld((state) => state.time.newest !== null);
  const host = useTerminalHost();
  const watched = useWatched();
  return (
    <div className="flex h-dvh flex-col overflow-hidden">
      <header className="flex h-12 flex-none items-center gap-1 border-b border-line bg-chrome pr-1 pl-[14px]">
        <h1>
          <span className="sr-only">Swarmscope</span>
          <Logo size={22} />
        </h1>
        <WorldButton phone />
        <span className="ml-auto">
          <QuorumBar short />
        </span>
        {!watched && <LearnButton phone />}
        <IconButton
          icon={Menu}
          name={t`Help and settings`}
          onClick={() => usePanels.getState().set({ dialog: 'help' })}
          className="size-11"
        />
      </header>
      <nav aria-label={t`Lenses`} className="h-11 flex-none border-b border-line bg-chrome">
        <LensTabs className="flex h-full" grow />
      </nav>
      <main className="flex min-h-0 flex-1 flex-col">
        <StageOrStages phone />
        <Sheet />
        <Chips />
      </main>
      <section
        aria-label={t`Time`}
        data-tour="time"
        className="relative flex h-[104px] flex-none flex-col border-t border-line bg-chrome"
      >
        <Lanes compact />
        <PaceReason />
        <div className="flex h-[60px] flex-none items-center gap-1 px-2">
          <BackButton className="size-11" />
          <PlayButton className="h-12 w-[60px]" />
          <StepButton className="size-11" />
          <Clock className="ml-auto" mostDecimals={3} />
          {isPast ? <NowButton className="h-11 w-[81px]" /> : <SpeedCycle />}
        </div>
      </section>
      <EditorOf host={host} />
    </div>
  );
}

/** Under the stage: the inspector or a terminal; a tap on its handle pulls it up over the stage. */
function Sheet() {
  const sheet = usePanels((state) => state.sheet);
  const up = usePanels((state) => state.sheetUp);
  const browserOpen = usePanels((state) => state.browserOpen);
  const set = usePanels((state) => state.set);
  const hasLesson = usePanels((state) => state.lesson !== null);
  const isComparing = useComparison((state) => state.active !== null);
  const host = useTerminalHost();
  return (
    <div data-tour="why" className="relative h-[174px] flex-none">
      <section
        aria-label={
          browserOpen
            ? t`Browser window`
            : {
                terminal: t`Terminal of ${host ?? t`no host`}`,
                lesson: t`Sheet with the lesson`,
                inspector: t`Inspector`,
                compare: t`Sheet with the comparison`,
              }[sheet]
        }
        className={`absolute inset-x-0 bottom-0 z-10 flex flex-col border-t border-line transition-[height] duration-200 ease-chrome ${
          up ? 'h-[52dvh]' : 'h-full'
        } ${sheet === 'terminal' ? 'bg-stage' : 'bg-chrome'}`}
      >
        <button
          type="button"
          aria-expanded={up}
          aria-label={up ? t`Lower the sheet` : t`Pull the sheet up`}
          onClick={() => set({ sheetUp: !up })}
          className="flex h-6 w-full flex-none items-center justify-center"
        >
          <span className="h-1 w-9 rounded-[2px] bg-line2" />
        </button>
        {hasLesson && (sheet !== 'lesson' || browserOpen) && (
          <Suspense fallback={null}>
            <LessonBar />
          </Suspense>
        )}
        <div className={`relative flex min-h-0 flex-1 flex-col ${sheet === 'inspector' ? 'overflow-y-auto' : ''}`}>
          {browserOpen ? (
            <Suspense fallback={null}>
              <BrowserWindow />
            </Suspense>
          ) : sheet === 'terminal' ? (
            <>
              <TerminalWhenReady host={host} />
              <PreviewWhenReady host={host} />
            </>
          ) : sheet === 'lesson' ? (
            <Suspense fallback={null}>
              <LessonPanel />
            </Suspense>
          ) : sheet === 'compare' && isComparing ? (
            <Suspense fallback={null}>
              <ComparePanel />
            </Suspense>
          ) : (
            <Suspense fallback={null}>
              <Inspector />
            </Suspense>
          )}
        </div>
      </section>
    </div>
  );
}

/** Commands to tap: a phone's keyboard is a poor place for them. The first chip names the host and shows its terminal. */
function Chips() {
  const host = useTerminalHost();
  const watched = useWatched();
  const sheet = usePanels((state) => state.sheet);
  const browserOpen = usePanels((state) => state.browserOpen);
  const hasLesson = usePanels((state) => state.lesson !== null || state.makingLesson);
  const isComparing = useComparison((state) => state.active !== null);
  const commands = useWorld((state) => (state.snapshot ? suggestions(state.snapshot, state.selection).join('\n') : ''));
  const run = async (command: string) => {
    const { snapshot } = useWorld.getState();
    const { commandHost } = await retrying(() => import('../actions/actions.ts'));
    const on = (snapshot && commandHost(snapshot, host)) ?? host;
    if (!on) return;
    usePanels.getState().set({ sheet: 'terminal', terminalHost: on });
    typeCommand(on, command);
  };
  return (
    <fieldset
      aria-label={t`Commands`}
      data-tour="terminal"
      className="flex h-14 min-w-0 flex-none items-center gap-2 overflow-x-auto border-t border-line bg-raise px-[14px] [scrollbar-width:none]"
    >
      {isComparing && (
        <button
          type="button"
          aria-pressed={sheet === 'compare' && !browserOpen}
          aria-label={t`Comparison`}
          onClick={() => usePanels.getState().set({ sheet: 'compare', browserOpen: false })}
          className="flex size-11 flex-none items-center justify-center rounded-control text-t2 aria-pressed:text-t1"
        >
          <Columns2 size={18} strokeWidth={1.75} aria-hidden="true" />
        </button>
      )}
      {hasLesson && (
        <button
          type="button"
          aria-pressed={sheet === 'lesson' && !browserOpen}
          aria-label={t`Lesson`}
          onClick={() => usePanels.getState().set({ sheet: 'lesson', sheetUp: true, browserOpen: false })}
          className="flex size-11 flex-none items-center justify-center rounded-control text-t2 aria-pressed:text-t1"
        >
          <BookOpen size={18} strokeWidth={1.75} aria-hidden="true" />
        </button>
      )}
      <button
        type="button"
        aria-pressed={sheet === 'terminal' && !browserOpen}
        aria-label={t`Terminal of ${host ?? t`no host`}`}
        onClick={() =>
          usePanels
            .getState()
            .set({ sheet: sheet === 'terminal' && !browserOpen ? 'inspector' : 'terminal', browserOpen: false })
        }
        className="flex h-11 flex-none items-center gap-2 rounded-control pr-1 font-mono text-small text-t2 aria-pressed:text-t1"
      >
        <SquareTerminal size={18} strokeWidth={1.75} aria-hidden="true" />
        {host}
      </button>
      {!watched && (
        <button
          type="button"
          aria-pressed={browserOpen}
          aria-label={t`Browser`}
          onClick={() => usePanels.getState().set({ browserOpen: !browserOpen, sheetUp: !browserOpen })}
          className="flex size-11 flex-none items-center justify-center rounded-control text-t2 aria-pressed:text-t1"
        >
          <Globe size={18} strokeWidth={1.75} aria-hidden="true" />
        </button>
      )}
      {/* As wide as the tools will be: a chip must not move away under a finger. */}
      <Suspense fallback={<span className="w-[127px] flex-none" />}>
        <StageTools phone />
      </Suspense>
      {commands.split('\n').map((command) => (
        <button
          key={command}
          type="button"
          onClick={() => void run(command)}
          className="h-11 flex-none rounded-control border border-line2 bg-stage px-3 font-mono text-small font-semibold whitespace-nowrap"
        >
          {command.replace(/^docker /, '')}
        </button>
      ))}
    </fieldset>
  );
}

/** A tap goes to the next speed that is of use on a phone. */
function SpeedCycle() {
  const speed = useWorld((state) => wantedTime(state).speed);
  const stops = [0.01, 0.1, 1, 10, 100];
  const next = stops.find((stop) => stop > speed * 1.001) ?? (stops[0] as number);
  if (useWatched()) return <span className="px-3 text-small text-t2">{t`live`}</span>;
  return (
    <button
      type="button"
      aria-label={t`Speed ${speed}; tap for ${next}`}
      onClick={() => setSpeed(next)}
      className="rounded-control"
    >
      <Rate className="h-11 text-lens" />
    </button>
  );
}
