/**
 * Counts the user's data in a volume, as in 3 rows or 12 files. A database has files from its first start, so for one
 * the rows or keys in its data file are counted instead.
 */
import type { ContainerConfig } from '../../engine/runtime/container.ts';
import type { FileNode } from '../../engine/runtime/container-files.ts';
import type { RecordCounts } from '../../engine/runtime/program.ts';
import type { VolumeContents } from '../../protocol/snapshot.ts';
import { jsonObject } from './http-server.ts';

export const SQL_FILE = 'swarmscope.json';
export const REDIS_FILE = 'dump.rdb';

const DATA_FILE = /\/(swarmscope\.json|dump\.rdb)$|\.aof$/;
/** These are the files of the simulated servers and package managers, including the pages of tables. */
const OWN_FILE =
  /\/(swarmscope\.json[^/]*|dump\.rdb|[^/]+\.aof|postgresql\.conf|pg_hba\.conf)$|^\/var\/lib\/misc\/packages$/;
const RUNTIME_FILE = /^(\/var)?\/run\/|^\/var\/log\/|\.(log|pid|sock)$/;

/** Every snapshot asks again, so a file is parsed only after it has changed. */
const counted = new WeakMap<FileNode, { text: string | null; contents: VolumeContents | null }>();

export function dataIn(files: readonly (readonly [path: string, file: FileNode])[]): VolumeContents {
  // Redis may have a snapshot and an append-only file, of which the newer has its keys.
  for (const [, file] of files
    .filter(([path]) => DATA_FILE.test(path))
    .sort(([, a], [, b]) => b.writtenAt - a.writtenAt)) {
    const { text } = file;
    if (counted.get(file)?.text !== text) counted.set(file, { text, contents: contentsOf(recordsIn(text ?? '')) });
    const { contents } = counted.get(file)!;
    if (contents) return contents;
  }
  return { unit: 'file', count: files.filter(([, { text }]) => text !== null).length };
}

function contentsOf({ key, row, table }: RecordCounts): VolumeContents | null {
  if (key !== undefined) return { unit: 'key', count: key };
  if (table === undefined) return null;
  return row ? { unit: 'row', count: row } : { unit: 'table', count: table };
}

/**
 * Counts the records in a data file, which is JSON: `values` has Redis's key-value pairs, and `tables` SQL's tables, of
 * whose rows `paged` more are in other files, and `removed` are gone. Any other text gives no counts.
 */
export function recordsIn(text: string): RecordCounts {
  const { tables, values } = jsonObject(text) ?? {};
  if (Array.isArray(values)) return keyCounts(values.map((entry) => entry?.[1]));
  if (!Array.isArray(tables)) return {};
  const row = tables.reduce<number>(
    (sum, table) =>
      sum +
      (Array.isArray(table?.rows) ? table.rows.length + (Number(table.paged) || 0) - (Number(table.removed) || 0) : 0),
    0,
  );
  return { row, table: tables.length };
}

/** Counts the keys of a Redis server, and the elements of those that are lists. */
export function keyCounts(values: readonly unknown[]): { key: number; item: number } {
  const item = values.reduce<number>((sum, value) => sum + (Array.isArray(value) ? value.length : 0), 0);
  return { key: values.length, item };
}

/** Redis with `appendonly` ignores its snapshot. Simplified: a configuration file that sets it is not looked at. */
export const ignoresFile = ({ entrypoint, command }: ContainerConfig, path: string): boolean =>
  path.endsWith('.rdb') && /--appendonly\W+yes\b/i.test([...entrypoint, ...command].join(' '));

/** Returns false for a server's own files, and for logs and pid files that the user has not written. */
export function isDataFile(path: string, isByUser: boolean): boolean {
  return !OWN_FILE.test(path) && (isByUser || !RUNTIME_FILE.test(path));
}
