/**
 * Compares demand and CPU capacity for each service that has a backlog of requests, or just had one. The `overloaded`,
 * `catching-up` and `caught-up` rules report the result. A "worker" here is a service that takes items from a queue.
 */
import type { Micros } from '../../../protocol/events.ts';
import type { ServiceView } from '../../../protocol/snapshot.ts';
import {
  ARRIVAL_SECONDS,
  BEHIND_AFTER,
  type Behind,
  RATE_SECONDS,
  type TaskLoad,
} from '../../../protocol/task-load.ts';
import { isAfter, latest, SECOND } from '../history/event-ref.ts';
import { callNeighbours } from '../load/calls.ts';
import {
  maxCores,
  type NodeCapacity,
  nodeCapacityOf,
  ratePerTask,
  sustainedRate,
  type WorkProfile,
} from '../load/capacity.ts';
import { steadyRate, sum } from '../load/steady-rate.ts';
import type { Observations } from './observations.ts';

/** From this share of the capacity, a queue hardly shrinks. */
const SATURATED_SHARE = 0.95;
/** A task that gets this multiple of an equal share of the requests is not load-balanced evenly. */
const UNEVEN_FACTOR = 1.5;
const RECOVERY_REPORTED_FOR = 30 * SECOND;

/** A queue server, such as redis, whose workers are behind or just were. */
interface Queue extends Behind {
  service: ServiceView;
  arriving: number;
  waiting: number;
}

export interface Overload {
  service: ServiceView;
  stage: 'overloaded' | 'catching-up' | 'caught-up';
  /** When it fell behind, or caught up. */
  since: Micros;
  /** Requests or items a second. */
  arriving: number;
  loads: TaskLoad[];
  job: WorkProfile;
  /** The nodes of its tasks, the slowest first. */
  sites: NodeCapacity[];
  /** Where its items wait, if it is a worker. */
  queue: Queue | undefined;
  /** A task that is overloaded only because it gets more than its share. */
  favoured: TaskLoad | undefined;
}

/** A backlog's `until` is null while it lasts. */
const isRecent = ({ until }: Behind, now: Micros): boolean => until === null || now - until < RECOVERY_REPORTED_FOR;

export function findOverloads(situation: Observations): Overload[] {
  const { taskLoads, services } = situation.snapshot;
  if (!taskLoads?.length) return [];
  const queues = longQueues(situation);
  return services.flatMap((service) => overloadOf(service, queues, situation) ?? []);
}

function longQueues(situation: Observations): Queue[] {
  const { snapshot, tasks, now } = situation;
  const queues: Queue[] = [];
  for (const { power, containers } of snapshot.machines)
    for (const { holds, taskId } of power ? containers : []) {
      if (!holds?.backlog || !isRecent(holds.backlog, now)) continue;
      const service = situation.serviceWithId(tasks.get(taskId)?.serviceId);
      const { since, until, second, arrivals } = holds.backlog;
      const quietFor = Math.min(ARRIVAL_SECONDS, Math.max(0, Math.floor(now / SECOND) - second));
      const emptySeconds = new Array<number>(quietFor).fill(0);
      // The newest and the oldest second are incomplete.
      const arriving = steadyRate([...emptySeconds, ...arrivals].slice(1, -1));
      if (service) queues.push({ service, since, until, arriving, waiting: holds.count });
    }
  return queues;
}

/** Returns null if the service has no recent backlog, only a harmless burst, or no backlog but too little capacity. */
function overloadOf(service: ServiceView, queues: readonly Queue[], situation: Observations): Overload | null {
  const { snapshot, now } = situation;
  const all = snapshot.taskLoads ?? [];
  const loads = all.filter((load) => {
    const task = load.service === service.id && situation.tasks.get(load.task);
    return task && situation.runs(task);
  });
  if (loads.length === 0) return null;
  const isWorker = loads.some((load) => load.isWorker);
  const queue = isWorker ? queueOf(service.id, queues, situation) : queueHeldUp(service, loads, queues, situation);
  const backlogs = [queue, ...loads.map(({ behind }) => behind)].flatMap((one) =>
    one && isRecent(one, now) ? one : [],
  );
  if (backlogs.length === 0) return null;
  const others = all.filter((load) => load.service !== service.id);
  const job = {
    cost: loads[0]!.cost,
    most: Math.min(...loads.map(maxCores)),
    pause: isWorker ? pauseOf(service, situation) : null,
  };
  const sites = [...Map.groupBy(loads, ({ machine }) => machine)]
    .map(([name, own]) => nodeCapacityOf(name, situation.machineNamed(name)!.cpus, own.length, others))
    .sort((a, b) => ratePerTask(a, job) - ratePerTask(b, job));
  const arriving = Math.max(queue?.arriving ?? 0, isWorker ? 0 : arrivalRate(service, situation));
  const saturationRate = SATURATED_SHARE * sustainedRate(sites, job);
  const lacksCapacity = arriving >= saturationRate;
  const favoured = lacksCapacity ? undefined : findHotTask(loads, service, situation);
  const changedAt = situation.historyOf(service)?.lastEvent.at ?? 0;
  // A backlog counts unless it is a mere burst at a service that has enough capacity and has not changed since.
  const significant = backlogs.filter(
    (backlog) =>
      lacksCapacity ||
      favoured ||
      backlog === queue ||
      backlog.since <= changedAt ||
      !isBurst(backlog, loads, saturationRate, now),
  );
  if (significant.length === 0) return null;
  const ongoing = significant.filter(({ until }) => until === null);
  const overload = { service, arriving, loads, job, sites, queue: isWorker ? queue : undefined, favoured };
  if (ongoing.length > 0) {
    const since = Math.min(...ongoing.map((backlog) => backlog.since));
    return { ...overload, stage: lacksCapacity || favoured ? 'overloaded' : 'catching-up', since };
  }
  if (lacksCapacity) return null;
  return { ...overload, stage: 'caught-up', since: Math.max(...significant.map(({ until }) => until ?? 0)) };
}

/**
 * Returns true if a task's backlog is only a burst: each node balances by itself, so many can pick the same task. It is
 * one if the service's total rate never reached saturation since, or, where the counts do not go back that far, if it
 * was short.
 */
function isBurst({ since, until }: Behind, loads: readonly TaskLoad[], saturationRate: number, now: Micros): boolean {
  // Both are in seconds, because `arrivals` has one count for each second, the newest first.
  const age = Math.floor(now / SECOND) - Math.floor(since / SECOND);
  const span = BEHIND_AFTER / SECOND;
  if (age + span > ARRIVAL_SECONDS) return (until ?? now) - since < (ARRIVAL_SECONDS - span - 1) * SECOND;
  const rateAt = (at: number): number =>
    sum(loads.flatMap(({ arrivals = [] }) => arrivals.slice(at, at + span))) / span;
  return Array.from({ length: age + 1 }, (_, at) => rateAt(at)).every((rate) => rate < saturationRate);
}

const queueOf = (id: string, queues: readonly Queue[], { snapshot }: Observations): Queue | undefined =>
  queues.find(({ service }) => callNeighbours(id, 'called', snapshot).includes(service.id));

/** Returns the queue that this service holds up. A slow database's backlog piles up in its worker's queue. */
function queueHeldUp(
  { id }: ServiceView,
  loads: readonly TaskLoad[],
  queues: readonly Queue[],
  situation: Observations,
): Queue | undefined {
  const capacity = sum(loads.map((load) => load.capacity));
  const isSaturated = sum(loads.map(({ answering }) => answering)) >= SATURATED_SHARE * capacity;
  const heldUp = queues.filter(
    ({ until, arriving }) => until === null && (isSaturated || arriving >= SATURATED_SHARE * capacity),
  );
  if (heldUp.length === 0) return undefined;
  return callNeighbours(id, 'calling', situation.snapshot)
    .filter((caller) => situation.serviceWithId(caller)?.running)
    .flatMap((caller) => queueOf(caller, heldUp, situation) ?? [])[0];
}

/** Returns the seconds for which a worker waits for the services that it calls, per item. */
function pauseOf({ id }: ServiceView, { snapshot }: Observations): number {
  const costOf = (called: string): Micros => snapshot.taskLoads?.find(({ service }) => service === called)?.cost ?? 0;
  return sum(callNeighbours(id, 'called', snapshot).map(costOf)) / SECOND;
}

/** Returns the requests a second. A task's counts end with it, so only the seconds since the last loss are used. */
function arrivalRate(service: ServiceView, situation: Observations): number {
  const serviceLoads = (situation.snapshot.taskLoads ?? []).filter((load) => load.service === service.id);
  const loss = latest(situation.taskRecordsOf(service.id).flatMap(({ stopped, exited }) => [stopped, exited]));
  const secondsSinceLoss = loss ? Math.floor(situation.now / SECOND) - Math.ceil(loss.at / SECOND) : ARRIVAL_SECONDS;
  const length = Math.min(ARRIVAL_SECONDS, Math.max(2, secondsSinceLoss));
  const rate = steadyRate(
    Array.from({ length }, (_, at) => sum(serviceLoads.map(({ arrivals }) => arrivals?.[at] ?? 0))),
  );
  // Until there are such seconds, a task that has failed is taken to have had an equal share.
  const from = (Math.floor(situation.now / SECOND) - 1) * SECOND;
  const failed = situation
    .taskRecordsOf(service.id)
    .filter(
      ({ running, exited, stopped }) => running && exited && exited.at >= from && !isAfter(exited, stopped ?? exited),
    );
  return rate * (1 + failed.length / serviceLoads.length);
}

/** Returns a task that is behind because it gets far more than its share, while another gets no requests at all. */
function findHotTask(loads: readonly TaskLoad[], service: ServiceView, situation: Observations): TaskLoad | undefined {
  const lastStart = latest(situation.taskRecordsOf(service.id).map(({ running }) => running));
  // The rates mean little just after a task has started.
  if (lastStart && situation.now - lastStart.at < (RATE_SECONDS + 2) * SECOND) return undefined;
  const share = sum(loads.map(({ arriving }) => arriving)) / loads.length;
  const isPassedOver = loads.some(({ arrivals = [] }) => sum(arrivals) === 0);
  const seconds = Math.floor((situation.now - (lastStart?.at ?? 0)) / SECOND) - 2;
  // Each node's load balancer may give it a request before any comes to the next task.
  const mostInTurn = 2 * situation.snapshot.nodes.length;
  return loads.find(
    ({ behind, arriving, capacity, arrivals = [] }) =>
      isPassedOver &&
      sum(arrivals.slice(0, seconds)) > mostInTurn &&
      behind?.until === null &&
      arriving >= Math.max(SATURATED_SHARE * capacity, UNEVEN_FACTOR * share),
  );
}
