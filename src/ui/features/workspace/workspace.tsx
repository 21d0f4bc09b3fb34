/** The workspace: a folder's files as tabs, the editor for the one in front, and a footer. */

import { t } from '@lingui/core/macro';
import { Globe, Minimize2 } from 'lucide-react';
import { type JSX, type ReactNode, useEffect, useState } from 'react';
import { Button, CloseButton } from '../../components/button.tsx';
import { useChecklist } from '../../state/checklist.ts';
import { useCluster } from '../../state/cluster-store.ts';
import { showTab } from '../../state/dock.ts';
import { useDocumentInFront } from '../../state/open-editors.ts';
import { showBrowserInColumn } from '../../state/requested-page.ts';
import { requestTerminalFocus } from '../../state/terminal-sessions.ts';
import { throttled } from '../../state/throttle.ts';
import { onTerminalOutput } from '../../state/worker-client.ts';
import { closeWorkspace, pathIn, refreshFiles, setBrowserInColumn, useWorkspace } from '../../state/workspace.ts';
import { EditorPane } from './editor-pane.tsx';
import { FILE_PANEL_ID, FileTabs } from './file-tabs.tsx';
import { Footer } from './footer.tsx';
import { showFollowedFiles } from './inside/followed-file.ts';
import { markErrors } from './mark-errors.ts';

interface WorkspaceProps {
  /** It is a tab of the dock, and fills a window that has no room for one. Otherwise it fills its column. */
  isTab: boolean;
  /** Stands below the editor. */
  panel?: ReactNode;
  /** The footer's buttons. `nano` and `vi` show their keys in that place. */
  actions?: ReactNode;
  /** The Browser, which a column has as a further tab. */
  browser?: ReactNode;
}

const AS_TAB = 'fixed inset-0 z-40 desktop:not-low:absolute desktop:not-low:z-10';

export function Workspace({ isTab, panel, actions, browser }: WorkspaceProps): JSX.Element {
  const host = useWorkspace((state) => state.host);
  const folder = useWorkspace((state) => state.folder);
  const file = useWorkspace((state) => state.file);
  const isListed = useWorkspace(({ files }) => file !== null && Object.hasOwn(files, file));
  const showsBrowser = useWorkspace((state) => state.showsBrowser);
  const opened = useDocumentInFront();
  const hasRead = useFreshFiles();
  useEffect(showFollowedFiles, []);
  const title = opened?.name || t`Untitled`;
  const program = opened?.program;
  const close = (): void => {
    closeWorkspace();
    requestTerminalFocus();
  };
  const toggleBrowser = (): void => (showsBrowser ? setBrowserInColumn(false) : showBrowserInColumn());
  return (
    <section
      data-editor
      data-program={program}
      aria-label={program ? t`${program} ${title} on ${host}` : t`Files on ${host}`}
      onFocus={() => void refreshFiles()}
      className={`group/workspace flex flex-col bg-card ${isTab ? AS_TAB : 'min-h-0 flex-1'}`}
    >
      <FileTabs>
        {browser && (
          <Button variant="quiet" size="small" icon={Globe} aria-pressed={showsBrowser} onClick={toggleBrowser}>
            {t`Browser`}
          </Button>
        )}
        {/* An editor that fills the window covers the tabs, and the lesson that says what to write. */}
        {isTab && (
          <Button
            variant="quiet"
            icon={Minimize2}
            aria-label={t`Show the page`}
            className="desktop:not-low:hidden"
            onClick={() => showTab('terminal')}
          />
        )}
        {!opened && <CloseButton size="small" aria-label={t`Close the editor`} onClick={close} />}
      </FileTabs>
      {browser}
      {showsBrowser ? (
        <div id={FILE_PANEL_ID} hidden />
      ) : file !== null && (hasRead || isListed || opened) ? (
        <EditorPane
          key={opened?.id ?? `${host}:${pathIn(folder, file)}`}
          file={file}
          opened={opened}
          panel={panel}
          actions={actions}
        />
      ) : (
        <>
          <p className="grid flex-1 place-content-center px-6 text-center text-t2">
            {hasRead && t`${folder} on ${host} has no files yet. Press + to make one.`}
          </p>
          {panel}
          <Footer status="">{actions}</Footer>
        </>
      )}
    </section>
  );
}

const REFRESH_MS = 300;

/** Reads the folder and marks its errors whenever a command may have changed them. Returns true once it has been read. */
function useFreshFiles(): boolean {
  const [hasRead, setHasRead] = useState(false);
  useEffect(() => {
    const read = (): Promise<void> => refreshFiles().then(markErrors);
    void read().then(() => setHasRead(true));
    const refresh = throttled<void>(() => void read(), REFRESH_MS);
    const stops = [
      onTerminalOutput(() => refresh()),
      useCluster.subscribe(({ eventsVersion, snapshot }, before) => {
        if (eventsVersion !== before.eventsVersion || snapshot?.commands !== before.snapshot?.commands) refresh();
      }),
      useWorkspace.subscribe(({ files }, before) => files !== before.files && refresh()),
      useChecklist.subscribe(({ checklist, chosen }, before) => {
        if (checklist !== before.checklist || chosen !== before.chosen) refresh();
      }),
      refresh.cancel,
    ];
    return () => {
      for (const stop of stops) stop();
    };
  }, []);
  return hasRead;
}
