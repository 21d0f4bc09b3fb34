/**
 * Takes stock of the data that a container holds: its server's records, and its files. It changes nothing.
 *
 * A file counts if the user has written it, or if it is in a writable volume or bind mount and the library takes it for data.
 * The image's files do not count, and neither does what a container's own processes write into its layer, because the next
 * container gets both again.
 */
import type { Container, ContainerMount } from './container.ts';
import type { FileNode } from './container-files.ts';
import type { RecordCounts, ServerRecords } from './program.ts';
import type { Runtime } from './runtime.ts';
import { mountsAround, placeOf, type StoragePlace } from './storage-places.ts';

export interface HeldFile {
  /** The path in the container. */
  path: string;
  text: string;
  place: StoragePlace;
}

export interface Holdings {
  /** `saved` counts the records in the server's file, whose contents are `text`. */
  records: (ServerRecords & HeldFile & { saved: RecordCounts }) | null;
  files: HeldFile[];
}

export const isEmpty = ({ records, files }: Holdings): boolean => records === null && files.length === 0;

export function holdingsOf(runtime: Runtime, container: Container): Holdings {
  const records = recordsOf(runtime, container);
  const files = filesOf(runtime, container)
    .filter(([path, { byUser }]) => path !== records?.path && runtime.library.isDataFile(path, byUser === true))
    .map(([path, { text }]) => ({ path, text: text ?? '', place: placeOf(runtime, container, path) }));
  return { records, files };
}

/** Returns the text of a file, or null. Unlike a process, it never recreates a removed volume. */
export function textAt(runtime: Runtime, container: Container, path: string): string | null {
  return container.config.mounts.every((mount) => exists(runtime, mount))
    ? runtime.filesOf(container).read(path)
    : null;
}

const exists = ({ state }: Runtime, { type, source }: ContainerMount): boolean =>
  type !== 'volume' || state.volumes.has(source);

function recordsOf(runtime: Runtime, container: Container): Holdings['records'] {
  const records = runtime.library.recordsOf(container);
  if (!records || Object.values(records.counts).every((count) => count === 0)) return null;
  const text = textAt(runtime, container, records.path) ?? '';
  const place = placeOf(runtime, container, records.path);
  return { ...records, text, place, saved: runtime.library.recordsIn(text) };
}

/** Lists the files that the user has written, and those in mounts. Files of a built image predate the container. */
function filesOf(runtime: Runtime, container: Container): [path: string, file: FileNode][] {
  const inLayer = Object.entries(container.files).filter(
    ([, { byUser, writtenAt }]) => byUser && writtenAt >= container.createdAt,
  );
  const mounted = container.config.mounts.flatMap((mount) => mountedFiles(runtime, container, mount));
  return [...inLayer, ...mounted].filter(([, { text, gone, link }]) => text !== null && !gone && link === undefined);
}

/** Lists a writable mount's files by their paths in the container, except those that a deeper mount hides. */
function mountedFiles(runtime: Runtime, container: Container, mount: ContainerMount): [string, FileNode][] {
  if (mount.type === 'tmpfs' || mount.readOnly || !exists(runtime, mount)) return [];
  const { tree, path } = runtime.mounts.rootOf(mount, false);
  const root = mount.subpath ? `${path}/${mount.subpath}` : path;
  const containerFiles = runtime.filesOf(container);
  const isOfImage = (name: string, { byUser }: FileNode): boolean =>
    !byUser && (containerFiles.imageHas(name) || name in container.files);
  return Object.entries(tree)
    .filter(([name]) => name.startsWith(`${root}/`))
    .map(([name, file]): [string, FileNode] => [mount.target + name.slice(root.length).replace(/\/$/, ''), file])
    .filter(([name, file]) => mountsAround(container, name)[0] === mount && !isOfImage(name, file));
}
