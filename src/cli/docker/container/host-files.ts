/**
 * Sends the host files that a container bind-mounts along with the create request, because the simulated daemon cannot
 * read the shell's file system.
 * Simplified: later changes do not propagate in either direction, and directories larger than a megabyte stay empty.
 */

import type { HostFiles } from '../../../lib/archive.ts';
import type { FileSystem } from '../../../shell/process.ts';
import { entriesOf } from '../archive-file.ts';

const MAX_CHARACTERS = 1_000_000;

interface Mounting {
  HostConfig?: { Binds?: readonly string[] | null; Mounts?: readonly { Type?: string; Source?: string }[] | null };
}

/** The body of `POST /containers/create`, with the files below each path that it binds. */
export function withHostFiles<Body extends Record<string, unknown>>(files: FileSystem, body: Body): Body {
  const { Binds, Mounts } = (body as Mounting).HostConfig ?? {};
  const bound = (Mounts ?? []).flatMap(({ Type, Source = '' }) => (Type === 'bind' ? [Source] : []));
  const sources = [...(Binds ?? []).map((text) => text.split(':')[0]!), ...bound];
  const filesBySource: HostFiles = {};
  for (const source of new Set(sources.filter((path) => /^\/./.test(path)))) {
    const entries = entriesOf(files, source.replace(/\/+$/, ''), '').filter(({ text }) => text !== null);
    const size = entries.reduce((sum, { text }) => sum + (text?.length ?? 0), 0);
    if (entries.length > 0 && size <= MAX_CHARACTERS) filesBySource[source] = entries;
  }
  return Object.keys(filesBySource).length === 0 ? body : { ...body, HostFiles: filesBySource };
}
