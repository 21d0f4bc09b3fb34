/** Runs a copy until it has recovered, or until it is clear that it will not. */

import { TRAITS } from '../../diagnosis/findings/finding-traits.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Finding } from '../../protocol/finding.ts';
import type { LoadView } from '../../protocol/network-view.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { SECOND, type Trial } from '../../sandbox/copy/trial.ts';
import { diagnose } from '../../sandbox/simulation/world-diagnosis.ts';
import type { Plan } from './plan.ts';
import { REQUEST_TIMEOUT_MS } from './routes.ts';
import { type Standing, standingsOf } from './standing.ts';
import type { Writers } from './writers.ts';

export interface Observation {
  snapshot: Snapshot;
  /** The services that did not return to their desired count, or whose update did not finish. */
  short: Standing[];
  /** The load generators whose requests still fail. */
  failing: LoadView[];
  loads: LoadView[];
  /** For how long each service had no running task, by its id. */
  stopped: ReadonlyMap<string, Micros>;
  /** When the last service was back. */
  recoveredAt: Micros;
}

export interface Watch {
  plan: Plan;
  /** The ids of the services that are judged. Null: all. */
  services: ReadonlySet<string> | null;
  loads: readonly number[];
  /** The cluster before the fault. */
  earlier: Snapshot;
  isLenient: boolean;
  writers?: Writers;
}

const STEP = SECOND / 2;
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

export async function observe(trial: Trial, watch: Watch): Promise<Observation> {
  const { world } = trial;
  const began = world.now;
  let snapshot = watch.earlier;
  const before = new Set(snapshot.tasks.map(({ id }) => id));
  const quiet = watch.plan.isBaseline ? QUIET_AT_START : QUIET;
  /** A task in a slot that has had none so far is progress. A crash loop is not. */
  const filled = new Set<string>();
  const stopped = new Map<string, Micros>();
  let [recoveredAt, unsettledAt, progressAt, diagnosedAt] = [began, began, began, began];
  for (;;) {
    await trial.advance(STEP);
    snapshot = withLastKnown(world.snapshot(), snapshot);
    watch.writers?.note(snapshot);
    const { now } = snapshot;
    const standings = [...standingsOf(snapshot, watch.isLenient).values()].filter(
      ({ service }) => watch.services?.has(service.id) ?? true,
    );
    const short = standings.filter((standing) => isShort(standing, watch, before, snapshot));
    const loads = (snapshot.network?.loads ?? []).filter(({ id }) => watch.loads.includes(id));
    // A proxy that has lost one of many backends fails only now and then.
    const failing = loads.filter(({ failedBetween }) => failedBetween && now - failedBetween.to < quiet + QUIET / 2);
    for (const { service, live } of standings)
      for (const { task, machine } of live) {
        const slot = `${service.id} ${task.slot || machine}`;
        if (!before.has(task.id) && !filled.has(slot)) progressAt = now;
        if (!before.has(task.id)) filled.add(slot);
      }
    for (const { service, live } of short)
      if (live.length === 0) stopped.set(service.id, (stopped.get(service.id) ?? 0) + STEP);
    if (short.length > 0) recoveredAt = now + STEP;
    if (short.length > 0 || watch.plan.hasTakenEffect?.(snapshot) === false) unsettledAt = now;
    const observation = { snapshot, short, failing, loads, stopped, recoveredAt };
    if (now - unsettledAt >= (failing.length > 0 ? REQUEST_PATIENCE : quiet)) {
      // The tasks of a slow crash loop outlive the quiet time.
      if (!watch.plan.isBaseline || !isLooping(standings, diagnose(world, world.snapshot()).findings))
        return observation;
      unsettledAt += DIAGNOSE_EVERY;
    }
    if (now - progressAt >= TASK_PATIENCE) return observation;
    if (short.length === 0 || now - began < STUCK_FOR || now - diagnosedAt < DIAGNOSE_EVERY) continue;
    diagnosedAt = now;
    const { findings } = diagnose(world, world.snapshot());
    if (short.every(({ service }) => isStuck(service.id, findings, now))) return observation;
  }
}

/** While no manager runs, a snapshot has no services and tasks, although the containers on the workers go on. */
function withLastKnown(snapshot: Snapshot, { services, tasks }: Snapshot): Snapshot {
  return snapshot.services.length > 0 ? snapshot : { ...snapshot, services, tasks };
}

function isShort(standing: Standing, { plan }: Watch, before: ReadonlySet<string>, snapshot: Snapshot): boolean {
  const { service, live, wanted } = standing;
  if (plan.isUpdate && plan.serviceId === service.id)
    return live.filter(({ task }) => !before.has(task.id)).length < wanted;
  if (service.mode !== 'global') return live.length < wanted;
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

function isStuck(serviceId: string, findings: readonly Finding[], now: Micros): boolean {
  return findings.some(
    ({ code, subject, since }) =>
      now - since >= STUCK_FOR &&
      (code === 'quorum-lost' ||
        code === 'no-manager' ||
        (subject.id === serviceId && TRAITS[code].shortage?.isDeadEnd)),
  );
}
