/**
 * Keeps a program's data in one file, so that it follows volumes, NFS mounts and backups like any other file.
 * Simplified: the file holds JSON, not the real program's format.
 */
import * as v from 'valibot';
import type { WriteResult } from '../../engine/runtime/container-files.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { jsonObject } from './http-server.ts';

/** Returns null if there is no such file, and `foreign` if something else has written it. */
export function readData<Data>(
  { files }: ProgramContext,
  path: string,
  schema: v.GenericSchema<Data>,
): Data | null | 'foreign' {
  const text = files.read(path);
  if (text === null) return null;
  const data = jsonObject(text);
  return v.is(schema, data) ? data : 'foreign';
}

export function writeData({ files }: ProgramContext, path: string, data: object): WriteResult {
  const text = `${JSON.stringify(data)}\n`;
  const written = files.write(path, text);
  if (written.ok) return written;
  const folder = files.makeFolder(path.slice(0, path.lastIndexOf('/')) || '/', true);
  return folder.ok ? files.write(path, text) : folder;
}

/** Logs the names of a server's options that have no effect. */
export function noteOptions(context: ProgramContext, names: readonly string[]): void {
  if (names.length > 0)
    context.log('stderr', `swarmscope: these options are neither simulated nor checked: ${names.join(', ')}`);
}

export function foreignData(path: string): string {
  return `swarmscope: ${path} was not written by a simulated server, and cannot be read.`;
}
