/** The items of the workspace's two menus: all files by folder, and what can be done with the file in front. */
import { t } from '@lingui/core/macro';
import { Folder } from 'lucide-react';
import type { MenuItem, MenuSection } from '../../components/menu.tsx';
import { fileNameOf } from '../../state/bypassed-drafts.ts';
import {
  chooseFile,
  discardDraft,
  draftOf,
  nameIn,
  openAtTerminal,
  unsavedFiles,
  useWorkspace,
} from '../../state/workspace.ts';
import { restoreFile, useDeletedFiles } from './file-actions.ts';

/** The folder's own files come first. Each folder below it is a submenu, whatever its depth. */
export function allFilesMenu(names: readonly string[]): MenuSection[] {
  const state = useWorkspace.getState();
  const unsaved = unsavedFiles(state);
  const noteOn = (some: readonly string[]): Pick<MenuItem, 'description'> =>
    some.some((name) => unsaved.includes(name)) ? { description: t`Not saved` } : {};
  const itemOf = (name: string): MenuItem => ({
    label: fileNameOf(name) || t`Untitled`,
    isName: true,
    checked: name === state.file,
    ...noteOn([name]),
    onAction: () => chooseFile(name),
  });
  const byFolder = Map.groupBy(names, (name) => name.slice(0, name.lastIndexOf('/') + 1));
  const folders = [...byFolder]
    .filter(([folder]) => folder !== '')
    .sort(([a], [b]) => a.localeCompare(b))
    .map(([label, some]) => ({ label, isName: true, icon: Folder, ...noteOn(some), submenu: some.map(itemOf) }));
  return [{ selection: 'single', items: (byFolder.get('') ?? []).map(itemOf) }, { items: folders }];
}

/** `ask` is null while `nano` or `vi` has the file open, which would write it again under its old name. */
export function fileMenu(ask: ((what: 'rename' | 'delete', file: string) => void) | null): MenuSection[] {
  const state = useWorkspace.getState();
  const { host, folder, file, files } = state;
  const draft = file === null ? undefined : draftOf(state, file);
  const disabled = ask === null || file === null || !Object.hasOwn(files, file);
  const restoring = useDeletedFiles.getState().deleted.flatMap((gone, index): MenuItem | [] => {
    const name = gone.host === host && nameIn(folder, gone.path);
    return name ? { id: String(index), label: t`Restore ${name}`, onAction: () => void restoreFile(gone) } : [];
  });
  return [
    {
      ...(file && { title: file }),
      items: [
        { label: t`Rename…`, disabled, onAction: () => ask?.('rename', file!) },
        { label: t`Delete…`, disabled, onAction: () => ask?.('delete', file!) },
        { label: t`Discard this file's changes`, disabled: !draft, onAction: () => draft && discardDraft(draft) },
      ],
    },
    {
      title: `${host}:${folder}`,
      items: [...restoring, { label: t`Show the terminal's folder`, onAction: () => void openAtTerminal() }],
    },
  ];
}
