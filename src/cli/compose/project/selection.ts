/**
 * Selects the services that a command acts on, by profile, by name and by dependency.
 * Source: `compose-go: types/project.go` (`WithProfiles`, `WithSelectedServices`), `graph/services.go`; `compose:
 * pkg/compose/dependencies.go`.
 */

import { sortedEntries } from '../../../lib/sorted-by.ts';
import { type ParseResult, parsed, unparsable } from '../../flags/flag.ts';
import type { Project, ServiceConfig } from './project.ts';

type Services = ReadonlyMap<string, ServiceConfig>;

/** Enables the services that have one of these profiles or no profile. `*` matches every profile. */
export function withProfiles(project: Project, profiles: readonly string[]): Project {
  const isOn = ({ profiles: own }: ServiceConfig): boolean =>
    !own?.length || own.some((profile) => profiles.includes(profile) || profiles.includes('*'));
  return withServices(project, (_, service) => isOn(service));
}

/** Selects these services with their profiles and dependencies. Selects all services if none is named. */
export function withSelected(
  project: Project,
  names: readonly string[],
  dependencies: 'with dependencies' | 'alone' = 'with dependencies',
): ParseResult<Project> {
  if (names.length === 0) return parsed(project);
  const all = allServices(project);
  const chosen = new Set<string>();
  /** Selects a service and its dependencies. Returns the name of a required one that is missing, or null. */
  const choose = (name: string): string | null => {
    if (chosen.has(name)) return null;
    const service = project.services.get(name) ?? (names.includes(name) ? all.get(name) : undefined);
    if (!service) return name;
    chosen.add(name);
    if (dependencies === 'alone') return null;
    for (const [other, { required }] of service.depends_on ?? []) {
      const missing = choose(other);
      if (missing !== null && required) return missing;
    }
    return null;
  };
  for (const name of names) {
    const missing = choose(name);
    if (missing !== null) return unparsable(`no such service: ${missing}`);
  }
  return parsed(withServices(project, (name) => chosen.has(name)));
}

function allServices({ services, disabled }: Project): Services {
  return new Map(sortedEntries([...services, ...disabled]));
}

/** Enables the services that pass the filter and moves the others to `disabled`. */
function withServices(project: Project, passes: (name: string, service: ServiceConfig) => boolean): Project {
  const all = [...allServices(project)];
  const enabled = all.filter(([name, service]) => passes(name, service));
  const disabled = all.filter(([name, service]) => !passes(name, service));
  return { ...project, services: new Map(enabled), disabled: new Map(disabled) };
}

/** The project with only those networks, volumes, secrets and configs that its services use. */
export function withoutUnused(project: Project): Project {
  const services = [...project.services.values()];
  const used = {
    networks: services.flatMap(({ networks }) => [...(networks?.keys() ?? [])]),
    volumes: services.flatMap(({ volumes }) =>
      (volumes ?? []).map(({ type, source }) => (type === 'volume' ? source : '')),
    ),
    secrets: services.flatMap(({ secrets, build }) =>
      [...(secrets ?? []), ...(build?.secrets ?? [])].map(({ source }) => source),
    ),
    configs: services.flatMap(({ configs }) => (configs ?? []).map(({ source }) => source)),
  };
  const only = <T>(objects: ReadonlyMap<string, T>, names: readonly string[]): ReadonlyMap<string, T> =>
    new Map([...objects].filter(([name]) => names.includes(name)));
  return {
    ...project,
    networks: only(project.networks, used.networks),
    volumes: only(project.volumes, used.volumes),
    secrets: only(project.secrets, used.secrets),
    configs: only(project.configs, used.configs),
  };
}

/**
 * Visits each service after its dependencies (`forward`) or after its dependents. Independent services are visited
 * concurrently. The first failure ends the walk once the visits in progress have finished.
 */
export async function inDependencyOrder(
  services: Services,
  direction: 'forward' | 'backward',
  visit: (name: string, service: ServiceConfig) => Promise<void>,
): Promise<void> {
  const visits = new Map<string, Promise<void>>();
  const prerequisitesOf = (name: string): string[] =>
    direction === 'forward'
      ? [...(services.get(name)?.depends_on?.keys() ?? [])].filter((other) => services.has(other))
      : [...services].filter(([, { depends_on }]) => depends_on?.has(name)).map(([other]) => other);
  const begin = (name: string): Promise<void> => {
    const begun = visits.get(name);
    if (begun) return begun;
    const visiting = Promise.all(prerequisitesOf(name).map(begin)).then(() => visit(name, services.get(name)!));
    visits.set(name, visiting);
    return visiting;
  };
  const results = await Promise.allSettled([...services.keys()].map(begin));
  for (const result of results) if (result.status === 'rejected') throw result.reason;
}

/** Returns a dependency cycle such as `a -> b -> a`, or null. */
export function dependencyCycle(services: Services): string | null {
  const done = new Set<string>();
  const findCycle = (name: string, path: readonly string[]): string | null => {
    if (path.includes(name)) return [...path.slice(path.indexOf(name)), name].join(' -> ');
    if (done.has(name)) return null;
    for (const other of services.get(name)?.depends_on?.keys() ?? []) {
      const cycle = findCycle(other, [...path, name]);
      if (cycle !== null) return cycle;
    }
    done.add(name);
    return null;
  };
  for (const name of services.keys()) {
    const cycle = findCycle(name, []);
    if (cycle !== null) return cycle;
  }
  return null;
}
