/**
 * What the page's import adds for a folder with a Node.js application, whose code really runs. The stack is then built
 * from its sources and deployed from the workspace, instead of running as stand-ins.
 */
import { t } from '@lingui/core/macro';
import type { StackFile } from '../../../cli/compose/stack-file.ts';
import { outlineOf } from '../../../cli/compose/stack-references.ts';
import { isMapping } from '../../../cli/compose/value.ts';
import { FILE_SERVER, registryRequest } from '../../../content/scenarios/my-app.ts';
import type { ImportRequest } from '../../../protocol/import.ts';
import type { Start } from '../../../protocol/start.ts';
import { resolvePath } from '../../../shell/os/paths.ts';
import { HOME } from '../../../shell/shell.ts';
import { editStack } from '../../edit/edit-stack.ts';
import { findStacks } from '../find-stacks.ts';
import { type Files, folderOf, keyOf, readGivenFiles } from '../project-files.ts';
import { stackName } from '../stack-name.ts';
import { type Build, buildsOf, localRegistryPort, prefixOf } from './builds.ts';
import { filesBelow, firstFiles, isApplication, isNodeProject, REGISTRY_PORT, serversUsed } from './first-files.ts';
import { imageFor } from './plan-project.ts';

/** Adds the stack file that an application lacks, and the names of the images that its stack file only builds. */
export function completeProject(request: ImportRequest): { request: ImportRequest; notes: string[] } {
  const given = readGivenFiles(request.files ?? {});
  const name = stackName(request.name ?? 'app', 0);
  const stacks = findStacks(given).flat();
  const isBare = stacks.length === 0 && !request.text && isApplication(given);
  const added = isBare && !given.has('stack.yml') ? firstFiles(given, name) : {};
  const names = Object.keys(added).join(', ');
  const notes = names ? [t`These files are new, because the folder had none for a swarm: ${names}.`] : [];
  const servers = names && serversUsed(given).join(', ');
  if (servers)
    notes.push(
      t`The code uses ${servers}, but the new stack.yml has no such service. Add one, and connect to it by its name, not to localhost.`,
    );
  for (const file of request.stackFiles ?? findStacks(given)[0]?.slice(0, 1) ?? []) {
    const builds = unnamedBuilds(given, file);
    const edits = builds.map((service) => ({
      path: ['services', service, 'image'],
      set: imageFor({ service, image: '' }, name),
    }));
    const edited = edits.length > 0 && editStack(Object.fromEntries(given), [file], edits);
    if (!edited) continue;
    Object.assign(added, edited);
    const services = builds.join(', ');
    notes.push(t`A swarm pulls its images from a registry, so ${file} now names one for: ${services}.`);
  }
  return {
    request: notes.length > 0 ? { ...request, files: { ...Object.fromEntries(given), ...added } } : request,
    notes,
  };
}

/** Lists the services that are built from a Node.js project, and name no image. Docker would refuse their file. */
function unnamedBuilds(files: Files, file: string): string[] {
  const services = outlineOf(files.get(file) ?? '').get('services');
  return [...(isMapping(services) ? services : [])].flatMap(([name, service]) => {
    if (!isMapping(service) || service.has('image') || !service.has('build')) return [];
    const build = service.get('build');
    const context = isMapping(build) ? (build.get('context') ?? '.') : build;
    const prefix = keyOf(resolvePath(folderOf(file), `${context}/x`)).slice(0, -1);
    return isNodeProject(filesBelow(files, prefix)) ? name : [];
  });
}

/** Lists the builds whose sources the import keeps: all that have some, provided that one is a Node.js project. */
export function ownBuilds(files: Files, stack: StackFile, stackFile: string): Build[] {
  const builds = buildsOf(stack, HOME, folderOf(stackFile));
  const isNode = (build: Build): boolean => isNodeProject(filesBelow(files, prefixOf(build)));
  return builds.some(isNode) ? builds.filter((build) => files.has(build.dockerfile) || isNode(build)) : [];
}

/** Adds a file server, and for `builds` a registry in place of the stand-ins that the trial has run. */
export function withOwnCode(start: Start, builds: readonly Build[], publishedPorts: readonly number[]): Start {
  const { provisions = {}, imported, requests = [] } = start;
  const isBuilt = (name: string): boolean => builds.some(({ image }) => image === name);
  const hasRegistry = builds.some(({ image }) => localRegistryPort(image) === REGISTRY_PORT);
  return {
    ...start,
    provisions: {
      ...provisions,
      fileServers: [...new Set([FILE_SERVER, ...(provisions.fileServers ?? [])])],
      ...(provisions.images && { images: provisions.images.filter((image) => !isBuilt(image)) }),
    },
    ...(hasRegistry && !publishedPorts.includes(REGISTRY_PORT) && { requests: [...requests, registryRequest] }),
    imported: {
      ...imported!,
      assumptions: imported!.assumptions.filter(({ id }) => !isBuilt(id.replace('external:image ', ''))),
    },
  };
}
