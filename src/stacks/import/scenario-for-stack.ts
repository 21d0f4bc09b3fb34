/** Adds an imported stack to a scenario: its files, assumed values for whatever it lacks, and its deploy command. */

import { t } from '@lingui/core/macro';
import type { Assumption, ImportRequest, LeftOut } from '../../protocol/import.ts';
import type { Start } from '../../protocol/start.ts';
import { loginEnvironment } from '../../shell/shell.ts';
import { placeholders } from '../docker-output/imported-objects.ts';
import { quoted } from '../recreate/swarm-commands.ts';
import type { Build } from './deploy/builds.ts';
import { supplySources } from './deploy/copied-sources.ts';
import { type StackSource, stackDeployCommand } from './deploy/folder-stack.ts';
import { ownBuilds } from './deploy/own-code.ts';
import { supplyHosts } from './hosts/supply-hosts.ts';
import { type LoadedStack, loadStack } from './load-stack.ts';
import { notesOnUnread, type Project, unreadOverrides } from './project.ts';
import { hasRoom } from './project-files.ts';
import { wholeName } from './stack-name.ts';
import { supplyExternals } from './supply-files.ts';
import { usedFiles } from './used-files.ts';

export interface StackScenario {
  start: Start;
  command: string;
  notes: string[];
  /** With `buildsCode`, the note on overrides is here and not among the `notes`. */
  changes: string[];
  /** The files refer to a service with the stack's prefix, so the stack's name matters. */
  needsName: boolean;
  leftOut?: LeftOut;
  /** With `buildsCode`, the images whose sources are among the files. */
  builds: Build[];
}

/** With `keepsNodes`, the swarm's nodes were described by the user, and are not made up. */
export function scenarioForStack(
  swarm: Start,
  project: Project,
  request: ImportRequest,
  keepsNodes: boolean,
): StackScenario {
  const { choices = {}, nodes, seed, stackName } = request;
  const shell = loginEnvironment(swarm.hosts[0]!.name);
  const loaded = loadStack(project, (name) => shell.get(name), request);
  const { name, variables, overrides } = loaded;
  const externals = supplyExternals(loaded.stack, swarm.requests ?? [], choices);
  const requests = [...(swarm.requests ?? []), ...externals.requests];
  // Collects the files: the user's, those made up for the stack, its overrides, and a script with its variables.
  const builds = request.buildsCode ? ownBuilds(project.files, loaded.stack, project.stackFiles[0]!) : [];
  const used = request.onlyUsed || project.keptFiles ? usedFiles(project, loaded, swarm.hosts, builds) : null;
  const userFiles = used?.files ?? project.files;
  const absent = [...(project.unread ?? []), ...(used?.leftOut.credentials ?? []), ...(used?.leftOut.ignored ?? [])];
  const suppliedSources = supplySources(builds, userFiles, absent, choices);
  const suppliedFiles = [
    ...loaded.suppliedFiles,
    ...suppliedSources.filter(({ id }) => !loaded.suppliedFiles.some((file) => file.id === id)),
  ];
  const files = new Map([...userFiles, ...suppliedFiles.map((file) => [file.name, file.value] as const)]);
  const addFile = (wanted: string, text: string): string => {
    let key = wanted;
    while (files.has(key) || !hasRoom(files, key)) key = `_${key}`;
    files.set(key, text);
    return key;
  };
  const overrideFiles = overrides.text === null ? [] : [addFile(`${name}-overrides.yml`, overrides.text)];
  const exports = [...variables.values].map(([key, value]) => `export ${key}=${quoted(value)}\n`);
  if (exports.length > 0) addFile(`${name}-variables.sh`, exports.join(''));
  // Gives the hosts the labels, folders and hardware that the services need.
  const title = project.source === 'pasted' && !stackName ? swarm.title : name;
  const hosts = supplyHosts(
    { ...swarm, title, ...(requests.length > 0 && { requests }), files: Object.fromEntries(files) },
    { specs: loaded.specs, choices, keepsNodes, keepsCount: nodes !== undefined },
  );
  const imported = {
    name,
    stackFiles: project.stackFiles,
    assumptions: [
      ...overrides.assumptions,
      ...variables.assumptions,
      ...suppliedFiles,
      ...externals.assumptions,
      ...hosts.assumptions,
    ],
    ownFiles: [...userFiles.keys()],
    request: {
      name: project.source,
      ...(stackName && { stackName }),
      ...(project.swarm !== '' && { text: project.swarm }),
      ...(nodes && { nodes }),
      ...(seed !== undefined && { seed }),
      ...(builds.length > 0 && { buildsCode: true }),
      ...(Object.keys(choices).length > 0 && { choices }),
    },
  };
  const overridden = overrideFiles.map((file) => noteOnOverrides(file, overrides.assumptions));
  const changes = request.buildsCode ? overridden : [];
  const notes = [
    ...(request.buildsCode ? [] : overridden),
    ...(project.offset === undefined ? [] : notesOnAssumptions(imported.assumptions)),
    ...notesOnFiles(project, loaded, request),
  ];
  const { sharedVolumes } = externals;
  const provisions = { ...hosts.start.provisions, sharedVolumes };
  const start = { ...hosts.start, ...(sharedVolumes.length > 0 && { provisions }), imported };
  const needsName = usesFullNames(loaded);
  return {
    start,
    command: deployCommand(start),
    notes,
    changes,
    needsName,
    builds,
    ...(used && { leftOut: used.leftOut }),
  };
}

/** Returns true if a variable or an argument has a word such as `shop_db`, where `db` is a service. */
function usesFullNames({ stack, specs }: LoadedStack): boolean {
  const words = specs.flatMap(({ TaskTemplate }) => {
    const { Env = [], Command = [], Args = [] } = TaskTemplate.ContainerSpec ?? {};
    const values = Env.map((entry) => entry.slice(entry.indexOf('=') + 1));
    return [...values, ...Command, ...Args].flatMap((text) => text.split(/[^\w-]+/));
  });
  return [...stack.services.keys()].some((service) => words.some((word) => word.endsWith(`_${service}`)));
}

/** Says how a scenario's imported stack is deployed, with the files that the import has added for it. */
export function importedSource({ imported, files = {} }: Start): StackSource {
  const { name, stackFiles, ownFiles } = imported!;
  // If the user's files had its name, an added file has got underscores in front.
  const added = (ending: string): string[] =>
    Object.keys(files)
      .filter((key) => key.replace(/^_+/, '') === `${name}-${ending}` && !ownFiles.includes(key))
      .slice(-1);
  return { name, stackFiles: [...stackFiles, ...added('overrides.yml')], variablesFile: added('variables.sh')[0] };
}

/** Returns the command that deploys a scenario's imported stack from the home directory. */
export const deployCommand = (start: Start): string => stackDeployCommand(importedSource(start), false, '~');

function noteOnOverrides(file: string, overrides: readonly Assumption[]): string {
  const settings = overrides.flatMap(({ name, value }) => (value === '' ? [] : name)).join(', ');
  return t`As written, this stack would not start on a new swarm. It is deployed with ${file}, which overrides: ${settings}.`;
}

/** The notes that repeat assumptions, because `importSwarm(text)` returns only notes. */
export function notesOnAssumptions(assumptions: readonly Assumption[]): string[] {
  const named = (prefix: string): string[] =>
    assumptions.flatMap(({ id }) => (id.startsWith(prefix) ? id.slice(prefix.length) : []));
  const external = (kind: string): string[] => named(`external:${kind} `);
  const notes: string[] = [];
  placeholders({ networks: external('network'), secrets: external('secret'), configs: external('config') }, notes);
  const [names, variableNames] = [named('file:').join(', '), named('variable:').join(', ')];
  if (names) notes.push(t`These files were not pasted, so they get placeholder contents: ${names}.`);
  if (variableNames) notes.push(t`These variables are not set, so their values are assumed: ${variableNames}.`);
  return notes;
}

function notesOnFiles(
  project: Project,
  { name, variables: { dotEnv } }: LoadedStack,
  { stackName, stackFiles: named, mergesOverride }: ImportRequest,
): string[] {
  const { source, stackFiles, candidates } = project;
  const chosen = stackFiles.join(' + ');
  // The page always says whether it merges, and shows the files itself.
  const isMergedUnasked = stackFiles.length > 1 && candidates.length > 0 && !named && mergesOverride === undefined;
  const explained = [...stackFiles, ...unreadOverrides(project)];
  const others = [...new Set(candidates.flat())].filter((file) => !explained.includes(file)).join(', ');
  return [
    ...(name === (stackName ?? wholeName(source))
      ? []
      : [t`The stack's name is shortened to ${name}, because it is put in front of every other name.`]),
    ...(others ? [t`The stack is ${chosen}. These stack files are not deployed: ${others}.`] : []),
    ...(isMergedUnasked && !others ? [t`The stack is ${chosen}, because these files extend each other.`] : []),
    ...notesOnUnread(project),
    ...(dotEnv
      ? [t`docker stack deploy does not read ${dotEnv}, so its variables are exported in the shell first.`]
      : []),
  ];
}
