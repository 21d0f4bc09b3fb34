/** The dock, the panel below the view: a host's terminal, with the editor or the Browser in front of or beside it. */

import { t } from '@lingui/core/macro';
import { ChevronDown, ChevronUp } from 'lucide-react';
import { type JSX, type ReactNode, Suspense, useEffect } from 'react';
import { flushSync } from 'react-dom';
import { Button, IconButton } from '../../components/button.tsx';
import { ErrorBoundary } from '../../components/error-boundary.tsx';
import { lazyAfter } from '../../components/lazy.tsx';
import { useHasLesson } from '../../state/activity/activity.ts';
import { WIDE } from '../../state/breakpoints.ts';
import { clusterShown, engineRuns } from '../../state/cluster-shown.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { showTerminal, useDock } from '../../state/dock.ts';
import { firstPaint } from '../../state/first-paint.ts';
import { useMedia } from '../../state/hooks.ts';
import { showDocumentOf, useDocumentInFront, useEditors } from '../../state/open-editors.ts';
import { useTerminalHost } from '../../state/terminal-host.ts';
import { ensureSession, requestTerminalFocus, sendInput } from '../../state/terminal-sessions.ts';
import { useIsWorkspaceShown } from '../../state/workspace.ts';
import { BrowserWindow } from './browser/lazy-window.ts';
import { DockTabs } from './dock-tabs.tsx';
import { PinnedCommand, usePinnedCommand } from './pinned-command.tsx';
import { SuggestedCommands } from './suggested-commands.tsx';
import { WaitNotice } from './wait-notice.tsx';

const PreviewOfLine = lazyAfter(engineRuns, async () => ({
  default: (await import('./preview-of-line.tsx')).PreviewOfLine,
}));
// The terminal gets ready while the worker forms the cluster.
const TerminalBody = lazyAfter(clusterShown, loadTerminal);

/** Loads the terminal's code. */
export async function loadTerminal(): Promise<typeof import('./terminal-body.tsx')> {
  const [body] = await Promise.all([import('./terminal-body.tsx'), import('./xterm-view.ts')]);
  return body;
}

interface TerminalPanelProps {
  /** Only the header is shown. */
  folded?: boolean;
  /** Absent where the panel cannot be folded. */
  onFold?: (folded: boolean) => void;
  /** The button that raises and lowers the panel. */
  heightButton?: ReactNode;
  /** The workspace, in a layout that has no column for it. */
  editor?: ReactNode;
  /** The splitter that sizes the panel. */
  children?: ReactNode;
}

export function TerminalPanel(props: TerminalPanelProps) {
  const { folded = false, onFold, heightButton, editor, children } = props;
  const host = useTerminalHost();
  const { isCovered } = useOtherTab();
  const hasLesson = useHasLesson();
  const pinned = usePinnedCommand(folded || isCovered ? null : host);
  return (
    <section aria-label={t`Terminals`} className="relative flex h-full flex-col bg-terminal">
      {children}
      <div
        id="terminal-tabs"
        data-theme="dark"
        className="flex h-9 flex-none items-center gap-1 px-2 text-t1 phone:h-auto phone:min-h-12 phone:flex-wrap phone:gap-0 phone:px-1"
      >
        {host && <DockTabs host={host} isCovered={isCovered} />}
        {pinned && (
          <PinnedCommand
            command={pinned}
            className="truncate px-2 text-small phone:order-[10000] phone:basis-full phone:px-1"
          />
        )}
        {host && hasLesson && <PromptButton isShown={folded} />}
        {host && !hasLesson && (
          <SuggestedCommands
            host={host}
            className={folded || isCovered ? '' : 'phone:order-last phone:mb-1 phone:basis-full phone:justify-start'}
          />
        )}
        {heightButton}
        {/* A phone's keyboard has no Ctrl key. */}
        {host && !folded && !isCovered && (
          <Button variant="quiet" size="small" className="desktop:hidden" onClick={() => sendInput(host, '\x03')}>
            {t`Ctrl+C`}
          </Button>
        )}
        {onFold && (
          <IconButton
            size="small"
            icon={folded ? ChevronUp : ChevronDown}
            aria-label={folded ? t`Show the terminal` : t`Hide the terminal`}
            onClick={() => onFold(!folded)}
            className="ml-auto"
          />
        )}
      </div>
      <TerminalContent host={host} editor={editor} className={folded ? 'hidden' : 'min-h-0 flex-1'} />
    </section>
  );
}

/** Returns whether the editor or the Browser is open beside the terminal, or in front of it. */
export function useOtherTab(): { isBeside: boolean; isCovered: boolean } {
  const hasOtherTab = useDock(({ tab }) => tab !== 'terminal');
  const isWide = useMedia(WIDE);
  const isBeside = useDock((state) => state.sideBySide) && isWide && hasOtherTab;
  return { isBeside, isCovered: hasOtherTab && !isBeside };
}

/** The panel without its bar: the host's terminal, and the editor or the Browser. */
export function TerminalContent(props: { host: string | null; editor: ReactNode; className: string }): JSX.Element {
  const { host, editor, className } = props;
  const tab = useDock((state) => state.tab);
  const { isBeside, isCovered } = useOtherTab();
  const sessionNumber = useCluster((state) => state.sessionNumber);
  const isEngineLoading = useCluster((state) => state.isRecorded);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new cluster needs a new session.
  useEffect(() => {
    let isCurrent = true;
    void firstPaint.then(() => host && isCurrent && ensureSession(host));
    return () => {
      isCurrent = false;
    };
  }, [host, sessionNumber]);
  return (
    <section id="terminal" aria-label={host ? t`Terminal of ${host}` : t`Terminal`} className={`relative ${className}`}>
      {/* A covered terminal keeps its size, because it counts its columns. */}
      <div
        data-theme="dark"
        className={`absolute inset-y-0 left-0 flex flex-col text-t1 ${isBeside ? 'w-1/2' : 'w-full'} ${isCovered ? 'invisible' : ''}`}
      >
        <div className="relative min-h-0 flex-1">{host && <TerminalBody host={host} />}</div>
        {isEngineLoading && (
          <p className="pointer-events-none absolute bg-terminal px-4 font-mono text-small text-t2">{t`Loading the simulator`}</p>
        )}
        {host && <WaitNotice host={host} />}
        <PreviewOfLine host={host} />
        {host && <EditorNotice host={host} />}
      </div>
      {tab !== 'terminal' && (
        <section
          aria-label={tab === 'browser' ? t`Browser window` : t`Editor`}
          data-dock-tab
          className={`absolute inset-y-0 right-0 bg-card ${isBeside ? 'w-1/2' : 'w-full'}`}
        >
          <Suspense fallback={null}>
            <ErrorBoundary resetKey={tab}>
              {tab === 'browser' && <BrowserWindow />}
              {tab === 'editor' && editor}
            </ErrorBoundary>
          </Suspense>
        </section>
      )}
    </section>
  );
}

/** Lessons suggest no commands, which could distract from their goals. A phone shows this prompt instead. */
function PromptButton({ isShown }: { isShown: boolean }): ReactNode {
  const startTyping = (): void => {
    // A phone opens its keyboard only if the focus moves during the tap.
    flushSync(() => showTerminal());
    requestTerminalFocus();
  };
  return (
    <div className="min-w-0 flex-1">
      {isShown && (
        <button
          type="button"
          onClick={startTyping}
          className="h-11 w-full truncate px-2 text-left font-mono text-small text-t2 desktop:hidden"
        >
          <span aria-hidden="true">$ </span>
          {t`Type a command`}
        </button>
      )}
    </div>
  );
}

/** The shell shows no prompt while it waits for its editor, and would look dead if that were out of sight. */
function EditorNotice({ host }: { host: string }): JSX.Element | null {
  const waiting = useEditors(({ documents }) => documents.findLast((document) => document.host === host));
  const inFront = useDocumentInFront();
  const isShown = useIsWorkspaceShown();
  if (!waiting || (isShown && waiting === inFront)) return null;
  const { program } = waiting;
  return (
    <Button variant="inverse" className="absolute bottom-1 left-4" onClick={() => showDocumentOf(host)}>
      {t`${program} has a file open in the editor.`}
    </Button>
  );
}
