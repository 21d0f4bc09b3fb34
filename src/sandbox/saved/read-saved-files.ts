/** Reads the shells' files from a link, a session file or an autosave. */
import * as v from 'valibot';
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { SavedFiles } from './saved-files.ts';

const path = v.pipe(v.string(), v.startsWith('/'));
const timestamp = v.pipe(v.number(), v.finite());
const fileEntry = v.tuple([path, v.object({ text: v.string(), modifiedMs: timestamp })]);
const directoryEntry = v.tuple([path, timestamp]);

/** Skips damaged entries, so that one of them costs no other file. */
export function readSavedFiles(value: unknown): SavedFiles {
  const disks = Object.entries(fieldsOf(value)).flatMap(([host, disk]) => {
    const files = validEntries(fileEntry, fieldsOf(disk).files);
    const directories = validEntries(directoryEntry, fieldsOf(disk).directories);
    if (files.length + directories.length === 0) return [];
    const { removed } = fieldsOf(disk);
    const kept = { files: Object.fromEntries(files), directories: Object.fromEntries(directories) };
    return [[host, { ...kept, ...(v.is(v.array(path), removed) && { removed }) }]];
  });
  return Object.fromEntries(disks) as SavedFiles;
}

function validEntries(schema: v.GenericSchema, value: unknown): [string, unknown][] {
  return Object.entries(fieldsOf(value)).filter((entry) => v.is(schema, entry));
}
