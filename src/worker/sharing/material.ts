/** Lists the files and API requests of saved work, from which follows which files the simulation reads. */
import { listSavedFiles } from '../../sandbox/saved/saved-files.ts';
import { keyOf } from '../../stacks/import/project-files.ts';
import type { SavedWork } from './unused-files.ts';

export interface Material {
  /** By the keys of `Start.files`. A path occurs once for each of its versions. */
  files: readonly (readonly [path: string, text: string])[];
  stackFiles: readonly string[];
  requests: readonly { path: string; body?: unknown }[];
}

export function materialOf(work: SavedWork): Material {
  const { files = {}, imported, requests = [] } = work.start;
  const inputs = [work, ...(work.branches ?? [])].flatMap((run) => run.inputs);
  const saved = inputs.flatMap(
    (input) => (input.kind === 'note' && input.note.is === 'saved' && input.note.file) || [],
  );
  const copies = [...listSavedFiles(work.files ?? {}), ...saved].map(({ path, text }) => [keyOf(path), text] as const);
  const versions = new Map<string, Set<string>>();
  for (const [path, text] of [...Object.entries(files), ...copies])
    versions.set(path, (versions.get(path) ?? new Set<string>()).add(text));
  return {
    files: [...versions].flatMap(([path, texts]) => [...texts].map((text) => [path, text] as const)),
    stackFiles: imported?.stackFiles ?? [],
    requests: [
      ...requests.flatMap(({ path, body, update }) => [body, update].map((part) => ({ path, body: part }))),
      ...inputs.flatMap((input) => (input.kind === 'request' && input.request.body ? input.request : [])),
    ],
  };
}
