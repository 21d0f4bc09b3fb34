/**
 * Plans a rush hour: chooses a CPU cost per request and a request rate that overload a service by about one task's
 * capacity. Its queues then grow visibly, and a few more replicas clear them. Calls from other services are ignored.
 */
import { assess, countsOf } from '../../diagnosis/assessment/assess.ts';
import { DEFAULT_CLIENT_RATE } from '../../protocol/network-call.ts';
import type { RushHour } from '../../protocol/rush-hour.ts';
import type { ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { hasVisitors } from '../../protocol/visitors.ts';
import type { ProxiedRoute, WebRoute } from '../../protocol/web-route.ts';
import { webPortsOf } from '../../stacks/clients/service-roles.ts';

export const COST_LABEL = 'swarmscope.cpu';
/** The highest rate of the slider. Only a service that cannot be overloaded otherwise gets more. */
export const USUAL_MAX_RATE = 200;
const MAX_RATE = 1000;
const COSTS_MS = [0.2, 0.5, 1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000];
/** Response times. At the ideal one, single requests can be seen to queue. At the longest, a few fit the timeout. */
const RESPONSE_MS = { ideal: 200, longest: 2000 } as const;
/** The range of the overload, as a share of the service's capacity. */
const OVERLOAD_SHARE = { least: 0.15, most: 0.3 } as const;

export interface RushPlan extends RushHour {
  costMs: number;
  /** The clients' rate, and the part of it that the service gets. They differ only for visitors. */
  perSecond: number;
  serviceRate: number;
  /** The command that sets the cost. Null if the service has that cost already. */
  command: string | null;
}

export type RushObstacle = 'no-task' | 'no-leader' | 'too-fast';

/** A service that can be overloaded. It has no route if the clients are visitors, who choose their own requests. */
export interface RushTarget {
  service: ServiceView;
  route?: WebRoute;
}

/** Returns the services with a web port. A proxy is replaced by the applications behind it. */
export function rushTargets({ services, visitors }: Snapshot, proxied: readonly ProxiedRoute[]): RushTarget[] {
  return services.flatMap((service): RushTarget | [] => {
    const port = webPortsOf(service)[0]?.published;
    if (hasVisitors(visitors)) return port ? { service } : [];
    if (proxied.some(({ proxy }) => proxy === service.id)) return [];
    const directRoute = port && { port, host: 'localhost', path: '/', tls: false };
    const route = proxied.find(({ application }) => application === service.id)?.route ?? directRoute;
    return route ? { service, route } : [];
  });
}

/** Returns the milliseconds of CPU time that a request to the service takes, or 0 if none is set. */
export const costMsOf = ({ taskLoads }: Snapshot, { id }: ServiceView): number =>
  (taskLoads?.find(({ service }) => service === id)?.cost ?? 0) / 1000;

/** Returns the plan, or why there is none. A visitor is a simulated client that uses all published services. */
export function planRushHour(snapshot: Snapshot, { service, route }: RushTarget): RushPlan | RushObstacle {
  const { tasks, cores } = resourcesOf(snapshot, service);
  const trafficShare = route ? 1 : trafficShareOf(snapshot, service);
  if (tasks === 0 || !trafficShare) return 'no-task';
  const currentRate = snapshot.network?.loads.find(({ ambient, running }) => ambient && running)?.perSecond ?? 0;
  const overloadShare = Math.min(OVERLOAD_SHARE.most, Math.max(OVERLOAD_SHARE.least, 1 / tasks));
  const capacityRate = (costMs: number): number => (1000 * cores) / costMs / trafficShare;
  const rushRate = (costMs: number): number => roundedUp(capacityRate(costMs) * (1 + overloadShare));
  const responseMs = (costMs: number): number => (costMs * tasks) / cores;
  const distanceFromIdeal = (costMs: number): number => Math.abs(Math.log(responseMs(costMs) / RESPONSE_MS.ideal));

  // The candidate costs: the service's present one first, then the others by how near they come to the ideal.
  const ownCost = costMsOf(snapshot, service);
  // A cost that does not come from the service's label cannot be changed, since a container label overrides that.
  const isFixed = ownCost > 0 && service.labels?.[COST_LABEL] === undefined;
  const others = COSTS_MS.filter((cost) => !isFixed && responseMs(cost) <= RESPONSE_MS.longest);
  const costs = [
    ...(ownCost > 0 ? [ownCost] : []),
    ...others.sort((a, b) => distanceFromIdeal(a) - distanceFromIdeal(b)),
  ];
  // Prefers a cost whose rush fits the slider and that the present traffic does not overload already.
  const withinSlider = costs.filter((cost) => rushRate(cost) <= USUAL_MAX_RATE);
  const costMs =
    withinSlider.find((cost) => cost === ownCost || capacityRate(cost) > currentRate) ??
    withinSlider[0] ??
    costs.findLast((cost) => rushRate(cost) <= MAX_RATE);
  if (costMs === undefined) return 'too-fast';
  if (costMs !== ownCost && !assess(snapshot).quorum.leader) return 'no-leader';
  return {
    service: service.name,
    costMs,
    perSecond: rushRate(costMs),
    serviceRate: Math.round(rushRate(costMs) * trafficShare),
    calmRate: [currentRate, DEFAULT_CLIENT_RATE, 1].find((rate) => rate > 0 && rate < capacityRate(costMs)) ?? 0,
    ...(route && { route }),
    command:
      costMs === ownCost ? null : `docker service update -d --label-add ${COST_LABEL}=${costMs}ms ${service.name}`,
  };
}

/** Rounds a rate up to a multiple of 1, 2, 5 or 10; the higher the rate, the coarser the step. */
function roundedUp(rate: number): number {
  let step = 10;
  if (rate <= 16) step = 1;
  else if (rate <= 30) step = 2;
  else if (rate <= 100) step = 5;
  // A round rate must not go up a step for a floating-point error.
  return step * Math.ceil(rate / step - 1e-9);
}

/** Counts the tasks that really run, and the cores that they can use. */
function resourcesOf(snapshot: Snapshot, service: ServiceView): { tasks: number; cores: number } {
  const running = new Set<string | null>();
  for (const { id, serviceId, state, desiredState } of snapshot.tasks)
    if (serviceId === service.id && state === 'running' && desiredState === 'running') running.add(id);
  const total = { tasks: 0, cores: 0 };
  for (const { power, cpus, containers } of snapshot.machines) {
    const replicas = containers.filter(({ taskId, state }) => power && state === 'running' && running.has(taskId));
    const usableCores = replicas.reduce((sum, { cpuLimit = 1 }) => sum + Math.min(1, cpuLimit), 0);
    total.tasks += replicas.length;
    total.cores += Math.min(cpus, usableCores);
  }
  return total;
}

/** Returns the service's share of the visitors' requests, which go by weight. See `engine/client-targets.ts`. */
function trafficShareOf(snapshot: Snapshot, service: ServiceView): number {
  const inUse = new Set(snapshot.network?.loads.find(({ ambient }) => ambient)?.targets.map(({ port }) => port));
  const weightOf = (one: ServiceView): number => {
    const isCalled = webPortsOf(one).some(({ published }) => countsOf(snapshot, one).count > 0 || inUse.has(published));
    return isCalled ? (snapshot.visitors?.weights?.[one.id] ?? 0) : 0;
  };
  return weightOf(service) / snapshot.services.reduce((sum, one) => sum + weightOf(one), 0);
}
