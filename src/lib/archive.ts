/**
 * A tar archive as data, as used by `docker cp`, `docker export` and `docker build`. The HTTP server converts it to
 * bytes, and inside the simulation it stays an object. Source: `moby: api/swagger.yaml` (`/containers/{id}/archive`,
 * `/build`).
 */

/** Content type of bodies that are archives. */
export const ARCHIVE_TYPE = 'application/x-tar';

/** A file, or a folder (`text` null). Paths are relative, without `./`. */
export interface ArchiveEntry {
  path: string;
  text: string | null;
  mode: number;
}

export interface Archive {
  entries: ArchiveEntry[];
}

/** Host files by bind mount source. This is `HostFiles` in `POST /containers/create`, which real daemons ignore. */
export type HostFiles = Record<string, ArchiveEntry[]>;

export function isArchive(body: unknown): body is Archive {
  if (typeof body !== 'object' || body === null || !('entries' in body) || !Array.isArray(body.entries)) return false;
  return body.entries.every(isEntry);
}

function isEntry(entry: unknown): entry is ArchiveEntry {
  const { path, text, mode } = (typeof entry === 'object' && entry !== null ? entry : {}) as Partial<ArchiveEntry>;
  return typeof path === 'string' && (text === null || typeof text === 'string') && typeof mode === 'number';
}

/** The header in which the daemon describes a container path, as base64-encoded JSON. */
export const PATH_STAT_HEADER = 'X-Docker-Container-Path-Stat';

/** The content of that header. `mode` is Go's file mode, whose highest bit marks a directory. */
export interface PathStat {
  name: string;
  size: number;
  mode: number;
  mtime: string;
  linkTarget: string;
}

/** Go's `os.ModeDir`. */
export const FOLDER_BIT = 0x80000000;
