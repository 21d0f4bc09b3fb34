/**
 * Lends a `RUN` step the files of the build context that its `--mount=type=bind` flags name, as in the Dockerfiles of
 * `docker init`. Simplified: only single files are mounted.
 */

import type { ArchiveEntry } from '../../../lib/archive.ts';
import type { Image } from '../../runtime/container.ts';
import { type FileTree, fileNode } from '../../runtime/container-files.ts';

const MOUNT = /--mount=(\S+)/g;

/** `flags` are those of the step, and `resolve` makes a target absolute. */
export function boundFiles(
  flags: string,
  context: readonly ArchiveEntry[],
  resolve: (path: string) => string,
): FileTree {
  const bound: FileTree = {};
  for (const [, fields = ''] of flags.matchAll(MOUNT)) {
    const mount: Record<string, string | undefined> = Object.fromEntries(
      fields.split(',').map((field) => field.split('=')),
    );
    const source = (mount.source ?? mount.src)?.replace(/^(\.?\/)+/, '');
    const target = mount.target ?? mount.dst ?? mount.destination;
    const text = context.find(({ path }) => path === source)?.text;
    if ((mount.type ?? 'bind') === 'bind' && !mount.from && target && typeof text === 'string')
      bound[resolve(target)] = fileNode(text, 0);
  }
  return bound;
}

/** Removes the mounted files, and puts back those that they have hidden. */
export function unbind(tree: FileTree, bound: FileTree, before: Image['files']): void {
  for (const path in bound) {
    const hidden = before?.[path];
    if (hidden) tree[path] = hidden;
    else delete tree[path];
  }
}
