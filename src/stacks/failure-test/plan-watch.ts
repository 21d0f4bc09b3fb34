/** Tells the observer what an experiment of the failure test (`plan`) expects. */

import type { Micros } from '../../protocol/events.ts';
import type { Finding, FindingCode } from '../../protocol/finding.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { SECOND, type Trial } from '../../sandbox/copy/trial.ts';
import { Observer, PATIENCE } from '../../sandbox/observer/observer.ts';
import { type Standing, standingsOf } from '../../sandbox/observer/standing.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import type { Plan, Steps } from './plan.ts';
import { REQUEST_TIMEOUT_MS, type Route } from './routes.ts';
import { type Traffic, trafficMeter } from './traffic.ts';

export interface Observation {
  snapshot: Snapshot;
  /** The services that did not return to their desired count, or whose update did not finish. */
  short: Standing[];
  /** The swarm was still at work on them when the test gave up. */
  isCutOff: boolean;
  /** The routes whose requests still fail. */
  failing: Route[];
  traffic: Traffic[];
  /** The longest time for which each service had no running task, by its id. */
  stopped: ReadonlyMap<string, Micros>;
  /** When the last service was back. Null if one is not. */
  recoveredAt: Micros | null;
}

export const STEP = SECOND / 2;
/** All is well once it has been so for this long. That covers the requests that are still waiting for their timeout. */
const QUIET = REQUEST_TIMEOUT_MS * 1000 + SECOND;
/** At first, tasks have to stay up for longer, because many programs end a few seconds after their start. */
const QUIET_AT_START = 15 * SECOND;
/** A shortage is final once the diagnosis has explained it for this long. */
const STUCK_FOR = 20 * SECOND;
const DIAGNOSE_EVERY = 5 * SECOND;
/** A shortage without an explanation is final once no service has gained a task for this long. */
export const TASK_PATIENCE = 900 * SECOND;

/**
 * Call it before the plan acts, and its result after every `STEP`. That returns null until the experiment is over.
 * `loads` has the routes by the id of their load generator.
 */
export function watchPlan(
  trial: Trial,
  plan: Plan,
  judges: (serviceId: string) => boolean,
  loads: ReadonlyMap<number, Route>,
): (current?: Snapshot) => Observation | null {
  const { world } = trial;
  const quiet = plan.isBaseline ? QUIET_AT_START : QUIET;
  const measure = trafficMeter(loads);
  const steps: Steps | undefined = plan.followUp?.(trial);
  let isActing = true;
  let failing: Route[] = [];
  const observer = new Observer(world, {
    judges: ({ id, mode }) => !mode.endsWith('-job') && judges(id),
    isStart: plan.isBaseline,
    isShort: (standing) => (standing.service.id === plan.serviceId ? plan.isShort?.(standing) : undefined),
    // The step in which all became well counts too.
    quiet: quiet - STEP,
    requestPatience: PATIENCE - STEP,
    longest: Number.POSITIVE_INFINITY,
    patience: TASK_PATIENCE,
    isPending: (seen) =>
      isActing ||
      plan.hasTakenEffect?.(seen.snapshot) === false ||
      // The tasks of a slow crash loop outlive the quiet time.
      (plan.isBaseline === true && (seen.calmFor ?? 0) >= quiet - STEP && isLooping(trial)),
    areRequestsFailing: () => failing.length > 0,
    isFinal: plan.isFinal ? finalByPlan(plan) : finalByDiagnosis(trial, plan),
  });
  return (current = world.snapshot()) => {
    isActing = steps?.next().done === false;
    const traffic = measure(current);
    // A proxy that has lost one of many backends fails only now and then.
    failing = traffic.flatMap(({ route, lostAt }) =>
      world.now - Math.max(...lostAt) < quiet + QUIET / 2 ? route : [],
    );
    observer.look(current);
    if (!observer.isOver()) return null;
    const { snapshot, short, lows, completeSince: recoveredAt } = observer;
    return {
      snapshot,
      short: short.map(({ id }) => standingsOf(snapshot).get(id)!),
      isCutOff: short.length > 0 && observer.outcome.ending === 'cut-off',
      failing,
      traffic,
      stopped: new Map([...lows].flatMap(([id, { outage }]) => (outage === null ? [] : [[id, outage]]))),
      recoveredAt,
    };
  };
}

function finalByPlan({ isFinal, serviceId }: Plan): (observer: Observer) => boolean {
  let undecidedAt: Micros | undefined;
  return ({ snapshot, short, began }) => {
    if (!isFinal!(snapshot) || !short.some(({ id }) => id === serviceId)) undecidedAt = snapshot.now;
    return snapshot.now - (undecidedAt ?? began) >= QUIET;
  };
}

/** Ends early if the diagnosis, asked every few seconds, finds every short service stuck. */
function finalByDiagnosis({ world }: Trial, plan: Plan): (observer: Observer) => boolean {
  let diagnosedAt = world.now;
  return ({ snapshot, short, began, gainedAt, disturbedAt }) => {
    const { now } = world;
    if (short.length === 0 || now - began < STUCK_FOR || now - diagnosedAt < DIAGNOSE_EVERY) return false;
    diagnosedAt = now;
    // After a restart of everything, the diagnosis still remembers the time without managers.
    if (now - gainedAt < STUCK_FOR || (plan.kind === 'restart' && !plan.hasTakenEffect?.(snapshot))) return false;
    // A program may have been exiting for lack of a service that has only just returned.
    const isBack = (name: string): boolean => short.every(({ service }) => service !== name);
    if ([...disturbedAt].some(([name, at]) => isBack(name) && now - at < STUCK_FOR)) return false;
    const { findings } = diagnose(world, world.snapshot());
    return short.every(({ id }) => isStuck(id, findings, now));
  };
}

function isLooping({ world }: Trial): boolean {
  const snapshot = world.snapshot();
  return diagnose(world, snapshot).findings.some(
    ({ code, subject }) => code === 'crash-loop' && standingsOf(snapshot).has(subject.id),
  );
}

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
