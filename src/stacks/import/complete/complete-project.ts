/**
 * Makes a dropped folder ready for Build and deploy: adds a stack file, Dockerfiles, `build:` keys and image names, and
 * rewrites what only Compose knows. Only the page does so, and it says what it has changed.
 */
import { t } from '@lingui/core/macro';
import type { StackFile } from '../../../cli/compose/stack-file.ts';
import { outlineOf } from '../../../cli/compose/stack-references.ts';
import { isMapping, valueAt } from '../../../cli/compose/value.ts';
import { REGISTRY_ON_HOST } from '../../../docker/image-reference.ts';
import { CallError } from '../../../protocol/call-error.ts';
import type { ImportRequest } from '../../../protocol/import.ts';
import { nameOf, resolvePath } from '../../../shell/os/paths.ts';
import { HOME, loginEnvironment } from '../../../shell/shell.ts';
import { type Edit, editStack, type Plain } from '../../edit/edit-stack.ts';
import { type Build, buildsOf, localRegistryPort, prefixOf } from '../deploy/builds.ts';
import { filesBelow, firstStack, imageInSwarm, REGISTRY_PORT, serversUsed } from '../deploy/first-files.ts';
import { ownBuilds } from '../deploy/own-code.ts';
import { imageFor, lacksRegistry } from '../deploy/plan-project.ts';
import { findStacks } from '../find-stacks.ts';
import { loadStack } from '../load-stack.ts';
import type { Project } from '../project.ts';
import { type Files, folderOf, readGivenFiles, relativePath } from '../project-files.ts';
import { stackName } from '../stack-name.ts';
import { buildHintsIn } from './build-hints.ts';
import { convertComposeFiles } from './compose-only.ts';
import { isPublicSoftware, type Match, matchDockerfiles, matchFor } from './match-dockerfiles.ts';
import { type Recipe, recipesIn } from './recipes.ts';

const MOST_FIRST_SERVICES = 10;

export interface CompletedProject {
  project: Project;
  /** Sentences about the user's files. */
  changes: string[];
  /** The Dockerfiles that a service can be built from. */
  dockerfiles: string[];
  /** A service is built from one of them. */
  isBuilt: boolean;
}

const newFilesText = (names: string): string =>
  t`These files are new, because the folder had none for a swarm: ${names}.`;

/** Adds a stack file to a folder that has none, with a service for each of its programs. */
export function withStackFile(request: ImportRequest): { request: ImportRequest; changes: string[] } {
  const given = readGivenFiles(request.files ?? {});
  const isBare = !request.text && !request.stackFiles && !given.has('stack.yml') && findStacks(given).length === 0;
  const programs = isBare ? programsAmong(recipesIn(given)) : [];
  if (programs.length === 0) return { request, changes: [] };
  const stack = stackName(request.name ?? 'app', 0);
  const names = new Set<string>();
  const services = programs.map((recipe) => {
    let name = programs.length === 1 ? 'app' : stackName(recipe.prefix || 'app', 0);
    if (names.has(name)) name += names.size;
    names.add(name);
    const image = programs.length === 1 ? imageInSwarm(`${stack}:v1`) : imageFor({ service: name, image: '' }, stack);
    return { name, image, build: buildKey(matchFor(recipe), HOME), port: recipe.ports[0] };
  });
  const added = { 'stack.yml': firstStack(services), ...draftsOf(programs) };
  const servers = [...new Set(programs.flatMap(({ prefix }) => serversUsed(filesBelow(given, prefix))))].join(', ');
  const changes = [newFilesText(Object.keys(added).join(', '))];
  if (servers)
    changes.push(
      t`The code uses ${servers}, but the new stack.yml has no such service. Add one, and connect to it by its name, not to localhost.`,
    );
  return { request: { ...request, files: { ...Object.fromEntries(given), ...added } }, changes };
}

/** Takes one recipe for each folder. A program at the top stands for the whole project, unless it only starts the others. */
function programsAmong(recipes: readonly Recipe[]): Recipe[] {
  const distinct = recipes.filter((recipe) => recipe === recipes.find(({ prefix }) => prefix === recipe.prefix));
  const top = distinct.find(({ prefix }) => prefix === '');
  const others = distinct.filter((recipe) => recipe !== top);
  const isWhole = top && (!top.draft || others.length === 0 || /^CMD \["node"/m.test(top.draft));
  return (isWhole ? [top, ...others.filter(({ draft }) => !draft)] : others).slice(0, MOST_FIRST_SERVICES);
}

const draftsOf = (recipes: readonly Recipe[]): Record<string, string> =>
  Object.fromEntries(recipes.flatMap(({ dockerfile, draft }) => (draft ? [[dockerfile, draft]] : [])));

/** Returns the value of `build:` for a stack file in the folder `base`. */
function buildKey({ recipe, context, target, args = [] }: Match, base: string): Plain {
  const dockerfile = relativePath(context, resolvePath(HOME, recipe.dockerfile)).replace(/^\.\//, '');
  const isUsual = dockerfile === 'Dockerfile';
  const path = relativePath(base, context);
  const more = {
    ...(!isUsual && { dockerfile }),
    ...(target && { target }),
    ...(args.length > 0 && { args: [...args] }),
  };
  return Object.keys(more).length === 0 ? path : { context: path, ...more };
}

/** Throws a `CallError` if Docker refuses the stack even so. */
export function completeProject(given: Project, request: ImportRequest): CompletedProject {
  const { stackFiles } = given;
  const files = new Map(given.files);
  const project = { ...given, files };
  const changes: string[] = [];
  const write = (texts: Readonly<Record<string, string>> | null): boolean => {
    for (const [key, text] of Object.entries(texts ?? {})) files.set(key, text);
    return texts !== null;
  };
  const edit = (edits: Edit[]): boolean =>
    edits.length > 0 && write(editStack(Object.fromEntries(files), stackFiles, edits));
  const shell = loginEnvironment('node1');
  const load = (): StackFile => loadStack(project, (name) => shell.get(name), request).stack;

  for (const { file, text, rewritten, removed } of convertComposeFiles(files, stackFiles)) {
    files.set(file, text);
    changes.push(conversionText(file, rewritten.join(', '), removed.join(', ')));
  }
  const name = request.stackName ?? stackName(given.source, 0);
  const unnamed = unnamedBuilds(files, stackFiles);
  const isNamed = edit(unnamed.map((service) => imageEdit(service, imageFor({ service, image: '' }, name))));

  const recipes = recipesIn(files);
  const base = folderOf(stackFiles[0]!);
  const stack = load();
  const matches = matchesFor(stack, project, recipes, request);
  const isMatched = edit(
    [...matches].map(([service, match]) => ({
      path: ['services', service, 'build'],
      ...(match ? { set: buildKey(match, base) } : { remove: true }),
    })),
  );
  const drafts = draftsOf([...matches.values()].flatMap((match) => (isMatched && match ? match.recipe : [])));
  write(drafts);

  const matched = isMatched ? load() : stack;
  const builds = ownBuilds(files, matched, stackFiles[0]!);
  const renames = unreachableImages(matched, builds);
  const isRenamed = edit([...renames].map(([service, image]) => imageEdit(service, image)));
  const services = [...new Set([...(isNamed ? unnamed : []), ...(isRenamed ? renames.keys() : [])])].join(', ');
  const file = stackFiles.join(' + ');
  if (services) changes.push(t`A swarm pulls its images from a registry, so ${file} now names one for: ${services}.`);
  if (Object.keys(drafts).length > 0) changes.push(newFilesText(Object.keys(drafts).join(', ')));
  return { project, changes, dockerfiles: recipes.map(({ dockerfile }) => dockerfile), isBuilt: builds.length > 0 };
}

const imageEdit = (service: string, image: string): Edit => ({ path: ['services', service, 'image'], set: image });

function conversionText(file: string, rewritten: string, removed: string): string {
  return [
    t`docker stack deploy refuses your ${file}.`,
    ...(rewritten ? [t`Rewritten here: ${rewritten}.`] : []),
    ...(removed ? [t`Removed here: ${removed}.`] : []),
  ].join(' ');
}

/** Lists the services that are built, and have an image in none of the files. Docker would refuse them. */
function unnamedBuilds(files: Files, stackFiles: readonly string[]): string[] {
  const definitions = stackFiles.flatMap((file) => {
    const services = outlineOf(files.get(file)!).get('services');
    return isMapping(services) ? [...services] : [];
  });
  const having = (key: string): Set<string> =>
    new Set(definitions.flatMap(([name, service]) => (valueAt(service, key) ? name : [])));
  return [...having('build')].filter((name) => !having('image').has(name));
}

/** Returns the services whose `build:` has to change. Null takes it away. */
function matchesFor(
  stack: StackFile,
  { files, stackFiles, source, keptFiles }: Project,
  recipes: readonly Recipe[],
  { dockerfiles: chosen = {}, name = source }: ImportRequest,
): Map<string, Match | null> {
  const builds = buildsOf(stack, HOME, folderOf(stackFiles[0]!));
  const sound = builds.filter(({ dockerfile }) => files.has(dockerfile));
  const imageOf = (service: string): string | undefined => stack.services.get(service)?.image;
  const hints = recipes.length > 0 ? buildHintsIn(files) : [];
  // A repeated import finds the earlier matches in the stack file, which the user may have edited since.
  const wanted = [...stack.services.keys()].filter(
    (service) =>
      !keptFiles &&
      !builds.some((build) => build.service === service) &&
      !sound.some(({ image }) => image === imageOf(service)),
  );
  const used = new Set(sound.map(({ dockerfile }) => dockerfile));
  const matches = new Map<string, Match | null>(
    matchDockerfiles(stack, wanted, used, { recipes, hints, folder: name }),
  );
  // A context without the Dockerfile that the stack file names may have another, or a program to draft one for.
  for (const build of builds.filter((one) => !sound.includes(one))) {
    const recipe = recipes.find(({ prefix }) => prefix === prefixOf(build));
    if (recipe?.draft || recipe?.dockerfile.toLowerCase() === build.dockerfile.toLowerCase())
      matches.set(build.service, matchFor(recipe));
  }
  for (const [service, dockerfile] of Object.entries(chosen)) {
    const recipe = recipes.find((one) => one.dockerfile === dockerfile);
    if (!stack.services.has(service)) throw new CallError(t`The stack has no service ${service}.`);
    if (dockerfile !== '' && !recipe) throw new CallError(t`${dockerfile} is not among the Dockerfiles.`);
    // Services with one image have one build.
    for (const [other, { image }] of stack.services) {
      if (other !== service && (image !== imageOf(service) || isPublicSoftware(image))) continue;
      if (sound.some((build) => build.service === other && build.dockerfile === dockerfile)) continue;
      if (matches.get(other)?.recipe !== recipe || !recipe) matches.set(other, recipe ? matchFor(recipe) : null);
    }
  }
  return matches;
}

/** Returns a name in the swarm's registry for each service whose image is built, but could not be pushed as it is named. */
function unreachableImages(stack: StackFile, builds: readonly Build[]): Map<string, string> {
  const services = [...stack.services];
  const published = new Set(services.flatMap(([, { ports }]) => (ports ?? []).map((port) => port.published)));
  // There is one registry, on a port that the stack leaves free.
  let port = builds.flatMap(({ image }) => localRegistryPort(image) ?? [])[0] ?? REGISTRY_PORT;
  while (published.has(port)) port++;
  const renames = new Map<string, string>();
  for (const build of builds) {
    const { image } = build;
    const isOnHost = REGISTRY_ON_HOST.test(image) && localRegistryPort(image) !== port;
    if (!isOnHost && !lacksRegistry(build) && !image.includes('@')) continue;
    const renamed = imageInSwarm(nameOf(image.replace(/@.*/, '')), port);
    for (const [name, other] of services)
      if (name === build.service || (other.image === image && !isPublicSoftware(image))) renames.set(name, renamed);
  }
  return renames;
}
