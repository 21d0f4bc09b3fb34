/** The containers of a project, as the daemon lists them. Source: `compose: pkg/compose/containers.go, filters.go, convergence.go`. */

import type { ContainerSummary } from '../../../docker/engine-api.ts';
import type { Project } from '../../compose/project/project.ts';
import { CommandFailure, type DockerClient, filtersQuery } from '../client.ts';
import { composeLabels, isOneOff } from './labels.ts';

export interface ContainerFilter {
  /** Includes stopped containers. */
  all?: boolean;
  /** Includes the one-off containers of `docker compose run`. */
  oneOff?: 'too';
  /** Empty means all services. */
  services?: readonly string[];
}

export async function containersOf(
  api: DockerClient,
  project: string,
  { all = false, oneOff, services = [] }: ContainerFilter = {},
): Promise<ContainerSummary[]> {
  const label = [`${composeLabels.project}=${project}`, composeLabels.configHash];
  if (oneOff !== 'too') label.push(`${composeLabels.oneOff}=False`);
  const query = { all: all, filters: filtersQuery({ label }) };
  const containers = await api.get<ContainerSummary[]>('/containers/json', query);
  return containers.filter((container) => services.length === 0 || services.includes(serviceOf(container)));
}

export function serviceOf({ Labels }: Pick<ContainerSummary, 'Labels'>): string {
  return Labels[composeLabels.service] ?? '';
}

/** Returns the container's number within its service, or 0 for a one-off container. */
export function numberOf({ Labels }: Pick<ContainerSummary, 'Labels'>): number {
  return Number(Labels[composeLabels.number] ?? 0);
}

export function nameOf({ Id, Names }: Pick<ContainerSummary, 'Id' | 'Names'>): string {
  return (Names[0] ?? Id).replace(/^\//, '');
}

/** Returns the name without the project prefix, as shown in logs. */
export function shortNameOf(container: ContainerSummary): string {
  const name = nameOf(container);
  const project = container.Labels[composeLabels.project] ?? '';
  return name.startsWith(`${project}-`) ? name.slice(project.length + 1) : name;
}

/** Returns the ID of the container's progress line. */
export function lineOf(container: Pick<ContainerSummary, 'Id' | 'Names'>): string {
  return `Container ${nameOf(container)}`;
}

/** Returns the containers of services that left the project, and the one-off containers that have exited. */
export function orphansOf(
  { services, disabled }: Project,
  containers: readonly ContainerSummary[],
): ContainerSummary[] {
  return containers.filter((container) => {
    if (isOneOff(container)) return container.State === 'exited' || container.State === 'dead';
    const service = serviceOf(container);
    return !services.has(service) && !disabled.has(service);
  });
}

/** One running container of a service: the one with the number, or the first. */
export async function containerOf(
  api: DockerClient,
  project: string,
  service: string,
  number: number,
): Promise<ContainerSummary> {
  const running = await containersOf(api, project, { oneOff: 'too', services: [service] });
  const candidates = running
    .filter((container) => number === 0 || numberOf(container) === number)
    .sort((a, b) => Number(isOneOff(a)) - Number(isOneOff(b)) || numberOf(a) - numberOf(b));
  if (candidates[0]) return candidates[0];
  throw new CommandFailure(`service "${service}" is not running${number === 0 ? '' : ` container #${number}`}`);
}
