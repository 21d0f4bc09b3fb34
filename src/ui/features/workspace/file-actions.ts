/** Creates, renames, deletes and restores the workspace's files. None of these replaces a file. */
import { t } from '@lingui/core/macro';
import { create } from 'zustand';
import { onNewSession } from '../../state/cluster-store.ts';
import { call } from '../../state/worker-client.ts';
import {
  type Draft,
  draftOf,
  keepDraft,
  noteMoved,
  noteSaved,
  openWorkspace,
  pathIn,
  setStatus,
  useWorkspace,
} from '../../state/workspace.ts';

/** `text` is what the host had, and `unsaved` what the editor had instead. */
export interface DeletedFile extends Draft {
  unsaved: string | undefined;
}

/** The deleted files of all folders and hosts, the latest first. */
export const useDeletedFiles = create<{ deleted: readonly DeletedFile[] }>()(() => ({ deleted: [] }));

onNewSession(() => useDeletedFiles.setState({ deleted: [] }));

/** Shows a failed call as the workspace's status. */
const reporting =
  <Args extends unknown[]>(action: (...args: Args) => Promise<void>) =>
  (...args: Args): Promise<void> =>
    action(...args).catch((error: Error) => setStatus(error.message));

/** Writes an empty file, or opens the one of that name. */
export const createFile = reporting(async (name: string) => {
  const { host, folder } = useWorkspace.getState();
  const found = await call({ call: 'folder', host, folder, file: name });
  if (found.file === null || name.endsWith('/')) return setStatus(t`${name} is a folder. Name a file in it.`);
  const empty = { host, path: pathIn(found.folder, found.file), text: '' };
  const exists = Object.hasOwn(found.files ?? {}, found.file);
  const { failure } = exists ? { failure: null } : await call({ call: 'write-file', ...empty, isNew: true });
  if (failure !== null) return setStatus(failure);
  await openWorkspace({ file: name });
});

export const renameFile = reporting(async (file: string, to: string) => {
  const state = useWorkspace.getState();
  const { host, folder } = state;
  // A file that has not been saved yet has its name too.
  if (to !== file && draftOf(state, to)) return setStatus(t`${to} exists already.`);
  const { failure, name } = await call({ call: 'move-file', host, folder, file, to });
  if (failure === null) noteMoved({ host, folder }, file, name);
  setStatus(failure ?? '');
});

export const deleteFile = reporting(async (file: string) => {
  const state = useWorkspace.getState();
  const { host, folder, files } = state;
  const { failure } = await call({ call: 'move-file', host, folder, file, to: null });
  if (failure !== null) return setStatus(failure);
  const gone = { host, path: pathIn(folder, file), text: files[file] ?? '', unsaved: draftOf(state, file)?.text };
  useDeletedFiles.setState(({ deleted }) => ({ deleted: [gone, ...deleted] }));
  noteMoved({ host, folder }, file, null);
  setStatus(t`Deleted ${file}. The file menu restores it.`);
});

export const restoreFile = reporting(async (gone: DeletedFile) => {
  const { unsaved, ...saved } = gone;
  const { failure } = await call({ call: 'write-file', ...saved, isNew: true });
  if (failure !== null) return setStatus(failure);
  useDeletedFiles.setState(({ deleted }) => ({ deleted: deleted.filter((other) => other !== gone) }));
  noteSaved(saved);
  if (unsaved !== undefined) keepDraft({ ...saved, text: unsaved });
  await openWorkspace({ file: saved.path });
});
