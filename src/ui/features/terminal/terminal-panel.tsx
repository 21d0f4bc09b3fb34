/** The panel below the picture: a host's terminal, or the Browser or an editor in its place. */

import { t } from '@lingui/core/macro';
import { ChevronDown, ChevronUp } from 'lucide-react';
import { type ReactNode, Suspense, useEffect } from 'react';
import { Button } from '../../components/button.tsx';
import { lazyWithRetry } from '../../components/lazy.tsx';
import { Menu, type MenuSection } from '../../components/menu.tsx';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { useDock } from '../../state/dock.ts';
import { useAfterFirstPaint } from '../../state/first-paint.ts';
import { changeSettings, useSettings } from '../../state/settings.ts';
import { ensureSession } from '../../state/terminal-sessions.ts';
import { useEditorOf } from './editor/open-editors.ts';
import { SuggestedCommands } from './suggested-commands.tsx';
import { useTerminalHost } from './terminal-host.ts';

const browserWindow = () => import('./browser/browser-window.tsx');
const BrowserWindow = lazyWithRetry(browserWindow);
const editorPane = () => import('./editor/editor-pane.tsx');
const EditorPane = lazyWithRetry(editorPane);
const PreviewOfLine = lazyWithRetry(async () => ({ default: (await import('./preview-of-line.tsx')).PreviewOfLine }));
const terminalBody = () => import('./terminal-body.tsx');
const TerminalBody = lazyWithRetry(terminalBody);

/** Loads the terminal's code. */
export async function loadTerminal(): Promise<void> {
  await Promise.all([terminalBody(), import('./xterm-view.ts')]);
}

/** Loads the code of the Browser and the editor. */
export async function loadBrowserAndEditor(): Promise<void> {
  await Promise.all([browserWindow(), editorPane()]);
}

interface TerminalPanelProps {
  /** Only the header is shown. */
  folded?: boolean;
  /** Absent where the panel cannot be folded. */
  onFold?: (folded: boolean) => void;
  /** The Browser opens outside this panel, so the terminal stays in sight. */
  isBrowserBeside?: boolean;
  /** The splitter that sizes the panel. */
  children?: ReactNode;
}

export function TerminalPanel({ folded = false, onFold, isBrowserBeside = false, children }: TerminalPanelProps) {
  const host = useTerminalHost();
  const browserOpen = useDock((state) => state.browserOpen) && !isBrowserBeside;
  const editor = useEditorOf(host);
  const afterPicture = useAfterFirstPaint();
  const sessionNumber = useCluster((state) => state.sessionNumber);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new cluster needs a new session.
  useEffect(() => {
    if (host && afterPicture) ensureSession(host);
  }, [host, afterPicture, sessionNumber]);
  return (
    <section aria-label={t`Terminals`} data-tour="terminal" className="relative flex h-full flex-col bg-stage">
      {children}
      <div
        id="terminal-tabs"
        data-theme="dark"
        className="flex h-8 flex-none items-center gap-1 border-t border-line bg-stage px-2 text-t1 phone:h-auto phone:min-h-12 phone:flex-wrap phone:gap-0 phone:px-1"
      >
        {host && <Header host={host} isCovered={browserOpen} />}
        {host && (
          <SuggestedCommands
            host={host}
            className={folded || browserOpen ? '' : 'phone:order-last phone:mb-1 phone:basis-full phone:justify-start'}
          />
        )}
        {onFold && (
          <Button
            variant="quiet"
            size="small"
            icon={folded ? ChevronUp : ChevronDown}
            aria-label={folded ? t`Show the terminal` : t`Hide the terminal`}
            onClick={() => onFold(!folded)}
            className="ml-auto"
          />
        )}
      </div>
      <section
        id="terminal"
        aria-label={browserOpen ? t`Browser window` : host ? t`Terminal of ${host}` : t`Terminal`}
        className={`relative min-h-0 flex-1 ${folded ? 'hidden' : ''}`}
      >
        {/* A covered terminal keeps its size, because it counts its columns. */}
        <div
          data-theme="dark"
          className={`absolute inset-0 bg-stage text-t1 ${browserOpen || editor ? 'invisible' : ''}`}
        >
          <Suspense fallback={null}>{host && afterPicture && <TerminalBody host={host} />}</Suspense>
          <Suspense fallback={null}>{afterPicture && <PreviewOfLine host={host} />}</Suspense>
        </div>
        <Suspense fallback={null}>
          {browserOpen ? <BrowserWindow /> : editor && <EditorPane key={editor.id} document={editor} />}
        </Suspense>
      </section>
    </section>
  );
}

function Header({ host, isCovered }: { host: string; isCovered: boolean }) {
  const hasShells = useCapability('shells');
  const hasTraffic = useCapability('traffic');
  const browserOpen = useDock((state) => state.browserOpen);
  const readerMode = useSettings((state) => state.readerMode);
  const set = useDock((state) => state.set);
  const hostButton = { variant: 'quiet', size: 'small', 'aria-label': t`Terminal host: ${host}` } as const;
  return (
    <>
      {!hasShells || isCovered ? (
        <Button
          {...hostButton}
          className={isCovered ? '' : 'font-semibold text-t1!'}
          onClick={() => showTerminal(host)}
        >
          {host}
        </Button>
      ) : (
        <Menu
          {...hostButton}
          placement="top start"
          sections={() => hostSections(host)}
          className="font-semibold text-t1!"
        >
          {host}
        </Menu>
      )}
      {hasTraffic && (
        <Button
          variant="quiet"
          size="small"
          id="browser-button"
          aria-pressed={browserOpen}
          onClick={() => set({ browserOpen: !browserOpen, terminalFolded: false })}
        >
          {t`Browser`}
        </Button>
      )}
      <button
        type="button"
        aria-pressed={readerMode}
        onClick={() => changeSettings({ readerMode: !readerMode })}
        className="sr-only bg-inverse px-2 text-on-inverse focus-visible:not-sr-only"
      >
        {t`Screen reader mode`}
      </button>
    </>
  );
}

function showTerminal(host: string): void {
  useDock.getState().set({ terminalHost: host, terminalFolded: false, terminalInUse: true, sheet: 'terminal' });
  // The menu holds the focus until it has closed.
  setTimeout(() => document.dispatchEvent(new CustomEvent('swarmscope:focus-terminal')));
}

function hostSections(current: string): MenuSection[] {
  const items = (useCluster.getState().snapshot?.machines ?? []).map(({ name, power, role, isLeader }) => ({
    label: name,
    description: !power
      ? t`Powered off`
      : isLeader
        ? t`Leader`
        : role === 'manager'
          ? t`Manager`
          : role === 'worker'
            ? t`Worker`
            : t`Not in the swarm`,
    checked: name === current,
    disabled: !power,
    onAction: () => showTerminal(name),
  }));
  return [{ title: t`Open a terminal on`, selection: 'single', items }];
}
