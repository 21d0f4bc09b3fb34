/**
 * Checks invariant E9: every surprise is true, and the cause that it states is among the events (`trace`). A surprise
 * is a difference from before an action that the page points out, such as failing requests or a task that runs twice.
 * Each function returns named statements, tested against the engine's state (`truth`).
 */
import type { Container } from '../../../engine/runtime/container.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import type {
  DifferentTasksSurprise,
  MissingTasksSurprise,
  RequestsSurprise,
  Surprise,
} from '../../../protocol/surprise.ts';
import { claimsOfDataOrPlacement } from './data-and-placement-claims.ts';
import { idIn } from './full-trace.ts';
import { type Claims, type Observation, requireClaims } from './observation.ts';
import type { TrueState } from './true-state.ts';

export function checkSurprises(observation: Observation): void {
  for (const surprise of observation.surprises) {
    const cause = observation.trace.get(surprise.event);
    const claims = {
      // A placement is dated by the first of its decisions.
      'its cause is an event that precedes it':
        cause !== undefined && (surprise.is === 'placement' || cause.at <= surprise.since),
      'it is not of the future': surprise.since <= observation.truth.now,
      ...(cause && claimsOf(surprise, cause, observation)),
    };
    requireClaims('E9 surprises are sound', surprise.id, claims, surprise);
  }
}

function claimsOf(surprise: Surprise, cause: TraceEvent, observation: Observation): Claims {
  if (surprise.is === 'requests')
    return { ...effectClaims(surprise, observation), ...causeClaims(surprise, observation) };
  if (surprise.is === 'running-tasks')
    return surprise.difference === 'too-few'
      ? shortageClaims(surprise, observation)
      : taskClaims(surprise, cause, observation);
  return claimsOfDataOrPlacement(surprise, observation);
}

/** Returns the containers of a service, or of one of its slots, on these hosts or on all. */
function containersOf(name: string, truth: TrueState, hosts?: readonly string[], states = ['running']): Container[] {
  const machines = hosts?.map((host) => truth.machine(host));
  return truth.containers(machines, states).filter(({ config }) => config.name.startsWith(`${name}.`));
}

function effectClaims({ effect, services, visits, since, finding }: RequestsSurprise, { truth }: Observation): Claims {
  const { applications = [] } = truth.cluster.snapshot().visitors ?? {};
  const states = applications
    .flatMap((one) => one.visits)
    .filter((one) => visits.some(({ name }) => name === one.name));
  const hasFailed = truth.connections.some(({ lastFailure }) => lastFailure && lastFailure.at >= since);
  return {
    'one of its visits fails':
      visits.length === 0 || states.some(({ state }) => state === 'fails' || state === 'unreliable'),
    'requests have failed since': effect !== 'some' || hasFailed,
    'its services have been called':
      effect !== 'all' ||
      finding !== undefined ||
      services.every((name) => truth.connections.some(({ to }) => to?.name === name)),
    'writes are not counted':
      effect !== 'uncounted' || applications.some(({ tallies }) => tallies.some(({ uncounted }) => uncounted > 0)),
  };
}

function causeClaims({ cause, services }: RequestsSurprise, { truth, trace }: Observation): Claims {
  const serving = (hosts?: readonly string[]): Container[] =>
    services
      .flatMap((name) => containersOf(name, truth, hosts))
      .filter(({ health }) => health?.status !== 'starting' && health?.status !== 'unhealthy');
  const hostsExcept = (nodes: readonly string[]): string[] =>
    truth.machines.map(({ name }) => name).filter((name) => !nodes.includes(name));
  const servingNodes = (): string[] =>
    hostsExcept([]).filter((node) => isReachable(node, truth) && serving([node]).length > 0);
  switch (cause.is) {
    case 'lost':
      return {
        'its nodes do not run it': cause.nodes.every(
          (node) => !truth.isUp(truth.machine(node)) || serving([node]).length === 0,
        ),
        'no task serves elsewhere':
          serving(hostsExcept(cause.nodes).filter((node) => isReachable(node, truth))).length === 0,
      };
    case 'cut-off':
      return {
        'its nodes are cut off': cause.nodes.every((node) => !isReachable(node, truth)),
        'no task serves elsewhere':
          serving(hostsExcept(cause.nodes).filter((node) => isReachable(node, truth))).length === 0,
      };
    case 'paused':
      return {
        'they have paused containers': services.every(
          (name) => containersOf(name, truth, cause.nodes, ['paused']).length > 0,
        ),
      };
    case 'removed':
      return { 'they were removed': services.every((name) => !truth.serviceNamed(name)) };
    case 'no-leader':
      return { 'the swarm has no leader': !truth.leader, 'no task serves': servingNodes().length === 0 };
    case 'no-node':
      return {
        'no task serves': servingNodes().length === 0,
        'the scheduler has found no node': services.every((name) =>
          trace.has(0, 'scheduler.unfit', (one) => idIn(one, 'service') === truth.serviceNamed(name)?.id),
        ),
      };
    case 'no-replicas':
    case 'no-task':
      return { 'no task serves': servingNodes().length === 0 };
    case 'hung':
      return {
        'the node of the old task is away': !isReachable(cause.node, truth),
        'the caller runs': serving().length > 0,
      };
    case 'absent-node':
      return {
        // The leader misses a node only some seconds after it was cut off.
        'its nodes take no part': cause.nodes.every(
          (node) =>
            !isReachable(node, truth) || !truth.nodesOn(node).every(({ id }) => truth.isHeard(id)) || !truth.manager,
        ),
      };
    case 'firewall':
      return {
        'a firewall was set on the node':
          trace.has(0, 'input.fault', ({ machine }) => machine === cause.node) || trace.has(0, 'input.firewall'),
      };
    case 'partition':
      return {
        'a link is cut': truth.cutPairs > 0 || truth.machines.some(({ hardwareState }) => !hardwareState.cable),
      };
    case 'degraded-link':
      return { 'a link was degraded': trace.has(0, 'input.fault', ({ data }) => data.kind.startsWith('link-')) };
  }
}

const isReachable = (host: string, truth: TrueState): boolean =>
  truth.isUp(truth.machine(host)) && !truth.hasOutage(host, 'partition');

function taskClaims(
  { difference, task, nodes }: DifferentTasksSurprise,
  cause: TraceEvent,
  { truth }: Observation,
): Claims {
  if (difference === 'twice')
    return {
      'the task has two running containers': containersOf(task, truth).length >= 2,
      'one is on the stated nodes': containersOf(task, truth, nodes).length > 0,
      'the leader has given up on a node': cause.kind === 'node.state' && cause.data.state === 'down',
    };
  return {
    'the swarm has no leader': truth.leader === undefined,
    'a task that the managers count has no container there': truth.tasks.some(
      (one) => truth.nameOf(one) === task && !truth.containers().some(({ taskId }) => taskId === one.id),
    ),
  };
}

function shortageClaims(
  { services: [name = ''], running, desired }: MissingTasksSurprise,
  { truth }: Observation,
): Claims {
  const { mode } = truth.serviceNamed(name)?.spec ?? {};
  return {
    'that many tasks are desired': mode?.kind === 'replicated' && mode.replicas === desired,
    'at least that many have a container':
      containersOf(name, truth, undefined, ['running', 'paused']).length >= running,
  };
}
