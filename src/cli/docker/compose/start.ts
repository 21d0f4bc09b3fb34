/**
 * Starts a project's containers, each once its `depends_on` conditions hold.
 * Source: `compose: pkg/compose/start.go`, `convergence.go` (`startService`, `waitDependencies`).
 */

import type { ContainerInspect, ContainerSummary } from '../../../docker/engine-api.ts';
import { type DependencyConfig, type Project, scaleOf } from '../../compose/project/project.ts';
import { inDependencyOrder } from '../../compose/project/selection.ts';
import { CommandFailure, Interrupted } from '../client.ts';
import { containersOf, lineOf, numberOf, serviceOf } from './containers.ts';
import type { Operation } from './operation.ts';
import { allOf } from './stop-and-remove.ts';

const POLL_MS = 500;

/** The condition of `--wait`: healthy, or just running if there is no health check. */
const RUNNING_OR_HEALTHY = 'running_or_healthy';

export async function startContainers(operation: Operation): Promise<void> {
  const { api, project, progress } = operation;
  const containers = await containersOf(api, project.name, { all: true });
  await inDependencyOrder(project.services, 'forward', async (name, service) => {
    await waitForDependencies(operation, name, service.depends_on ?? new Map(), containers);
    const serviceContainers = containers
      .filter((one) => serviceOf(one) === name)
      .sort((a, b) => numberOf(a) - numberOf(b));
    if (serviceContainers.length === 0 && scaleOf(service) > 0)
      throw new CommandFailure(`service "${name}" has no container to start`);
    for (const container of serviceContainers.filter(({ State }) => State !== 'running')) {
      progress.event({ id: lineOf(container), status: 'working', statusText: 'Starting' });
      await api.post(`/containers/${container.Id}/start`);
      progress.event({ id: lineOf(container), status: 'done', statusText: 'Started' });
    }
  });
}

/** `--wait`: waits until every service is running or healthy, or has exited if others depend on its completion. */
export async function waitForAll(operation: Operation, seconds: number): Promise<void> {
  const { api, project, process } = operation;
  const containers = await containersOf(api, project.name, { all: true });
  const isAwaited = (name: string): boolean =>
    [...project.services.values()].some(
      ({ depends_on }) => depends_on?.get(name)?.condition === 'service_completed_successfully',
    );
  const wanted = [...project.services.keys()].map((name): [string, DependencyConfig] => {
    const condition = isAwaited(name) ? 'service_completed_successfully' : RUNNING_OR_HEALTHY;
    return [name, { condition, restart: false, required: true, extras: new Map() }];
  });
  const deadline = seconds > 0 ? process.host.clock.now() + seconds * 1000 : Number.POSITIVE_INFINITY;
  const inTime = await waitForDependencies(operation, project.name, new Map(wanted), containers, deadline);
  if (!inTime) throw new CommandFailure(`application not healthy after ${seconds}s`);
}

/** Resolves to false on timeout. */
async function waitForDependencies(
  operation: Operation,
  dependent: string,
  dependencies: ReadonlyMap<string, DependencyConfig>,
  containers: readonly ContainerSummary[],
  deadline = Number.POSITIVE_INFINITY,
): Promise<boolean> {
  const waits = [...dependencies]
    .filter(([name, { condition }]) => condition !== 'service_started' && isToRun(operation.project, name))
    .map(([name, dependency]) => {
      const awaited = containers.filter((one) => serviceOf(one) === name);
      if (awaited.length > 0) return waitForService(operation, name, dependency, awaited, deadline);
      const message = `${dependent} is missing dependency ${name}`;
      if (dependency.required) return Promise.reject(new CommandFailure(message));
      operation.warn(message);
      return Promise.resolve(true);
    });
  return (await allOf(waits)).every(Boolean);
}

function isToRun({ services }: Project, name: string): boolean {
  const service = services.get(name);
  return service !== undefined && scaleOf(service) > 0;
}

async function waitForService(
  operation: Operation,
  name: string,
  { condition, required }: DependencyConfig,
  containers: readonly ContainerSummary[],
  deadline: number,
): Promise<boolean> {
  const { progress, process } = operation;
  const { clock } = process.host;
  const showStatus = (status: 'working' | 'done' | 'warning' | 'error', statusText: string): void => {
    for (const container of containers) progress.event({ id: lineOf(container), status, statusText });
  };
  showStatus('working', 'Waiting');
  for (;;) {
    await clock.sleep(POLL_MS, process.signal);
    if (process.signal.aborted) throw new Interrupted('interrupted');
    if (clock.now() > deadline) return false;
    const state = await stateOf(operation, containers, condition);
    if (state.is === 'not yet') continue;
    if (state.is === 'met') {
      showStatus('done', condition === 'service_completed_successfully' ? 'Exited' : 'Healthy');
      return true;
    }
    if (!required) {
      const message = `optional dependency "${name}" failed to start`;
      showStatus('warning', `Skipped: ${message}`);
      operation.warn(`${message}: ${state.why}`);
      return true;
    }
    if (condition === 'service_completed_successfully') {
      const message = `service "${name}" didn't complete successfully: ${state.why}`;
      showStatus('error', message);
      throw new CommandFailure(message);
    }
    if (condition === RUNNING_OR_HEALTHY) throw new CommandFailure(state.why);
    showStatus('error', 'Error');
    throw new CommandFailure(`dependency failed to start: ${state.why}`);
  }
}

/** Whether a `depends_on` condition holds, may still come to hold, or has failed. */
type State = { is: 'met' } | { is: 'not yet' } | { is: 'never'; why: string };

async function stateOf({ api }: Operation, containers: readonly ContainerSummary[], condition: string): Promise<State> {
  for (const { Id } of containers) {
    const container = await api.get<ContainerInspect>(`/containers/${Id}/json`);
    const state =
      condition === 'service_completed_successfully'
        ? endOf(container)
        : healthOf(container, condition === RUNNING_OR_HEALTHY);
    if (state.is !== 'met') return state;
  }
  return { is: 'met' };
}

function endOf({ State: { Status, ExitCode } }: ContainerInspect): State {
  if (Status !== 'exited') return { is: 'not yet' };
  return ExitCode === 0 ? { is: 'met' } : { is: 'never', why: `exit ${ExitCode}` };
}

function healthOf(
  { Name, Config, State: { Status, ExitCode, Health } }: ContainerInspect,
  runningIsEnough: boolean,
): State {
  const name = Name.replace(/^\//, '');
  if (Status === 'exited') return { is: 'never', why: `container ${name} exited (${ExitCode})` };
  if (runningIsEnough && !Config.Healthcheck) return { is: Status === 'running' ? 'met' : 'not yet' };
  if (!Health) return { is: 'never', why: `container ${name} has no healthcheck configured` };
  if (Health.Status === 'unhealthy') return { is: 'never', why: `container ${name} is unhealthy` };
  return { is: Health.Status === 'healthy' ? 'met' : 'not yet' };
}
