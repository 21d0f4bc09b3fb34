/**
 * Service properties that stacks ignore, deprecate or forbid.
 * Source: `cli: cli/compose/types/types.go` (the lists), `cli/compose/loader/loader.go` (who has them).
 */
import { isMapping, type Mapping, mappingAt } from './value.ts';

const unsupported: readonly string[] = [
  'build',
  'cgroupns_mode',
  'cgroup_parent',
  'devices',
  'domainname',
  'external_links',
  'ipc',
  'links',
  'mac_address',
  'network_mode',
  'pid',
  'privileged',
  'restart',
  'security_opt',
  'shm_size',
  'userns_mode',
];

/** Docker's message for each deprecated property. */
const deprecated: Readonly<Record<string, string>> = {
  container_name: 'Setting the container name is not supported.',
  expose:
    "Exposing ports is unnecessary - services on the same network can access each other's containers on any port.",
};

const resourceLimits = 'Set resource limits using deploy.resources';

const forbidden: Readonly<Record<string, string>> = {
  extends: 'Support for `extends` is not implemented yet.',
  volume_driver:
    'Instead of setting the volume driver on the service, define a volume using the top-level `volumes` option and specify the driver there.',
  volumes_from:
    'To share a volume between services, define it using the top-level `volumes` option and reference it from each service that shares it using the service-level `volumes` option.',
  cpu_quota: resourceLimits,
  cpu_shares: resourceLimits,
  cpuset: resourceLimits,
  mem_limit: resourceLimits,
  memswap_limit: resourceLimits,
};

/** Returns the sorted names of the unsupported properties in use. */
export function unsupportedProperties(files: readonly Mapping[]): string[] {
  const used = usedProperties(files);
  return unsupported.filter((name) => used.has(name)).sort();
}

/** Maps each such property in use to Docker's message for it. */
export function deprecatedProperties(files: readonly Mapping[]): Map<string, string> {
  return described(deprecated, files);
}

/** Maps each such property in use to Docker's message for it. */
export function forbiddenProperties(files: readonly Mapping[]): Map<string, string> {
  return described(forbidden, files);
}

/** Returns true for a service's key that a stack accepts and leaves out. Of `depends_on`, Docker does not even warn. */
export const isIgnoredProperty = (name: string): boolean =>
  unsupported.includes(name) || Object.hasOwn(deprecated, name) || name === 'depends_on';

/** Returns true for a line of the warnings about ignored properties. */
export function isIgnoredOption(line: string): boolean {
  const isNote = Object.entries(deprecated).some(([name, note]) => line === `${name}: ${note}`);
  return isNote || /^Ignoring (unsupported|deprecated) options:/.test(line);
}

/** Formats the notes as sorted paragraphs. */
export function propertyNotes(properties: ReadonlyMap<string, string>): string {
  return [...properties]
    .map(([name, note]) => `${name}: ${note}`)
    .sort()
    .join('\n\n');
}

function described(notes: Readonly<Record<string, string>>, files: readonly Mapping[]): Map<string, string> {
  const used = usedProperties(files);
  return new Map(Object.entries(notes).filter(([name]) => used.has(name)));
}

function usedProperties(files: readonly Mapping[]): Set<string> {
  const services = files.flatMap((file) => [...mappingAt(file, 'services').values()]);
  return new Set(services.filter(isMapping).flatMap((service) => [...service.keys()]));
}
