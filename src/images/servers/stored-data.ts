/** Counts the user's data in a volume. A database's own files are there from its first start, so its rows or keys count instead. */
import type { FileNode } from '../../engine/runtime/container-files.ts';
import type { VolumeContents } from '../../protocol/snapshot.ts';
import { jsonObject } from './http-server.ts';

export const SQL_FILE = 'swarmscope.json';
export const REDIS_FILE = 'dump.rdb';

/** Every snapshot asks again, so a file is parsed only after it has changed. */
const counted = new WeakMap<FileNode, { text: string | null; contents: VolumeContents | null }>();

export function dataIn(files: readonly (readonly [path: string, file: FileNode])[]): VolumeContents {
  for (const [path, file] of files) {
    if (!path.endsWith(`/${SQL_FILE}`) && !path.endsWith(`/${REDIS_FILE}`)) continue;
    const { text } = file;
    if (counted.get(file)?.text !== text) counted.set(file, { text, contents: recordsIn(text ?? '') });
    const { contents } = counted.get(file)!;
    if (contents) return contents;
  }
  return { unit: 'file', count: files.filter(([, { text }]) => text !== null).length };
}

function recordsIn(text: string): VolumeContents | null {
  const { tables, values } = jsonObject(text) ?? {};
  if (Array.isArray(values)) return { unit: 'key', count: values.length };
  if (!Array.isArray(tables)) return null;
  const rows = tables.reduce<number>(
    (sum, table) => sum + (Array.isArray(table?.rows) ? table.rows.length + (Number(table.paged) || 0) : 0),
    0,
  );
  return rows > 0 ? { unit: 'row', count: rows } : { unit: 'table', count: tables.length };
}
