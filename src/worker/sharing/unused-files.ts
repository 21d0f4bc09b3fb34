/** Takes the files that an imported stack does not use out of saved work. Earlier releases kept the whole folder. */

import { CallError } from '../../protocol/call-error.ts';
import { fieldsOf } from '../../protocol/fields-of.ts';
import type { ImportRequest } from '../../protocol/import.ts';
import type { Start } from '../../protocol/start.ts';
import type { SavedSession } from '../../sandbox/saved/saved-session.ts';
import { nameOf } from '../../shell/os/paths.ts';
import { loginEnvironment } from '../../shell/shell.ts';
import { requestOf } from '../../stacks/docker-output/request-of.ts';
import { ownBuilds } from '../../stacks/import/deploy/own-code.ts';
import { findStacks } from '../../stacks/import/find-stacks.ts';
import { type LoadedStack, loadStack } from '../../stacks/import/load-stack.ts';
import { type Project, readProject } from '../../stacks/import/project.ts';
import type { Files } from '../../stacks/import/project-files.ts';
import { usedFiles } from '../../stacks/import/used-files.ts';
import { editedFiles } from '../terminals/edited-files.ts';

export type SavedWork = Pick<SavedSession, 'start' | 'inputs' | 'files' | 'branches'>;

/** Also removes their copies on the hosts and in bind mounts, except those that the user has edited. */
export function withoutUnusedFiles<Saved extends SavedWork>(work: Saved): Saved {
  const used = usedFilesOf(work);
  if (!used) return work;
  const importedFiles = Object.entries(requestOf(work.start).files!);
  // Identify a file by base name and text, because its copies in bind mounts or archives are in other folders.
  const idOf = (path: string, text: string): string => `${nameOf(`/${path}`)}/${text}`;
  // Maps each file to the text that remains of it, or to undefined if it is unused. Unchanged files are not listed.
  const changes = new Map(importedFiles.map(([key, text]) => [idOf(key, text), used.get(key)]));
  for (const [key, text] of importedFiles) if (used.get(key) === text) changes.delete(idOf(key, text));
  // Visit every value. A file appears as `path: text` or as `{ path, text }`, and returning undefined deletes it.
  return JSON.parse(JSON.stringify(work), (key, value: unknown) => {
    if (key === 'ownFiles' && Array.isArray(value)) return [...used.keys()];
    if (Array.isArray(value)) return value.filter((item) => item !== undefined);
    const { path = key, text = value } = fieldsOf(value);
    if (typeof path !== 'string' || typeof text !== 'string' || !changes.has(idOf(path, text))) return value;
    const changed = changes.get(idOf(path, text));
    return changed === undefined || value === text ? changed : { ...fieldsOf(value), text: changed };
  }) as Saved;
}

/**
 * Returns the files that the stack, its edited version and any further deployed stacks use. Returns null if the stack
 * cannot be loaded from the scenario alone. All its files are then masked and listed.
 */
function usedFilesOf({ start, inputs, files: disks = {} }: SavedWork): Files | null {
  const request = requestOf(start);
  const original = stackUsage(request, start);
  if (!original) return null;
  const files = { ...request.files, ...editedFiles(request.files!, disks) };
  // Another stack among the files counts as deployed if the user has created all of its services.
  const deployed = inputs
    .flatMap((input) =>
      input.kind === 'request' && input.request.path === '/services/create'
        ? String(fieldsOf(input.request.body).Name)
        : [],
    )
    .filter((name) => !name.startsWith(`${start.imported!.name}_`));
  const others = (deployed.length > 0 ? findStacks(new Map(Object.entries(files))) : [])
    .map((stackFiles) => stackUsage({ ...request, files, stackFiles }, start))
    .filter((stack) => stack?.services.every((service) => deployed.some((name) => name.endsWith(`_${service}`))));
  return new Map(
    [...others, stackUsage({ ...request, files }, start), original].flatMap((stack) => [...(stack?.files ?? [])]),
  );
}

function stackUsage(request: ImportRequest, start: Start): { files: Files; services: string[] } | null {
  const found = loadedStack(start, request);
  if (!found) return null;
  const { project, loaded } = found;
  const builds = request.buildsCode ? ownBuilds(project.files, loaded.written, project.stackFiles[0]!) : [];
  const { files } = usedFiles({ ...project, keptFiles: new Map() }, loaded, start.hosts, builds);
  return { files, services: [...loaded.stack.services.keys()] };
}

/** Returns null if there is no stack, or Docker would refuse it. */
export function loadedStack(
  start: Start,
  request: ImportRequest = requestOf(start),
): { project: Project; loaded: LoadedStack } | null {
  const shell = loginEnvironment(start.hosts[0]!.name);
  try {
    const project = readProject(request);
    return project && { project, loaded: loadStack(project, (name) => shell.get(name), request) };
  } catch (error) {
    if (error instanceof CallError) return null;
    throw error;
  }
}
