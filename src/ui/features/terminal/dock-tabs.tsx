/** The tabs of the dock, the panel below the view: a host's terminal, the editor and the Browser. */

import { t } from '@lingui/core/macro';
import { Columns2 } from 'lucide-react';
import type { JSX } from 'react';
import { Button } from '../../components/button.tsx';
import { Menu, type MenuSection } from '../../components/menu.tsx';
import { WIDE } from '../../state/breakpoints.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { setSideBySide, showTab, showTerminal, useDock } from '../../state/dock.ts';
import { useMedia } from '../../state/hooks.ts';
import { showDocumentOf } from '../../state/open-editors.ts';
import { showBrowser } from '../../state/requested-page.ts';
import { changeSettings, useSettings } from '../../state/settings.ts';
import { requestTerminalFocus } from '../../state/terminal-sessions.ts';
import {
  chooseFile,
  closeWorkspace,
  openWorkspace,
  setBrowserInColumn,
  useIsWorkspaceShown,
  useWorkspace,
} from '../../state/workspace.ts';

interface DockTabsProps {
  host: string;
  /** Another tab is in front of the terminal. */
  isCovered: boolean;
}

export function DockTabs({ host, isCovered }: DockTabsProps): JSX.Element {
  const hasShells = useCapability('shells');
  const hasTraffic = useCapability('traffic');
  const isWide = useMedia(WIDE);
  const readerMode = useSettings((state) => state.readerMode);
  const hostButtonProps = {
    variant: 'quiet',
    size: 'small',
    translate: 'no',
    'aria-label': t`Terminal host: ${host}`,
  } as const;
  return (
    <>
      {!hasShells || isCovered ? (
        <Button
          {...hostButtonProps}
          aria-label={hasShells ? hostButtonProps['aria-label'] : undefined}
          className={isCovered ? '' : 'font-semibold text-t1!'}
          onClick={() => openTerminal(host)}
        >
          {/* A watched swarm's terminal moves to another manager in a fail-over, so only its prompt names one. */}
          {hasShells ? host : t`Terminal`}
        </Button>
      ) : (
        <Menu
          {...hostButtonProps}
          placement="top start"
          sections={() => hostSections(host)}
          className="font-semibold text-t1!"
        >
          {host}
        </Menu>
      )}
      <EditorTab />
      {hasTraffic && <BrowserTab />}
      {isWide && <SideBySideButton />}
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

/** A second click on an open tab goes back to the terminal. */
function BrowserTab(): JSX.Element {
  const isInDock = useDock((state) => state.tab === 'browser' && !state.isFolded && !state.isYielding);
  const isInColumn = useWorkspace((state) => state.showsBrowser);
  const isOpen = isInDock || isInColumn;
  const leave = (): void => (isInColumn ? setBrowserInColumn(false) : showTab('terminal'));
  return (
    <Button variant="quiet" size="small" aria-pressed={isOpen} onClick={isOpen ? leave : showBrowser}>
      {t`Browser`}
    </Button>
  );
}

/** Opens and closes the workspace. A real swarm has no folders, so only a program can open a file there. */
function EditorTab(): JSX.Element | null {
  const isShown = useIsWorkspaceShown();
  const hasShells = useCapability('shells');
  const isOpen = useWorkspace((state) => state.isOpen);
  const open = async (): Promise<void> => {
    await openWorkspace();
    const { file, hasColumn } = useWorkspace.getState();
    if (file !== null && hasColumn) chooseFile(file, {});
  };
  const leave = (): void => (useWorkspace.getState().hasColumn ? closeWorkspace() : showTab('terminal'));
  if (!hasShells && !isOpen) return null;
  return (
    <Button variant="quiet" size="small" aria-pressed={isShown} onClick={isShown ? leave : open}>
      {t`Editor`}
    </Button>
  );
}

function SideBySideButton(): JSX.Element | null {
  const sideBySide = useDock((state) => state.sideBySide);
  const hasSecondTab = useDock((state) => state.tab !== 'terminal' && !state.isFolded && !state.isYielding);
  if (!hasSecondTab) return null;
  return (
    <Button
      variant="quiet"
      size="small"
      icon={Columns2}
      aria-pressed={sideBySide}
      onClick={() => setSideBySide(!sideBySide)}
    >
      {t`Beside the terminal`}
    </Button>
  );
}

function openTerminal(host: string): void {
  showTerminal(host);
  // The menu holds the focus until it has closed.
  setTimeout(requestTerminalFocus);
}

function roleText(role: string | null, isLeader: boolean): string {
  if (isLeader) return t`Leader`;
  if (role === 'manager') return t`Manager`;
  return role === 'worker' ? t`Worker` : t`Not in the swarm`;
}

function hostSections(current: string): MenuSection[] {
  const items = (useCluster.getState().snapshot?.machines ?? []).map(({ name, power, role, isLeader }) => ({
    label: name,
    isName: true,
    description: power ? roleText(role, isLeader) : t`Powered off`,
    checked: name === current,
    disabled: !power,
    onAction: () => {
      openTerminal(name);
      // A host whose shell waits for its editor has nothing else to show.
      showDocumentOf(name);
    },
  }));
  return [{ title: t`Open a terminal on`, selection: 'single', items }];
}
