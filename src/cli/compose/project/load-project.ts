/**
 * Loads a Docker Compose project: reads, interpolates, validates and merges its files, then resolves names and paths.
 * Source: `compose-go: loader/loader.go, normalize.go, extends.go, paths.go`.
 * Simplified: `include`, and the tags `!reset` and `!override`, are not modelled.
 */

import { nameOf, parentOf } from '../../../shell/os/paths.ts';
import type { Process } from '../../../shell/process.ts';
import { type ParseResult, parsed, unparsable } from '../../flags/flag.ts';
import { readTextFile, readToEnd } from '../../read-input.ts';
import { validateBlocks } from '../behaviour-block.ts';
import { interpolate } from '../interpolate.ts';
import { extrasOf } from '../load-context.ts';
import { absolutePath } from '../paths.ts';
import { readYaml } from '../read-yaml.ts';
import { anything, decode } from '../shape.ts';
import { validate } from '../validate.ts';
import { isMapping, type Mapping, type Value } from '../value.ts';
import { checkConsistency } from './consistency.ts';
import { parseDotEnv } from './dot-env.ts';
import { findProject, type ProjectLocation, type ProjectOptions } from './find-files.ts';
import {
  type FileObjectConfig,
  fileObjectsShape,
  networksShape,
  type Project,
  type ServiceConfig,
  serviceShape,
  servicesShape,
  type VolumeConfig,
  volumesShape,
} from './project.ts';
import { projectRules } from './schema.ts';
import { withProfiles } from './selection.ts';
import { composeInterpolation } from './variables.ts';

type Warn = (message: string) => void;

/** The merged top-level sections of the files. */
type Sections = Pick<Project, 'services' | 'networks' | 'volumes' | 'secrets' | 'configs' | 'extras'> & {
  name: string;
};

/** The context for reading files and reporting warnings. */
interface ProjectLoader {
  process: Process;
  location: ProjectLocation;
  warn: Warn;
}

/** Loads the project that the options select, with the services of its active profiles. */
export async function loadProject(
  process: Process,
  options: ProjectOptions,
  warn: Warn,
): Promise<ParseResult<Project>> {
  const location = findProject(process, options, warn);
  if (!location.ok) return location;
  if (location.value.files.length === 0) return unparsable('no configuration file provided: not found');
  const loading = { process, location: location.value, warn };
  let sections: Sections | null = null;
  for (const file of location.value.files) {
    const read = await loadFile(loading, file);
    if (!read.ok) return read;
    sections = sections === null ? read.value : merge(sections, read.value);
  }
  const name = projectName(options, location.value, sections!.name);
  if (!name.ok) return name;
  const { lookup, directory, files } = location.value;
  const project: Project = {
    ...sections!,
    name: name.value,
    workingDirectory: directory,
    files,
    disabled: new Map(),
    variable: (variable) => (variable === 'COMPOSE_PROJECT_NAME' ? name.value : lookup(variable)),
  };
  const integer = normalized(project, loading);
  if (!integer.ok) return integer;
  const profiles = [...options.profiles, ...(lookup('COMPOSE_PROFILES') ?? '').split(',').filter((one) => one !== '')];
  const chosen = withProfiles(integer.value, profiles);
  const diagnostic = checkConsistency(chosen);
  return diagnostic === null ? parsed(chosen) : unparsable(diagnostic);
}

// ---- one file

async function loadFile(loading: ProjectLoader, file: string): Promise<ParseResult<Sections>> {
  const text = file === '-' ? parsed(await readToEnd(loading.process)) : readTextFile(loading.process, file);
  return text.ok ? readSections(loading, file, text.value) : text;
}

function readSections(loading: ProjectLoader, file: string, text: string): ParseResult<Sections> {
  const config = readYaml(text);
  if (!config.ok) return config;
  if (config.value === null) return unparsable('empty compose file');
  if (!isMapping(config.value)) return unparsable('top-level object must be a mapping');
  const filled = interpolate(config.value, loading.location.lookup, composeInterpolation(loading.warn));
  if (!filled.ok) return filled;
  const problem = validate(projectRules, filled.value) ?? validateBlocks(filled.value, loading.warn, text);
  if (problem !== null) return unparsable(`validating ${file}: ${problem}`);
  if (filled.value.has('version'))
    loading.warn(
      `${file}: the attribute \`version\` is obsolete, it will be ignored, please remove it to avoid potential confusion`,
    );
  if (filled.value.has('include')) return unparsable(`swarmscope: \`include\` in ${file} is not modelled here`);
  return decodeSections(loading, file, filled.value);
}

function decodeSections(loading: ProjectLoader, file: string, config: Mapping): ParseResult<Sections> {
  const section = (key: string): Value => config.get(key) ?? new Map();
  const services = decode(servicesShape, section('services'));
  if (!services.ok) return services;
  const networks = decode(networksShape, section('networks'));
  if (!networks.ok) return networks;
  const volumes = decode(volumesShape, section('volumes'));
  if (!volumes.ok) return volumes;
  const secrets = decode(fileObjectsShape, section('secrets'));
  if (!secrets.ok) return secrets;
  const configs = decode(fileObjectsShape, section('configs'));
  if (!configs.ok) return configs;
  const extended = extendServices(loading, file, withExtras(services.value ?? new Map(), section('services')));
  if (!extended.ok) return extended;
  return parsed({
    name: String(config.get('name') ?? ''),
    services: extended.value,
    networks: networks.value ?? new Map(),
    volumes: volumes.value ?? new Map(),
    secrets: secrets.value ?? new Map(),
    configs: configs.value ?? new Map(),
    extras: extrasOf(config),
  });
}

/** Adds each service's `x-` fields. */
function withExtras(services: ReadonlyMap<string, ServiceConfig>, section: Value): ReadonlyMap<string, ServiceConfig> {
  return new Map(
    [...services].map(([name, service]) => {
      const definition = isMapping(section) ? section.get(name) : undefined;
      return [name, isMapping(definition) ? { ...service, extras: extrasOf(definition) } : service];
    }),
  );
}

/** Merges each service onto the one it `extends`. */
function extendServices(
  loading: ProjectLoader,
  file: string,
  services: ReadonlyMap<string, ServiceConfig>,
): ParseResult<ReadonlyMap<string, ServiceConfig>> {
  const integer = new Map<string, ServiceConfig>();
  for (const name of services.keys()) {
    const extended = extendService(loading, file, services, name, []);
    if (!extended.ok) return extended;
    integer.set(name, extended.value);
  }
  return parsed(integer);
}

function extendService(
  loading: ProjectLoader,
  file: string,
  services: ReadonlyMap<string, ServiceConfig>,
  name: string,
  path: readonly string[],
): ParseResult<ServiceConfig> {
  const service = services.get(name)!;
  if (service.extends === null) return parsed(service);
  if (path.includes(name)) return unparsable(`Circular reference:\n  ${[...path, name].join('\n  extends ')}`);
  const reference = isMapping(service.extends)
    ? service.extends
    : new Map<string, Value>([['service', service.extends]]);
  const wanted = String(reference.get('service'));
  const other = reference.get('file');
  let base: ParseResult<ServiceConfig>;
  if (other === undefined) {
    if (!services.has(wanted)) return unparsable(notExtended(name, file, wanted));
    base = extendService(loading, file, services, wanted, [...path, name]);
  } else {
    const source = absolutePath(parentOf(file), String(other));
    const text = readTextFile(loading.process, source);
    if (!text.ok) return text;
    const existing = readSections(loading, source, text.value);
    if (!existing.ok) return existing;
    const found = existing.value.services.get(wanted);
    if (!found) return unparsable(notExtended(name, file, wanted));
    base = parsed(found);
  }
  return base.ok ? parsed(serviceShape.merge(base.value, { ...service, extends: null })) : base;
}

function notExtended(name: string, file: string, wanted: string): string {
  return `cannot extend service "${name}" in ${file}: service "${wanted}" not found`;
}

function merge(first: Sections, second: Sections): Sections {
  return {
    name: second.name || first.name,
    services: servicesShape.merge(first.services, second.services)!,
    networks: networksShape.merge(first.networks, second.networks)!,
    volumes: volumesShape.merge(first.volumes, second.volumes)!,
    secrets: fileObjectsShape.merge(first.secrets, second.secrets)!,
    configs: fileObjectsShape.merge(first.configs, second.configs)!,
    extras: anything.merge(first.extras, second.extras) as Mapping,
  };
}

// ---- names

/** Picks the name from `-p`, `COMPOSE_PROJECT_NAME`, the files or the directory, in that order. */
function projectName(
  { name }: ProjectOptions,
  { lookup, directory }: ProjectLocation,
  named: string,
): ParseResult<string> {
  const given = name || (lookup('COMPOSE_PROJECT_NAME') ?? '');
  if (given !== '')
    return normalizedName(given) === given
      ? parsed(given)
      : unparsable(
          `invalid project name ${JSON.stringify(given)}: must consist only of lowercase alphanumeric characters, hyphens, and underscores as well as start with a letter or number`,
        );
  const found = normalizedName(named) || normalizedName(nameOf(directory));
  return found === '' ? unparsable('project name must not be empty') : parsed(found);
}

function normalizedName(text: string): string {
  return text
    .toLowerCase()
    .replace(/[^a-z0-9_-]/g, '')
    .replace(/^[_-]+/, '');
}

// ---- what is not said

/** Fills in the project's defaults: names, networks, absolute paths and variables from env files. */
function normalized(project: Project, loading: ProjectLoader): ParseResult<Project> {
  const services = new Map<string, ServiceConfig>();
  for (const name of [...project.services.keys()].sort()) {
    const service = normalizedService(project, project.services.get(name)!, loading);
    if (!service.ok) return service;
    services.set(name, service.value);
  }
  const usesDefault = [...services.values()].some(({ networks }) => networks?.has('default'));
  const networks = new Map(project.networks);
  if (usesDefault && !networks.has('default')) networks.set('default', plainNetwork());
  const { workingDirectory } = project;
  const withFile = (object: FileObjectConfig): FileObjectConfig =>
    object.file === '' ? object : { ...object, file: absolutePath(workingDirectory, object.file) };
  const named = <T extends Named>(objects: ReadonlyMap<string, T>): ReadonlyMap<string, T> =>
    new Map(
      [...objects].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, object]) => [key, withName(project, key, object)]),
    );
  return parsed({
    ...project,
    services,
    networks: named(networks),
    volumes: named(new Map([...project.volumes].map(([key, volume]) => [key, withDevice(project, volume)]))),
    secrets: named(new Map([...project.secrets].map(([key, secret]) => [key, withFile(secret)]))),
    configs: named(new Map([...project.configs].map(([key, config]) => [key, withFile(config)]))),
  });
}

/** Returns a network with default settings. */
function plainNetwork() {
  const networks = decode(networksShape, new Map([['default', null]]));
  if (!networks.ok) throw new Error(networks.message);
  return networks.value!.get('default')!;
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

function normalizedService(
  project: Project,
  service: ServiceConfig,
  loading: ProjectLoader,
): ParseResult<ServiceConfig> {
  const { workingDirectory } = project;
  const environment = resolvedEnvironment(project, service, loading);
  if (!environment.ok) return environment;
  const { build } = service;
  const isRemote = /^(https?|git|ssh|docker-image):|^git@|^github\.com\//.test(build?.context ?? '');
  return parsed({
    ...service,
    environment: environment.value,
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
  });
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

/** Links and shared namespaces are dependencies, too. */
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
): ParseResult<ServiceConfig['environment']> {
  const own = new Map(service.environment ?? []);
  for (const [name, value] of own) own.set(name, value ?? project.variable(name) ?? null);
  const environment = new Map<string, string | null>();
  for (const { path, required } of service.env_file ?? []) {
    const file = absolutePath(project.workingDirectory, path);
    const text = readTextFile(process, file);
    if (!text.ok) {
      if (required) return unparsable(`env file ${file} not found: ${text.message.replace(/^open/, 'stat')}`);
      continue;
    }
    const read = parseDotEnv(text.value, (name) => project.variable(name) ?? own.get(name) ?? undefined, warn);
    if (!read.ok) return unparsable(`failed to read ${file}: ${read.message}`);
    for (const [name, value] of read.value) environment.set(name, value);
  }
  for (const [name, value] of own) environment.set(name, value);
  return parsed(environment.size === 0 ? null : environment);
}
