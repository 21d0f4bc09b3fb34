/**
 * Watches a copy of the cluster during an experiment of the failure test (`plan`), until it has recovered or clearly
 * will not. A service is short while it has fewer serving tasks than it should. Findings are the problems that
 * `diagnose` reports. With `plan.isBaseline`, no fault is injected, and the services only have to start.
 */

import type { Micros } from '../../protocol/events.ts';
import type { Finding, FindingCode } from '../../protocol/finding.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { SECOND, type Trial } from '../../sandbox/copy/trial.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import type { Plan } from './plan.ts';
import { REQUEST_TIMEOUT_MS, type Route } from './routes.ts';
import { type Standing, standingsOf } from './standing.ts';
import { type Traffic, trafficMeter } from './traffic.ts';

export interface Observation {
  snapshot: Snapshot;
  /** The services that did not return to their desired count, or whose update did not finish. */
  short: Standing[];
  /** The routes whose requests still fail. */
  failing: Route[];
  traffic: Traffic[];
  /** The longest time for which each service had no running task, by its id. */
  stopped: ReadonlyMap<string, Micros>;
  /** When the last service was back. */
  recoveredAt: Micros;
}

export interface Watch {
  plan: Plan;
  judges(serviceId: string): boolean;
  /** By the id of the load generator. */
  loads: ReadonlyMap<number, Route>;
  /** The cluster before the fault. */
  earlier: Snapshot;
}

export const STEP = SECOND / 2;
/** All is well once it has been so for this long. That covers the requests that are still waiting for their timeout. */
const QUIET = REQUEST_TIMEOUT_MS * 1000 + SECOND;
/** At first, tasks have to stay up for longer, because many programs end a few seconds after their start. */
const QUIET_AT_START = 15 * SECOND;
/** Requests keep failing if they still fail this long after every service is back. */
export const REQUEST_PATIENCE = 60 * SECOND;
/** A shortage is final once the diagnosis has explained it for this long. */
const STUCK_FOR = 20 * SECOND;
const DIAGNOSE_EVERY = 5 * SECOND;
/** A shortage without an explanation is final once no service has gained a task for this long. */
export const TASK_PATIENCE = 900 * SECOND;

/** Call the result after every `STEP`. It returns null until the experiment is over. */
export function observer(trial: Trial, watch: Watch): (current: Snapshot) => Observation | null {
  const { plan } = watch;
  const { world } = trial;
  const began = world.now;
  let snapshot = watch.earlier;
  const oldTaskIds = new Set(snapshot.tasks.map(({ id }) => id));
  const quiet = plan.isBaseline ? QUIET_AT_START : QUIET;
  const steps = plan.followUp?.(trial);
  const measure = trafficMeter(watch.loads);
  /** A task in a slot that has had none so far is progress. A crash loop is not. */
  const filled = new Set<string>();
  const stopped = new Map<string, Micros>();
  const servedAt = new Map<string, Micros>();
  let recoveredAt = began;
  let unsettledAt = began; // The last time at which tasks were missing or the fault was still being injected.
  let progressAt = began;
  let diagnosedAt = began;
  let undecidedAt = began; // The last time at which the plan's own service was not short of tasks for good.
  return (current) => {
    snapshot = withLastKnown(current, snapshot);
    const { now } = snapshot;
    const isActing = steps?.next().done === false;
    const standings = [...standingsOf(snapshot).values()].filter(({ service }) => watch.judges(service.id));
    const short = standings.filter((standing) => isShort(standing, watch, snapshot));
    const traffic = measure(snapshot);
    // A proxy that has lost one of many backends fails only now and then.
    const failing = traffic.flatMap(({ route, lostAt }) =>
      now - Math.max(...lostAt) < quiet + QUIET / 2 ? route : [],
    );
    // Records progress, and how long each service has been without any task.
    for (const { service, live } of standings)
      for (const { task, machine } of live) {
        const slot = `${service.id} ${task.slot || machine}`;
        if (!oldTaskIds.has(task.id) && !filled.has(slot)) progressAt = now;
        if (!oldTaskIds.has(task.id)) filled.add(slot);
        servedAt.set(service.id, now);
      }
    for (const { service, live } of short) {
      const outage = now - (servedAt.get(service.id) ?? began);
      if (live.length === 0) stopped.set(service.id, Math.max(stopped.get(service.id) ?? 0, outage));
    }
    if (short.length > 0) recoveredAt = now + STEP;
    if (short.length > 0 || isActing || plan.hasTakenEffect?.(snapshot) === false) unsettledAt = now;
    // Ends once all tasks have been back for long enough, or nothing has progressed for too long.
    const observation = { snapshot, short, failing, traffic, stopped, recoveredAt };
    if (now - unsettledAt >= (failing.length > 0 ? REQUEST_PATIENCE : quiet)) {
      // At the start, keeps watching a slow crash loop, whose tasks outlive the quiet time.
      if (!plan.isBaseline || !isLooping(standings, diagnose(world, current).findings)) return observation;
      unsettledAt += DIAGNOSE_EVERY;
    }
    if (now - progressAt >= TASK_PATIENCE) return observation;
    if (plan.isFinal) {
      if (!plan.isFinal(snapshot) || !short.some(({ service }) => service.id === plan.serviceId)) undecidedAt = now;
      return now - undecidedAt >= QUIET ? observation : null;
    }
    // Ends early if the diagnosis, asked every few seconds, finds every short service stuck.
    if (short.length === 0 || now - began < STUCK_FOR || now - diagnosedAt < DIAGNOSE_EVERY) return null;
    diagnosedAt = now;
    // After a restart of everything, the diagnosis still remembers the time without managers.
    if (plan.kind === 'restart' && !plan.hasTakenEffect?.(snapshot)) return null;
    if (now - progressAt < STUCK_FOR) return null;
    const { findings } = diagnose(world, current);
    return short.every(({ service }) => isStuck(service.id, findings, now)) ? observation : null;
  };
}

/** While no manager runs, a snapshot has no services and tasks, although the containers on the workers go on. */
function withLastKnown(snapshot: Snapshot, { services, tasks }: Snapshot): Snapshot {
  return snapshot.services.length > 0 ? snapshot : { ...snapshot, services, tasks };
}

function isShort(standing: Standing, { plan, earlier }: Watch, snapshot: Snapshot): boolean {
  const { service, live, wanted } = standing;
  if (plan.isShort && plan.serviceId === service.id) return plan.isShort(standing);
  if (service.mode !== 'global') return live.length < wanted;
  // Its desired count leaves out the nodes on which it is not restarted.
  const leftBefore = earlier.services.find(({ id }) => id === service.id)?.left ?? 0;
  if (!plan.isBaseline && !plan.lostNodes && (service.left ?? 0) > leftBefore) return true;
  // A global service wants no task on a node that is gone, but it has to run somewhere.
  const isGone = (name: string | null): boolean => snapshot.machines.some((one) => one.name === name && !one.power);
  const lost = snapshot.tasks.filter(
    ({ serviceId, desiredState, machine }) => serviceId === service.id && desiredState === 'running' && isGone(machine),
  );
  const least = plan.isBaseline || service.left ? 0 : 1;
  return live.length < Math.max(least, wanted - lost.length);
}

const isLooping = (standings: readonly Standing[], findings: readonly Finding[]): boolean =>
  findings.some(
    ({ code, subject }) => code === 'crash-loop' && standings.some(({ service }) => service.id === subject.id),
  );

/** These findings keep a service short of tasks, and Swarm cannot resolve them by itself. */
const DEAD_ENDS: readonly FindingCode[] = [
  'unschedulable',
  'unallocated',
  'task-rejected',
  'not-restarted',
  'task-paused',
  'crash-loop',
  'no-eligible-node',
  'update-paused',
];

function isStuck(serviceId: string, findings: readonly Finding[], now: Micros): boolean {
  return findings.some(
    ({ code, subject, since }) =>
      now - since >= STUCK_FOR &&
      (code === 'quorum-lost' || code === 'no-manager' || (subject.id === serviceId && DEAD_ENDS.includes(code))),
  );
}
