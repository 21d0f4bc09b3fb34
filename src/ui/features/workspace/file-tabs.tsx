/** The top row of the workspace: the files that fit as tabs, a menu with all of them, New file, and the file's menu. */
import { t } from '@lingui/core/macro';
import { Ellipsis, FolderOpen, Plus } from 'lucide-react';
import { type JSX, type ReactNode, useRef, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { IconButton } from '../../components/button.tsx';
import { Menu } from '../../components/menu.tsx';
import { TabList } from '../../components/tabs.tsx';
import { isPhoneNow, useIsPhone } from '../../state/breakpoints.ts';
import { useCapability } from '../../state/capabilities.ts';
import { useDocumentInFront } from '../../state/open-editors.ts';
import {
  chooseFile,
  setBrowserInColumn,
  unsavedFiles,
  useWorkspace,
  type WorkspaceState,
} from '../../state/workspace.ts';
import { useElementSize } from '../../views/shared/element-size.ts';
import { useMeasure } from '../../views/shared/measure.ts';
import { createFile, deleteFile, renameFile } from './file-actions.ts';
import { allFilesMenu, fileMenu } from './file-menus.ts';
import { fittingTabs, tabLabel } from './fitting-tabs.ts';
import { DeletePrompt, NamePrompt } from './prompts.tsx';

export const FILE_PANEL_ID = 'workspace-file';

type Prompt = { what: 'create' } | { what: 'rename' | 'delete'; file: string };

const namesIn = (state: WorkspaceState): string[] => [
  ...new Set([...Object.keys(state.files), ...unsavedFiles(state), ...(state.file === null ? [] : [state.file])]),
];

const failingFiles = ({ marks }: WorkspaceState): string[] =>
  Object.values(marks).flatMap((some) => some.flatMap(({ file, message }) => (message ? file : [])));

export function FileTabs({ children }: { children: ReactNode }): JSX.Element {
  const names = useWorkspace(useShallow(namesIn));
  const unsaved = useWorkspace(useShallow(unsavedFiles));
  const failing = useWorkspace(useShallow(failingFiles));
  const file = useWorkspace((state) => state.file);
  const showsBrowser = useWorkspace((state) => state.showsBrowser);
  const hasFolders = useCapability('shells');
  const isInProgram = useDocumentInFront() !== undefined;
  const [prompt, setPrompt] = usePrompt();
  const [strip, { width }] = useElementSize<HTMLDivElement>();
  const shown = useShownTabs(names, [...failing, ...unsaved], width);
  const newButton = useRef<HTMLButtonElement>(null);
  const menuButton = useRef<HTMLButtonElement>(null);
  const labelOf = (name: string): JSX.Element => (
    <span translate="no" title={name} className={failing.includes(name) ? 'text-danger underline decoration-wavy' : ''}>
      {tabLabel(name, names) || t`Untitled`}
      {unsaved.includes(name) && <span role="img" aria-label={t`Not saved`} className={UNSAVED_DOT} />}
    </span>
  );
  // An open menu keeps the focus to itself.
  const askAfterMenu = (what: 'rename' | 'delete', file: string): void =>
    void requestAnimationFrame(() => setPrompt({ what, file }));
  const endPrompt = (): void => {
    (prompt?.what === 'create' ? newButton : menuButton).current?.focus();
    setPrompt(null);
  };
  return (
    <>
      <div className="flex h-11 flex-none items-center gap-0.5 border-b border-line pr-1.5 pl-2 in-data-projected:h-7 phone:h-12">
        <div ref={strip} className="flex min-w-0 flex-1 items-center">
          {file !== null && (
            <TabList
              name={t`Files`}
              // An id may hold no space, and a file's name may.
              tabs={shown.map((name) => ({ id: encodeURIComponent(name), label: labelOf(name) }))}
              active={encodeURIComponent(file)}
              // The arrow keys leave the focus in the row, and a phone would open its keyboard.
              onChange={(id, isClick) => chooseFile(decodeURIComponent(id), isClick && !isPhoneNow() ? {} : null)}
              controls={FILE_PANEL_ID}
              size="plain"
              className={`min-w-0 overflow-x-auto [scrollbar-width:none] ${showsBrowser ? BEHIND_BROWSER : ''}`}
            />
          )}
          {shown.length < names.length && (
            <Menu
              variant="quiet"
              size="small"
              icon={FolderOpen}
              chevron={false}
              aria-label={t`All files`}
              tooltip={t`All files`}
              className="px-1.5!"
              sections={() => allFilesMenu(names)}
            >
              {String(names.length)}
            </Menu>
          )}
          {hasFolders && (
            <IconButton
              ref={newButton}
              size="small"
              icon={Plus}
              aria-label={t`New file`}
              onClick={() => setPrompt({ what: 'create' })}
            />
          )}
        </div>
        {hasFolders && (
          <Menu
            ref={menuButton}
            variant="quiet"
            size="small"
            icon={Ellipsis}
            aria-label={t`File menu`}
            sections={() => fileMenu(isInProgram ? null : askAfterMenu)}
          />
        )}
        {children}
      </div>
      {prompt && <FilePrompt key={prompt.what} prompt={prompt} onEnd={endPrompt} />}
    </>
  );
}

/** The Browser is in front, so no file looks chosen. */
const BEHIND_BROWSER = '*:aria-selected:bg-transparent! *:text-t2! *:[-webkit-text-stroke:0]!';
const UNSAVED_DOT = 'ml-1.5 inline-block size-1.5 rounded-full bg-current align-middle';

/** A question about a file ends when another comes to the front, so that its answer cannot hit the wrong one. */
function usePrompt(): [Prompt | null, (prompt: Prompt | null) => void] {
  const place = useWorkspace(({ host, folder, file }) => `${host}:${folder}/${file}`);
  const [asked, setAsked] = useState<{ prompt: Prompt; place: string } | null>(null);
  if (asked && asked.prompt.what !== 'create' && asked.place !== place) setAsked(null);
  const ask = (prompt: Prompt | null): void => {
    // The Browser covers the file, and the status that says why a change has failed.
    setBrowserInColumn(false);
    setAsked(prompt && { prompt, place });
  };
  return [asked?.prompt ?? null, ask];
}

function FilePrompt({ prompt, onEnd }: { prompt: Prompt; onEnd(): void }): JSX.Element {
  // An empty name and `false` cancel.
  const answering =
    <Answer,>(action: (answer: Answer) => Promise<void>) =>
    (answer: Answer): void => {
      onEnd();
      if (answer) void action(answer);
    };
  if (prompt.what === 'create')
    return <NamePrompt label={t`Name of the new file`} action={t`Create`} name="" onAnswer={answering(createFile)} />;
  const { what, file } = prompt;
  if (what === 'delete') return <DeletePrompt file={file} onAnswer={answering(() => deleteFile(file))} />;
  return (
    <NamePrompt label={t`New name`} action={t`Rename`} name={file} onAnswer={answering((to) => renameFile(file, to))} />
  );
}

/** In pixels: a tab's padding, New file with room for an unsaved file's dot, and the menu of all files. */
const WIDTHS = { desktop: { padding: 16, add: 36, all: 46 }, phone: { padding: 14, add: 56, all: 46 } } as const;

/** The files that were in front last keep their tabs, and then come the `urgent` ones. */
function useShownTabs(names: readonly string[], urgent: readonly string[], width: number): string[] {
  const file = useWorkspace((state) => state.file);
  const [recent, setRecent] = useState<readonly string[]>([]);
  if (file !== null && recent[0] !== file) setRecent([file, ...recent.filter((name) => name !== file)]);
  const measure = useMeasure();
  const { padding, add, all } = WIDTHS[useIsPhone() ? 'phone' : 'desktop'];
  const widthOf = (name: string): number => padding + measure(tabLabel(name, names) || t`Untitled`, 13, 500);
  const fitting = (free: number): string[] => fittingTabs(names, [...recent, ...urgent], free, widthOf);
  const whole = fitting(width - add);
  return whole.length === names.length ? whole : fitting(width - add - all);
}
