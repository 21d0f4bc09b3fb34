/** Answers the calls with which the workspace lists, checks, writes and moves the files of a host's folder. */
import { t } from '@lingui/core/macro';
import { examine } from '../../cli/editor/editor.ts';
import { CallError } from '../../protocol/call-error.ts';
import { isWithin } from '../../protocol/host-files.ts';
import { nameOf, parentOf, resolvePath } from '../../shell/os/paths.ts';
import type { FileSystem } from '../../shell/process.ts';
import { HOME } from '../../shell/shell.ts';
import { listFolder } from '../terminals/folder-listing.ts';
import { type HostTerminal, withHome } from '../terminals/host-terminal.ts';
import type { Handler, SessionContext } from './session-context.ts';

/** A host that is powered off can still be read, so that a fault does not take the files out of the editor. */
export async function reach(
  session: SessionContext,
  host: string,
): Promise<{ terminal: HostTerminal; files: FileSystem }> {
  const { loaded } = session.current();
  const runner = await loaded.unlessReplaced(loaded.commands());
  const terminal = loaded.terminals?.open(host);
  if (!terminal) throw new CallError(t`The host ${host} does not exist yet.`);
  return { terminal, files: runner.host(host)!.files };
}

const nameBelow = (folder: string, path: string): string => path.slice(folder === '/' ? 1 : folder.length + 1);

export const readFolder: Handler<'folder'> = async (session, { host, folder: wanted = '.', file, known }) => {
  const { terminal, files } = await reach(session, host);
  const start = resolvePath(terminal.shell?.cwd ?? HOME, withHome(wanted));
  const path = file === undefined ? null : resolvePath(start, withHome(file));
  if (path !== null && files.isDirectory(path)) return { folder: start, file: null, ...listFolder(files, start, null) };
  const folder = path === null || isWithin(path, start) ? start : parentOf(path);
  const name = path === null ? null : nameBelow(folder, path);
  const listing = listFolder(files, folder, name);
  return { folder, file: name, stamp: listing.stamp, files: listing.stamp === known ? null : listing.files };
};

export const writeFile: Handler<'write-file'> = async (session, { host, path, text, isNew }) => {
  const { terminal, files } = await reach(session, host);
  return { failure: isNew && files.read(path) !== null ? t`${path} exists already.` : terminal.writeFile(path, text) };
};

export const moveFile: Handler<'move-file'> = async (session, { host, folder, file, to }) => {
  const { terminal } = await reach(session, host);
  const path = resolvePath(folder, file);
  if (to === null) return { failure: terminal.moveFile(path, null), name: null };
  // As with `mv`, a name that ends in a slash is the folder to move to.
  const target = resolvePath(folder, withHome(to.endsWith('/') ? to + nameOf(path) : to));
  if (!isWithin(target, folder)) return { failure: t`${target} is outside ${folder}.`, name: null };
  return { failure: target === path ? null : terminal.moveFile(path, target), name: nameBelow(folder, target) };
};

export const examineText: Handler<'examine-text'> = async (session, { host, question }) => {
  const { terminal, files } = await reach(session, host);
  const { cwd = HOME, env = new Map<string, string>() } = terminal.shell ?? {};
  return { answer: examine({ cwd, env, host: { files } }, question) };
};
