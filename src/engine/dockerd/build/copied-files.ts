/**
 * Computes the files that `COPY` and `ADD` put into an image. `moby: builder/dockerfile/copy.go`. Simplified: `ADD`
 * neither downloads nor extracts.
 */

import type { ArchiveEntry } from '../../../lib/archive.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { Image } from '../../runtime/container.ts';
import { ContainerFiles, type FileTree, fileNode, NO_MOUNTS } from '../../runtime/container-files.ts';
import type { ImageLibrary } from '../../runtime/image-library.ts';

/**
 * Returns the image's files plus the `entries` that match `sources` (`.`, a file, a directory or a pattern), placed at
 * `target`.
 */
export function withCopied(
  library: ImageLibrary,
  image: Image,
  entries: readonly ArchiveEntry[],
  sources: readonly string[],
  target: string,
  now: Micros,
): FileTree {
  const tree: FileTree = { ...image.files };
  const files = viewOf(library, image, tree, now);
  const matches = sources.flatMap((source) => matching(entries, trimmed(source)));
  const targetPath = files.resolve(target);
  // The target is a directory if it ends in `/` or `.`, gets several files, or is one already.
  const isFolder =
    /(^|\/)\.?$/.test(target) || matches.filter(({ inside }) => !inside).length > 1 || files.isFolder(targetPath);
  for (const { entry, name, inside } of matches) {
    const to = inside || isFolder ? files.resolve(`${targetPath}/${name}`) : targetPath;
    files.makeFolder(entry.text === null ? to : to.slice(0, to.lastIndexOf('/')) || '/', true);
    if (entry.text !== null) files.write(to, entry.text);
  }
  return tree;
}

/** Returns the files of a stage or an image, from which `COPY --from` takes. `hasBase` includes those of its base. */
export function entriesOf(library: ImageLibrary, image: Image, hasBase: boolean): ArchiveEntry[] {
  const base = Object.entries(hasBase ? library.filesOf(configOf(image), image) : {});
  const tree = { ...Object.fromEntries(base.map(([path, text]) => [path, fileNode(text, 0)])), ...image.files };
  return Object.entries(tree).flatMap(([path, { text, mode, gone }]) =>
    gone ? [] : { path: path.slice(1), text, mode },
  );
}

/** Returns the sources, other than patterns, that a stage or an image does not hold. They are relative to its root. */
export function absentFrom(library: ImageLibrary, image: Image, sources: readonly string[]): string[] {
  const files = viewOf(library, image, { ...image.files }, 0);
  files.makeFolder('.', true);
  return sources.flatMap((source) =>
    PATTERN.test(source) || files.stat(`/${source}`) ? [] : files.realPath(`/${source}`),
  );
}

/** Returns the first source, other than a pattern or an address, that the build context does not hold. */
export function absentFromContext(entries: readonly ArchiveEntry[], sources: readonly string[]): string | undefined {
  return sources
    .filter((source) => !/^https?:/.test(source) && !PATTERN.test(source))
    .map(trimmed)
    .find((path) => path !== '' && !entries.some((entry) => `${entry.path}/`.startsWith(`${path}/`)));
}

const PATTERN = /[*?[]/;

const configOf = ({ workingDir = '', tags }: Image) => ({ mounts: [], workingDir, image: tags[0] ?? '', hostname: '' });

function viewOf(library: ImageLibrary, image: Image, tree: FileTree, now: Micros): ContainerFiles {
  const config = configOf(image);
  return new ContainerFiles({ config, files: tree, createdAt: now }, NO_MOUNTS, now, () =>
    library.filesOf(config, image),
  );
}

/** Normalizes `./a/` to `a`. `.` and `/` become empty, meaning the whole context. */
function trimmed(source: string): string {
  return source
    .replace(/^(\.?\/)+/, '')
    .replace(/\/$/, '')
    .replace(/^\.$/, '');
}

interface Found {
  entry: ArchiveEntry;
  /** The path of the copy, relative to the target. */
  name: string;
  /** True if it lies in a directory whose contents are copied. */
  inside: boolean;
}

/** Finds the files that `source` matches as a glob, and the entries below it if it is a directory. */
function matching(entries: readonly ArchiveEntry[], source: string): Found[] {
  const pattern = new RegExp(
    `^${source
      .replace(/[.+^${}()|\\]/g, '\\$&')
      .replace(/\*/g, '[^/]*')
      .replace(/\?/g, '[^/]')}$`,
  );
  const prefix = source === '' ? '' : `${source}/`;
  return entries.flatMap((entry): Found[] => {
    if (source !== '' && entry.text !== null && pattern.test(entry.path))
      return [{ entry, name: entry.path.slice(entry.path.lastIndexOf('/') + 1), inside: false }];
    if (!entry.path.startsWith(prefix) || entry.path === prefix) return [];
    return [{ entry, name: entry.path.slice(prefix.length), inside: true }];
  });
}
