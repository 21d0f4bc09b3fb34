/** The containers of a project, as the daemon lists them. Source: `compose: pkg/compose/containers.go, filters.go, convergence.go`. */
import type { ContainerSummary } from '../../../protocol/engine-api.ts';
import type { Project } from '../../compose/project/project.ts';
import { type DockerClient, filtersQuery } from '../client.ts';
import { composeLabels, isOneOff } from './labels.ts';
import { ComposeError } from './operation.ts';

/** Which of them are wanted. */
export interface ContainerFilter {
  /** Also those that do not run. */
  all?: boolean;
  /** Those of `docker compose run`: without them unless told otherwise. */
  oneOff?: 'too';
  /** None named: those of every service. */
  services?: readonly string[];
}

export async function containersOf(
  api: DockerClient,
  project: string,
  { all = false, oneOff, services = [] }: ContainerFilter = {},
): Promise<ContainerSummary[]> {
  const label = [`${composeLabels.project}=${project}`, composeLabels.configHash];
  if (oneOff !== 'too') label.push(`${composeLabels.oneOff}=False`);
  const query = { all: all ? '1' : undefined, filters: filtersQuery({ label }) };
  const containers = await api.get<ContainerSummary[]>('/containers/json', query);
  return containers.filter((container) => services.length === 0 || services.includes(serviceOf(container)));
}

export function serviceOf({ Labels }: Pick<ContainerSummary, 'Labels'>): string {
  return Labels[composeLabels.service] ?? '';
}

/** Its number within its service; 0 of those of `run`. */
export function numberOf({ Labels }: Pick<ContainerSummary, 'Labels'>): number {
  return Number(Labels[composeLabels.number] ?? 0);
}

export function nameOf({ Id, Names }: Pick<ContainerSummary, 'Id' | 'Names'>): string {
  return (Names[0] ?? Id).replace(/^\//, '');
}

/** As logs call it: without the project. */
export function shortNameOf(container: ContainerSummary): string {
  const name = nameOf(container);
  const project = container.Labels[composeLabels.project] ?? '';
  return name.startsWith(`${project}-`) ? name.slice(project.length + 1) : name;
}

/** Its line in the progress. */
export function lineOf(container: Pick<ContainerSummary, 'Id' | 'Names'>): string {
  return `Container ${nameOf(container)}`;
}

/** Those of services that the project does not have any more; of `run` those that have ended. */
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
  const found = await containersOf(api, project, { oneOff: 'too', services: [service] });
  const fitting = found
    .filter((container) => number === 0 || numberOf(container) === number)
    .sort((a, b) => Number(isOneOff(a)) - Number(isOneOff(b)) || numberOf(a) - numberOf(b));
  if (fitting[0]) return fitting[0];
  throw new ComposeError(`service "${service}" is not running${number === 0 ? '' : ` container #${number}`}`);
}
