/** The bar on top: which world, which lens, whether the swarm can change, and the page's own settings. */
import { t } from '@lingui/core/macro';
import { BookOpen, ChevronDown, CircleQuestionMark, Moon, Presentation, Share2, Sun } from 'lucide-react';
import { Suspense } from 'react';
import { Logo } from '../../components/glyphs.tsx';
import { IconButton } from '../../components/icon-button.tsx';
import { part } from '../../components/part.tsx';
import { TabList } from '../../components/tabs.tsx';
import { useMedia } from '../../state/hooks.ts';
import { usePanels } from '../../state/panels.ts';
import { chooseTheme } from '../../state/theme.ts';
import { useWatched } from '../../state/watched.ts';
import { type Lens, useWorld } from '../../state/world.ts';
import { QuorumBar } from './quorum-bar.tsx';

/** Only over a real swarm. */
const TakeHomeButton = part(() => import('./take-home.tsx'));

/** The lenses that work, in the order of their keys. */
const lenses: readonly { id: Lens; label: string }[] = [
  { id: 'cluster', label: t`Cluster` },
  { id: 'raft', label: 'Raft' },
  { id: 'network', label: t`Network` },
  { id: 'orchestration', label: t`Orchestration` },
];

export function TopBar() {
  // The lenses stay where they are, whatever is said beside them.
  const isTight = useMedia('(max-width: 1439px)');
  const watched = useWatched();
  return (
    <header className="col-span-2 grid h-full grid-cols-[370px_auto_minmax(max-content,1fr)] items-center border-b border-line bg-chrome px-4 max-[1280px]:grid-cols-[minmax(0,1fr)_auto_minmax(max-content,1fr)]">
      <div className="flex min-w-0 items-center">
        <h1 className="mr-[14px] flex items-center gap-2 text-[17px] font-bold tracking-[-0.01em]">
          <Logo />
          Swarmscope
        </h1>
        <WorldButton />
      </div>
      <LensTabs className="flex h-full" />
      <div className="flex items-center justify-end gap-3 pl-3">
        <QuorumBar short={isTight} />
        <div className="flex items-center">
          {watched && (
            <Suspense fallback={null}>
              <TakeHomeButton />
            </Suspense>
          )}
          {!watched && <LearnButton />}
          {!watched && <ShareButton />}
          <ProjectorButton />
          <ThemeButton />
          <HelpButton />
        </div>
      </div>
    </header>
  );
}

/** The world's name and seed; opens the chooser of starts. */
export function WorldButton({ phone = false }: { phone?: boolean }) {
  const title = useWorld((state) => state.start?.title ?? t`Loading`);
  const seed = useWorld((state) => state.snapshot?.seed);
  const watched = useWatched();
  if (watched)
    return (
      <span
        title={title}
        className={`flex min-w-0 items-baseline px-[14px] ${phone ? 'text-lens font-semibold' : 'border-l border-line text-body text-t2'}`}
      >
        <span className="truncate">{title}</span>
        {!watched.allowWrite && !phone && <span className="ml-2 flex-none text-caption text-t3">{t`read-only`}</span>}
      </span>
    );
  return (
    <button
      type="button"
      aria-haspopup="dialog"
      title={t`Begin another world`}
      onClick={() => usePanels.getState().set({ dialog: 'starts' })}
      className={`flex min-w-0 items-center gap-2 rounded-control px-[14px] hover:bg-raise ${phone ? 'h-11 font-semibold' : 'h-8 border-l border-line text-body text-t2'}`}
    >
      {phone ? (
        <span className="line-clamp-2 text-left text-small leading-[15px]">{title}</span>
      ) : (
        // Where both have no room in one line, the seed is in the second, which is not seen.
        <span className="flex h-5 min-w-0 flex-wrap items-center gap-x-2 overflow-hidden leading-5">
          <span className="max-w-full truncate">{title}</span>
          {seed !== undefined && (
            <span className="font-mono text-caption leading-5 text-t3">
              {t`seed`} {seed}
            </span>
          )}
        </span>
      )}
      <ChevronDown size={16} strokeWidth={1.75} aria-hidden="true" className="flex-none" />
    </button>
  );
}

export function LensTabs({ className, grow = false }: { className: string; grow?: boolean }) {
  const lens = useWorld((state) => state.lens);
  return (
    <TabList
      name={t`Lens`}
      controls="stage"
      className={className}
      tabs={lenses.map(({ id, label }, index) => ({
        id,
        name: label,
        shortcut: String(index + 1),
        label: (
          <>
            {!grow && (
              <span
                className="font-mono rounded-[3px] border border-line px-1 py-px text-[11px] leading-[14px] font-medium text-t3"
                aria-hidden="true"
              >
                {index + 1}
              </span>
            )}
            {label}
          </>
        ),
      }))}
      active={lens}
      onChange={(id) => useWorld.getState().setLens(id)}
      tabClass={(active) =>
        `flex h-full items-center justify-center gap-[7px] px-[14px] text-lens ${grow ? 'flex-1' : ''} ${
          active ? 'font-[650] text-t1 shadow-[inset_0_-3px_0_var(--t1)]' : 'text-t2 hover:text-t1'
        }`
      }
    />
  );
}

function ProjectorButton() {
  return (
    <IconButton
      icon={Presentation}
      name={t`Large, for a room`}
      shortcut="v"
      onClick={() => usePanels.getState().set({ projector: true })}
    />
  );
}

export function ThemeButton({ className }: { className?: string }) {
  const theme = useWorld((state) => state.theme);
  const other = theme === 'dark' ? 'light' : 'dark';
  return (
    <IconButton
      icon={theme === 'dark' ? Sun : Moon}
      name={theme === 'dark' ? t`Use the light theme` : t`Use the dark theme`}
      onClick={() => chooseTheme(other)}
      className={className}
    />
  );
}

/** Opens the course; while a lesson is taken, too: from there to another one. */
export function LearnButton({ phone = false }: { phone?: boolean }) {
  const open = () => usePanels.getState().set({ dialog: 'lessons' });
  if (phone)
    return (
      <span data-tour="learn">
        <IconButton icon={BookOpen} name={t`Learn`} onClick={open} className="size-11" />
      </span>
    );
  return (
    <button
      type="button"
      aria-haspopup="dialog"
      onClick={open}
      data-tour="learn"
      className="mr-1 flex h-8 items-center gap-[7px] rounded-control px-[10px] font-semibold text-t1 hover:bg-raise"
    >
      <BookOpen size={18} strokeWidth={1.75} aria-hidden="true" />
      <span className="max-[1100px]:sr-only">{t`Learn`}</span>
    </button>
  );
}

export function ShareButton({ className }: { className?: string }) {
  return (
    <IconButton
      icon={Share2}
      name={t`Share this moment`}
      onClick={() => usePanels.getState().set({ dialog: 'share', sessionFailure: '' })}
      className={className}
    />
  );
}

export function HelpButton({ className }: { className?: string }) {
  return (
    <IconButton
      icon={CircleQuestionMark}
      name={t`Help and keys`}
      shortcut="?"
      onClick={() => usePanels.getState().set({ dialog: 'help' })}
      className={className}
    />
  );
}
