/**
 * Loads a Docker Compose project: reads, interpolates, validates and merges its files, then resolves names and paths.
 * Source: `compose-go: loader/loader.go, normalize.go, extends.go, paths.go`.
 * Simplified: `include`, and the tags `!reset` and `!override`, are not modelled.
 */

import {
  failureOf,
  orThrow,
  ParseError,
  type ParseResult,
  parsed,
  tryParse,
  unparsable,
} from '../../../lib/go-template/parse-result.ts';
import { sortedEntries } from '../../../lib/sorted-by.ts';
import { nameOf, parentOf } from '../../../shell/os/paths.ts';
import type { Process } from '../../../shell/process.ts';
import { readInput, readTextFile } from '../../read-input.ts';
import { validateBlocks } from '../behaviour-block.ts';
import { interpolate } from '../interpolate.ts';
import { extrasOf } from '../load-context.ts';
import { absolutePath } from '../paths.ts';
import { readYaml } from '../read-yaml.ts';
import { decode, type Shape } from '../shape.ts';
import type { ProblemOf } from '../slips.ts';
import { validate } from '../validate.ts';
import { isMapping, type Mapping, mappingAt, mappingOf, valueAt } from '../value.ts';
import { checkConsistency } from './consistency.ts';
import { parseDotEnv } from './dot-env.ts';
import { findProject, type ProjectLocation, type ProjectOptions, type Warn } from './find-files.ts';
import {
  type FileObjectConfig,
  fileObjectsShape,
  networksShape,
  type Project,
  projectShape,
  type Sections,
  type ServiceConfig,
  serviceShape,
  servicesShape,
  type VolumeConfig,
  volumesShape,
} from './project.ts';
import { projectRules } from './schema.ts';
import { withProfiles } from './selection.ts';
import { composeInterpolation } from './variables.ts';

/** The context for reading files and reporting warnings. */
interface ProjectLoader {
  process: Process;
  location: ProjectLocation;
  warn: Warn;
}

/**
 * Loads the project that the options select, with the services of its active profiles. `onRefused` gets
 * the file that breaks the syntax or the schema.
 */
export async function loadProject(
  process: Process,
  options: ProjectOptions,
  warn: Warn,
  onRefused?: (file: string, text: string, problemOf: ProblemOf) => void,
): Promise<ParseResult<Project>> {
  try {
    const loading = { process, location: findProject(process, options, warn), warn };
    const files: Sections[] = [];
    const problemOf: ProblemOf = (lines) => schemaProblemOf(lines.join('\n'), loading);
    for (const file of loading.location.files) {
      const text = orThrow(await readInput(process, file));
      const sections = tryParse(() => readSections(loading, file, text));
      if (!sections.ok) onRefused?.(file, text, problemOf);
      files.push(orThrow(sections));
    }
    if (files.length === 0) return unparsable('no configuration file provided: not found');
    const project = projectOf(files.reduce(projectShape.merge), options, loading);
    const diagnostic = checkConsistency(project);
    return diagnostic === null ? parsed(project) : unparsable(diagnostic);
  } catch (error) {
    return failureOf(error);
  }
}

function projectOf(sections: Sections, options: ProjectOptions, loading: ProjectLoader): Project {
  const { lookup, directory, files } = loading.location;
  const name = projectName(options, loading.location, sections.name);
  const project: Project = {
    ...sections,
    name,
    workingDirectory: directory,
    files,
    disabled: new Map(),
    variable: (variable) => (variable === 'COMPOSE_PROJECT_NAME' ? name : lookup(variable)),
  };
  const profiles = [...options.profiles, ...(lookup('COMPOSE_PROFILES') ?? '').split(',').filter((one) => one !== '')];
  return withProfiles(normalized(project, loading), profiles);
}

function mapValues<T>(objects: Iterable<[string, T]>, change: (object: T, key: string) => T): Map<string, T> {
  return new Map([...objects].map(([key, object]) => [key, change(object, key)]));
}

// ---- one file

function readSections(loading: ProjectLoader, file: string, text: string): Sections {
  const config = orThrow(readYaml(text));
  if (config === null) throw new ParseError('empty compose file');
  if (!isMapping(config)) throw new ParseError('top-level object must be a mapping');
  const filled = interpolate(config, loading.location.lookup, composeInterpolation(loading.warn));
  const problem = validate(projectRules, filled) ?? validateBlocks(filled, loading.warn, text);
  if (problem !== null) throw new ParseError(`validating ${file}: ${problem}`);
  if (filled.has('version'))
    loading.warn(
      `${file}: the attribute \`version\` is obsolete, it will be ignored, please remove it to avoid potential confusion`,
    );
  if (filled.has('include')) throw new ParseError(`swarmscope: \`include\` in ${file} is not modelled here`);
  const sections = decodeSections(filled);
  const { services } = sections;
  return { ...sections, services: mapValues(services, (_, name) => extendService(loading, file, services, name, [])) };
}

function schemaProblemOf(text: string, { location }: ProjectLoader): string | null {
  const problem = tryParse(() => {
    const config = orThrow(readYaml(text));
    if (!isMapping(config)) return 'not a mapping';
    return validate(
      projectRules,
      interpolate(
        config,
        location.lookup,
        composeInterpolation(() => {}),
      ),
    );
  });
  return problem.ok ? problem.value : problem.message;
}

function decodeSections(config: Mapping): Sections {
  const section = <T>(key: string, shape: Shape<T>): T => orThrow(decode(shape, config.get(key) ?? null));
  const withExtras = (service: ServiceConfig, name: string): ServiceConfig => ({
    ...service,
    extras: extrasOf(mappingAt(config.get('services'), name)),
  });
  return {
    name: String(config.get('name') ?? ''),
    services: mapValues(section('services', servicesShape), withExtras),
    networks: section('networks', networksShape),
    volumes: section('volumes', volumesShape),
    secrets: section('secrets', fileObjectsShape),
    configs: section('configs', fileObjectsShape),
    extras: extrasOf(config),
  };
}

/** Merges a service onto the one it `extends`. `path` lists the services that led here, to detect cycles. */
function extendService(
  loading: ProjectLoader,
  file: string,
  services: ReadonlyMap<string, ServiceConfig>,
  name: string,
  path: readonly string[],
): ServiceConfig {
  const service = services.get(name)!;
  if (service.extends === null) return service;
  if (path.includes(name)) throw new ParseError(`Circular reference:\n  ${[...path, name].join('\n  extends ')}`);
  const baseName = String(valueAt(service.extends, 'service') ?? service.extends);
  const baseFile = valueAt(service.extends, 'file');
  let base: ServiceConfig | undefined;
  if (baseFile !== undefined) {
    const source = absolutePath(parentOf(file), String(baseFile));
    base = readSections(loading, source, orThrow(readTextFile(loading.process, source))).services.get(baseName);
  } else if (services.has(baseName)) base = extendService(loading, file, services, baseName, [...path, name]);
  if (!base) throw new ParseError(`cannot extend service "${name}" in ${file}: service "${baseName}" not found`);
  return serviceShape.merge(base, { ...service, extends: null });
}

// ---- names

/** Picks the name from `-p`, `COMPOSE_PROJECT_NAME`, the files or the directory, in that order. */
function projectName({ name }: ProjectOptions, { lookup, directory }: ProjectLocation, nameInFiles: string): string {
  const given = name || (lookup('COMPOSE_PROJECT_NAME') ?? '');
  if (normalizedName(given) !== given)
    throw new ParseError(
      `invalid project name ${JSON.stringify(given)}: must consist only of lowercase alphanumeric characters, hyphens, and underscores as well as start with a letter or number`,
    );
  const chosen = given || normalizedName(nameInFiles) || normalizedName(nameOf(directory));
  if (chosen === '') throw new ParseError('project name must not be empty');
  return chosen;
}

function normalizedName(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^a-z0-9_-]/g, '')
    .replace(/^[_-]+/, '');
}

// ---- defaults

/** Fills in the project's defaults: names, networks, absolute paths and variables from env files. */
function normalized(project: Project, loading: ProjectLoader): Project {
  const services = mapValues(sortedEntries(project.services), (service) =>
    normalizedService(project, service, loading),
  );
  const usesDefault = [...services.values()].some(({ networks }) => networks?.has('default'));
  const plainDefault = orThrow(decode(networksShape, mappingOf(usesDefault ? { default: null } : {})));
  const withFile = (object: FileObjectConfig): FileObjectConfig =>
    object.file === '' ? object : { ...object, file: absolutePath(project.workingDirectory, object.file) };
  const named = <T extends Named>(objects: ReadonlyMap<string, T>): ReadonlyMap<string, T> =>
    mapValues(sortedEntries(objects), (object, key) => withName(project, key, object));
  return {
    ...project,
    services,
    networks: named(new Map([...plainDefault, ...project.networks])),
    volumes: named(mapValues(project.volumes, (volume) => withDevice(project, volume))),
    secrets: named(mapValues(project.secrets, withFile)),
    configs: named(mapValues(project.configs, withFile)),
  };
}

interface Named {
  name: string;
  external: { external: boolean; name: string };
}

/** Names an object `PROJECT_key`. An external object keeps its own name. */
function withName<T extends Named>(project: Project, key: string, object: T): T {
  const { name, external } = object;
  return { ...object, name: name || external.name || (external.external ? key : `${project.name}_${key}`) };
}

function normalizedService(project: Project, service: ServiceConfig, loading: ProjectLoader): ServiceConfig {
  const { workingDirectory } = project;
  const { build } = service;
  const isRemote = /^(https?|git|ssh|docker-image):|^git@|^github\.com\//.test(build?.context ?? '');
  return {
    ...service,
    environment: resolvedEnvironment(project, service, loading),
    env_file: null,
    build: build && {
      ...build,
      context: isRemote ? build.context : absolutePath(workingDirectory, build.context || '.'),
      dockerfile: build.dockerfile || (build.dockerfile_inline === '' ? 'Dockerfile' : ''),
    },
    networks:
      service.network_mode !== '' || service.networks?.size
        ? service.networks
        : new Map<string, null>([['default', null]]),
    depends_on: withImplied(service),
    volumes:
      service.volumes?.map((mount) =>
        mount.type === 'bind' ? { ...mount, source: hostPath(project, mount.source) } : mount,
      ) ?? null,
  };
}

/** Compose resolves the folder of a bind only if the driver is named. `compose-go: paths/resolve.go volumeDriverOpts` */
function withDevice(project: Project, volume: VolumeConfig): VolumeConfig {
  const device = volume.driver_opts?.get('device');
  if (volume.driver !== 'local' || volume.driver_opts?.get('o') !== 'bind' || device === undefined) return volume;
  return { ...volume, driver_opts: new Map(volume.driver_opts).set('device', hostPath(project, device)) };
}

/** `~` is the home directory. */
function hostPath({ workingDirectory, variable }: Project, path: string): string {
  const source = path.startsWith('~') ? `${variable('HOME') ?? ''}${path.slice(1)}` : path;
  return absolutePath(workingDirectory, source);
}

/** Returns `depends_on` plus the services named by `links`, `volumes_from` and modes such as `ipc: service:db`. */
function withImplied(service: ServiceConfig): ServiceConfig['depends_on'] {
  const dependencies = new Map(service.depends_on ?? []);
  const imply = (name: string, restart: boolean): void => {
    if (!dependencies.has(name))
      dependencies.set(name, { condition: 'service_started', restart, required: true, extras: new Map() });
  };
  for (const link of service.links ?? []) imply(link.split(':')[0]!, true);
  for (const shared of [service.network_mode, service.ipc, service.pid])
    if (shared.startsWith('service:')) imply(shared.slice('service:'.length), true);
  for (const source of service.volumes_from ?? [])
    if (!source.startsWith('container:')) imply(source.split(':')[0]!, false);
  return dependencies.size === 0 ? null : dependencies;
}

/** Variables of env files, then the service's own; those without a value take the project's. */
function resolvedEnvironment(
  project: Project,
  service: ServiceConfig,
  { process, warn }: ProjectLoader,
): ServiceConfig['environment'] {
  const inline = new Map(service.environment ?? []);
  for (const [name, value] of inline) inline.set(name, value ?? project.variable(name) ?? null);
  const environment = new Map<string, string | null>();
  for (const { path, required } of service.env_file ?? []) {
    const file = absolutePath(project.workingDirectory, path);
    const text = readTextFile(process, file);
    if (!text.ok) {
      if (required) throw new ParseError(`env file ${file} not found: ${text.message.replace(/^open/, 'stat')}`);
      continue;
    }
    const read = parseDotEnv(text.value, (name) => project.variable(name) ?? inline.get(name) ?? undefined, warn);
    if (!read.ok) throw new ParseError(`failed to read ${file}: ${read.message}`);
    for (const [name, value] of read.value) environment.set(name, value);
  }
  for (const [name, value] of inline) environment.set(name, value);
  return environment.size === 0 ? null : environment;
}
