/**
 * Routes for container files: `diff`, `cp` and `export`. `moby: daemon/archive.go`, `daemon/changes.go`.
 * Simplified: images contain few files, so an export holds little more than what the container wrote.
 */

import { ARCHIVE_TYPE, type ArchiveEntry, FOLDER_BIT, isArchive, PATH_STAT_HEADER } from '../../../lib/archive.ts';
import { encodeBase64, utf8Bytes } from '../../../lib/base64.ts';
import type { Container } from '../../runtime/container.ts';
import type { ContainerFiles } from '../../runtime/container-files.ts';
import { parentOf } from '../../runtime/container-files.ts';
import type { Daemon } from '../daemon.ts';
import { forbidden, invalidParameter, notFound } from '../errors.ts';
import { containerEvent } from '../event-log.ts';
import type { Route } from '../route.ts';
import type { Call } from '../state.ts';
import { findContainer } from './find-container.ts';

/** `C`, `A` and `D` of `docker diff`. */
const MODIFIED = 0;
const ADDED = 1;
const DELETED = 2;

export const containerChanges: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    daemon.reply(call, changesOf(container, daemon.host.runtime.filesOf(container)));
  },
};

/** Lists the files written in the container's layer, and their parent directories. */
function changesOf({ files, createdAt }: Container, mergedFiles: ContainerFiles): { Path: string; Kind: number }[] {
  const kinds = new Map<string, number>();
  for (const path of Object.keys(files)) {
    const { gone, writtenAt } = files[path]!;
    // Older files came from a locally built image.
    if (writtenAt < createdAt) continue;
    kinds.set(path, gone ? DELETED : mergedFiles.imageHas(path) ? MODIFIED : ADDED);
    for (let parent = parentOf(path); parent !== '/'; parent = parentOf(parent))
      if (!kinds.has(parent)) kinds.set(parent, parent in files ? ADDED : MODIFIED);
  }
  const changes = [...kinds].map(([Path, Kind]) => ({ Path, Kind }));
  return changes.sort((a, b) => (a.Path < b.Path ? -1 : 1));
}

/** `HEAD` describes the path. `GET` returns it and everything below it as an archive. */
export const getArchive: Route = {
  start(daemon, call) {
    const { files, path, container } = findFiles(daemon, call);
    const stored = files.stat(path);
    // A path that is no stored file may be a network file, such as /etc/hosts, whose `text` is generated.
    const text =
      typeof stored?.text === 'string' ? null : daemon.host.runtime.networkFileOf(container, files.resolve(path));
    const node = text === null ? stored : { text, mode: 0o644, writtenAt: container.createdAt };
    if (!node) throw notFound(`Could not find the file ${path} in container ${call.params.id}`);
    const name = nameOf(files.resolve(path));
    // A directory is stored as a file without text.
    const isFolder = node.text === null;
    const stat = {
      name,
      size: isFolder ? 4096 : utf8Bytes(node.text!).length,
      mode: isFolder ? FOLDER_BIT + node.mode : node.mode,
      mtime: daemon.time(node.writtenAt),
      linkTarget: '',
    };
    const headers = { [PATH_STAT_HEADER]: encodeBase64(utf8Bytes(JSON.stringify(stat))) };
    if (call.request.method === 'HEAD') return daemon.reply(call, null, 200, headers);
    const entries =
      text === null ? entriesOf(files, files.resolve(path), name) : [{ path: name, text, mode: node.mode }];
    daemon.event(containerEvent(container, 'archive-path'));
    daemon.reply(call, { entries }, 200, { ...headers, 'Content-Type': ARCHIVE_TYPE });
  },
};

function nameOf(path: string): string {
  return path === '/' ? '/' : path.slice(path.lastIndexOf('/') + 1);
}

/** Lists `path` and everything below it, under `name` in the archive. A `text` of null marks a directory. */
function entriesOf(files: ContainerFiles, path: string, name: string): ArchiveEntry[] {
  const node = files.stat(path);
  if (!node) return [];
  const own: ArchiveEntry = { path: name, text: node.text, mode: node.mode };
  const below = (files.list(path) ?? []).flatMap((child) =>
    entriesOf(files, path === '/' ? `/${child}` : `${path}/${child}`, name === '/' ? child : `${name}/${child}`),
  );
  return name === '/' ? below : [own, ...below];
}

/** Extracts an archive into a directory of a container. */
export const putArchive: Route = {
  body: 'archive',
  start(daemon, call) {
    const { files, path, container } = findFiles(daemon, call);
    if (!files.stat(path)) throw notFound(`Could not find the file ${path} in container ${call.params.id}`);
    if (!files.isFolder(path)) throw invalidParameter('extraction point is not a directory');
    const { body } = call.request;
    const folder = files.asUser().resolve(path);
    daemon.host.runtime.watchData(container);
    for (const entry of isArchive(body) ? body.entries : []) {
      const target = files.resolve(`${folder === '/' ? '' : folder}/${entry.path}`);
      const written = entry.text === null ? files.makeFolder(target, true) : files.write(target, entry.text);
      if (written.ok) continue;
      if (written.message === 'Read-only file system') throw forbidden('container rootfs is marked read-only');
      throw invalidParameter(written.message);
    }
    daemon.event(containerEvent(container, 'extract-to-dir'));
    daemon.reply(call, null);
  },
};

export const exportContainer: Route = {
  start(daemon, call) {
    const container = findContainer(daemon, call);
    const files = daemon.host.runtime.filesOf(container);
    daemon.event(containerEvent(container, 'export'));
    daemon.reply(call, { entries: entriesOf(files, '/', '/') }, 200, { 'Content-Type': ARCHIVE_TYPE });
  },
};

function findFiles(daemon: Daemon, call: Call): { container: Container; files: ContainerFiles; path: string } {
  const container = findContainer(daemon, call);
  const path = call.request.query?.path ?? '';
  if (path === '') throw invalidParameter('missing "path" parameter');
  return { container, files: daemon.host.runtime.filesOf(container), path };
}
