/** The panel under the stage: a tab per host, its terminal, the browser window beside them, and the fold that leaves one line of it. */
import { t } from '@lingui/core/macro';
import { ChevronDown, ChevronUp } from 'lucide-react';
import { type ReactNode, Suspense, useEffect } from 'react';
import { IconButton } from '../../components/icon-button.tsx';
import { part } from '../../components/part.tsx';
import { TabList } from '../../components/tabs.tsx';
import { useAfterFirstPicture } from '../../state/first-picture.ts';
import { usePanels } from '../../state/panels.ts';
import { ensureSession } from '../../state/terminal-sessions.ts';
import { useWatched } from '../../state/watched.ts';
import { useWorld } from '../../state/world.ts';
import { useEditorOf } from './editor/open-editors.ts';

const browserWindow = () => import('./browser/browser-window.tsx');
const BrowserWindow = part(browserWindow);
const editorPane = () => import('./editor/editor-pane.tsx');
const EditorPane = part(editorPane);
const PreviewOfLine = part(async () => ({
  default: (await import('./preview-of-line.tsx')).PreviewOfLine,
}));
const terminalBody = () => import('./terminal-body.tsx');
const TerminalBody = part(terminalBody);

/** Fetches what terminals are made of. */
export async function terminalModules(): Promise<void> {
  await Promise.all([terminalBody(), import('./xterm-view.ts')]);
}

/** Fetches what may stand in a terminal's place: the browser window and the editor. */
export async function besideTerminals(): Promise<void> {
  await Promise.all([browserWindow(), editorPane()]);
}

/** `children`: the line above it that sizes it. */
export function TerminalPanel({ children }: { children?: ReactNode }) {
  const host = useTerminalHost();
  const folded = usePanels((state) => state.terminalFolded);
  const browserOpen = usePanels((state) => state.browserOpen);
  const hasEditor = useEditorOf(host) !== null;
  const readerMode = usePanels((state) => state.readerMode);
  // The tabs of many machines need the room.
  const isCrowded = useWorld((state) => (state.snapshot?.machines.length ?? 0) > 10);
  const set = usePanels((state) => state.set);
  return (
    <section
      aria-label={t`Terminals`}
      data-tour="terminal"
      className="flex h-full flex-col border-t border-line bg-stage"
    >
      {children}
      <div className="flex h-[29px] flex-none items-stretch border-b border-line bg-chrome pl-2" id="terminal-tabs">
        <HostTabs host={host} isCrowded={isCrowded} />
        <span
          className={`ml-auto hidden flex-none items-center px-3 text-small whitespace-nowrap text-t3 ${
            isCrowded ? '' : 'min-[1200px]:flex'
          } ${browserOpen ? 'invisible' : ''}`}
        >
          {t`hover a name to find it on the map, click to select it`}
        </span>
        <button
          type="button"
          aria-pressed={readerMode}
          title={t`Keeps the terminal's text where a screen reader finds it`}
          onClick={() => set({ readerMode: !readerMode })}
          className="sr-only bg-inverse px-2 text-on-inverse focus-visible:not-sr-only"
        >
          {t`Screen reader mode`}
        </button>
        <IconButton
          icon={folded ? ChevronUp : ChevronDown}
          name={folded ? t`Unfold the terminal` : t`Fold the terminal`}
          onClick={() => set({ terminalFolded: !folded })}
          className="mr-1 h-7 w-8 self-center"
        />
      </div>
      <div
        id="terminal"
        role="tabpanel"
        aria-label={browserOpen ? t`Browser window` : host ? t`Terminal of ${host}` : t`Terminal`}
        className={`relative min-h-0 flex-1 ${folded ? 'hidden' : ''}`}
      >
        {/* Out of sight, but of the same size: a terminal counts its columns. */}
        <div className={browserOpen || hasEditor ? 'invisible' : ''}>
          <TerminalWhenReady host={host} />
          <PreviewWhenReady host={host} />
        </div>
        {!browserOpen && <EditorOf host={host} />}
        {browserOpen && (
          <Suspense fallback={null}>
            <BrowserWindow />
          </Suspense>
        )}
      </div>
    </section>
  );
}

/** Id of the browser window's tab: no host can have this name. */
const browserTab = ':browser';

function HostTabs({ host, isCrowded }: { host: string | null; isCrowded: boolean }) {
  const watched = useWatched();
  const names = useWorld(
    (state) =>
      state.start?.watched?.terminal ?? state.snapshot?.machines.map((machine) => machine.name).join(' ') ?? '',
  );
  const dead = useWorld(
    (state) =>
      state.snapshot?.machines
        .filter((machine) => !machine.power)
        .map((machine) => machine.name)
        .join(' ') ?? '',
  ).split(' ');
  const browserOpen = usePanels((state) => state.browserOpen);
  if (!host) return null;
  return (
    <TabList
      name={t`Host`}
      controls="terminal"
      className={`flex min-w-0 flex-1 items-stretch overflow-x-auto [scrollbar-width:none] ${
        isCrowded ? '[mask-image:linear-gradient(to_right,black_calc(100%-48px),transparent)]' : ''
      }`}
      tabs={[
        ...names.split(' ').map((name) => ({
          id: name,
          name: dead.includes(name) ? t`${name}, no power` : name,
          label: dead.includes(name) ? <s>{name}</s> : name,
        })),
        ...(watched ? [] : [{ id: browserTab, label: t`Browser` }]),
      ]}
      active={browserOpen ? browserTab : host}
      onChange={(id) =>
        usePanels
          .getState()
          .set({ terminalFolded: false, ...(id === browserTab ? { browserOpen: true } : { terminalHost: id }) })
      }
      tabClass={(active) =>
        `flex-none px-3 text-small ${
          active ? 'bg-stage font-[650] text-t1 shadow-[inset_0_2px_0_var(--t1)]' : 'text-t2 hover:text-t1'
        }`
      }
    />
  );
}

/** The host whose terminal shows: the chosen one while it exists, else the first. */
export function useTerminalHost(): string | null {
  const chosen = usePanels((state) => state.terminalHost);
  return useWorld((state) => {
    if (state.start?.watched) return state.start.watched.terminal;
    const machines = state.snapshot?.machines;
    const found = machines?.find((machine) => machine.name === chosen) ?? machines?.[0];
    return found?.name ?? null;
  });
}

/** The text that is open in the host's terminal, over it (on a phone: over everything). */
export function EditorOf({ host }: { host: string | null }) {
  const document = useEditorOf(host);
  if (!document) return null;
  return (
    <Suspense fallback={null}>
      <EditorPane key={document.id} document={document} />
    </Suspense>
  );
}

/** What the line that is being typed would do; there is none before there is a terminal. */
export function PreviewWhenReady({ host }: { host: string | null }) {
  return <Suspense fallback={null}>{useAfterFirstPicture() && <PreviewOfLine host={host} />}</Suspense>;
}

/** Loads the terminal once the first picture has been drawn; its session in the worker begins meanwhile. */
export function TerminalWhenReady({ host }: { host: string | null }) {
  const afterPicture = useAfterFirstPicture();
  useEffect(() => {
    if (host && afterPicture) ensureSession(host);
  }, [host, afterPicture]);
  if (!host || !afterPicture) return null;
  return (
    <Suspense fallback={null}>
      <TerminalBody host={host} />
    </Suspense>
  );
}
