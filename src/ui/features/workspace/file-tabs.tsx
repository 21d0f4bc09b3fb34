/** The top row of the workspace: the folder's files as tabs, New file, and a menu with every file. */
import { t } from '@lingui/core/macro';
import { Ellipsis, Plus } from 'lucide-react';
import { type JSX, type ReactNode, useEffect, useRef, useState } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { IconButton } from '../../components/button.tsx';
import { Menu, type MenuSection } from '../../components/menu.tsx';
import { TabList } from '../../components/tabs.tsx';
import { isPhoneNow } from '../../state/breakpoints.ts';
import { useCapability } from '../../state/capabilities.ts';
import {
  chooseFile,
  discardDraft,
  draftOf,
  openAtTerminal,
  openWorkspace,
  unsavedFiles,
  useWorkspace,
  type WorkspaceState,
} from '../../state/workspace.ts';
import { NamePrompt } from './prompts.tsx';

export const FILE_PANEL_ID = 'workspace-file';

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
  const hasFolders = useCapability('shells');
  const [isNaming, setNaming] = useState(false);
  const row = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: another tab is in front, or it has moved.
  useEffect(() => {
    row.current?.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [file, names]);
  const labelOf = (name: string): JSX.Element => (
    <span translate="no" className={failing.includes(name) ? 'text-danger underline decoration-wavy' : ''}>
      {name || t`Untitled`}
      {unsaved.includes(name) && <span role="img" aria-label={t`Not saved`} className={UNSAVED_DOT} />}
    </span>
  );
  const create = (name: string): void => {
    setNaming(false);
    if (name !== '') void openWorkspace({ file: name });
    else row.current?.querySelector<HTMLElement>('[data-new-file]')?.focus();
  };
  return (
    <>
      <div
        ref={row}
        className="flex h-11 flex-none items-center gap-0.5 border-b border-line pr-1.5 pl-2 in-data-projected:h-7 phone:h-12"
      >
        {file !== null && (
          <TabList
            name={t`Files`}
            // An id may hold no space, and a file's name may.
            tabs={names.map((name) => ({ id: encodeURIComponent(name), label: labelOf(name) }))}
            active={encodeURIComponent(file)}
            // The arrow keys leave the focus in the row, and a phone would open its keyboard.
            onChange={(id, isClick) => chooseFile(decodeURIComponent(id), isClick && !isPhoneNow() ? {} : null)}
            controls={FILE_PANEL_ID}
            size="plain"
            className="min-w-0 overflow-x-auto [scrollbar-width:none]"
          />
        )}
        {hasFolders && (
          <IconButton data-new-file icon={Plus} aria-label={t`New file`} onClick={() => setNaming(true)} />
        )}
        <span className="flex-1" />
        {hasFolders && <Menu variant="quiet" icon={Ellipsis} aria-label={t`All files`} sections={menuSections} />}
        {children}
      </div>
      {isNaming && <NamePrompt label={t`Name of the new file`} action={t`Create`} name="" onAnswer={create} />}
    </>
  );
}

const UNSAVED_DOT = 'ml-1.5 inline-block size-1.5 rounded-full bg-current align-middle';

function menuSections(): MenuSection[] {
  const state = useWorkspace.getState();
  const { host, folder, file } = state;
  const draft = file === null ? undefined : draftOf(state, file);
  const files = namesIn(state).map((name) => ({
    label: name || t`Untitled`,
    isName: true,
    checked: name === file,
    onAction: () => chooseFile(name),
  }));
  const actions = [
    { label: t`Show the terminal's folder`, onAction: () => void openAtTerminal() },
    { label: t`Discard this file's changes`, disabled: !draft, onAction: () => draft && discardDraft(draft) },
  ];
  return [{ title: `${host}:${folder}`, selection: 'single', items: files }, { items: actions }];
}
