/**
 * The claims of the findings about waits and decisions (E1). The engine reports these itself, so they are checked
 * against what it does: a deadline against the pending timers, a setting against the specs, and a decision against tasks.
 */
import type { PendingEvent } from '../../../engine/kernel/event-queue.ts';
import { type Service, type TaskSpec, TaskState } from '../../../engine/store/objects.ts';
import type { Decision } from '../../../protocol/decision.ts';
import type { EventKind } from '../../../protocol/events.ts';
import type { FindingOf, WaitCode } from '../../../protocol/finding.ts';
import { durationValue, type Setting } from '../../../protocol/settings.ts';
import type { Wait } from '../../../protocol/wait.ts';
import type { Claims, Observation } from './observation.ts';
import type { TrueState } from './true-state.ts';

/** The timer that ends each wait at its deadline. */
const TIMERS: Partial<Record<Wait['reason'], string>> = {
  'restart-delay': 'restart.delay',
  'update-delay': 'update.delay',
  'update-monitor': 'update.monitor',
  'first-check': 'runtime.probe',
  'stop-grace': 'runtime.grace-over',
};

/** Returns the timers of this kind, or of a leader's subsystem with this kind, that will still run. */
export function pendingTimers({ cluster }: TrueState, kind: string): PendingEvent[] {
  const { queue, cancelled } = cluster.kernel.state;
  const kindOf = (event: PendingEvent): unknown =>
    event.kind === 'manager.timer' ? (event.data as { kind: string }).kind : event.kind;
  return [...queue.soon, ...queue.later].filter(
    (event) => kindOf(event) === kind && !event.incarnation.isOver && !cancelled.has(event.seq),
  );
}

export function waitClaims({ subject, figures }: FindingOf<WaitCode>, { truth, findings }: Observation): Claims {
  const { reason, since, until, setting } = figures.wait;
  const timer = TIMERS[reason];
  // A wrong clock stretches timers that are already set, and a daemon that stops takes its own with it.
  const isSteady = truth.machines.every(({ hardwareState }) => hardwareState.clock.since === 0) && !hasStopped();
  function hasStopped(): boolean {
    const host = truth.machine(figures.wait.node);
    return host !== undefined && (!host.answers || truth.isFrozen(host));
  }
  return {
    'it has begun and is not over': since <= truth.now && (until === null || until >= truth.now),
    // At the deadline itself the timer may have run, while the event that it causes is still to come.
    'a timer is set for its deadline':
      !timer || !isSteady || until === truth.now || pendingTimers(truth, timer).some(({ at }) => at === until),
    'the setting has that value': !setting || hasValue(setting, subject.id, truth),
    'what it explains is listed': figures.explains.every((id) => findings.some((one) => one.id === id)),
    ...claimsOfReason(figures.wait, truth),
  };
}

function claimsOfReason(wait: Wait, truth: TrueState): Claims {
  const node = truth.node(wait.subject.id);
  const containers = [...(truth.machine(wait.node)?.runtime.state.containers.values() ?? [])];
  switch (wait.reason) {
    case 'restart-delay':
      return {
        'its tasks are held at Ready': wait.tasks.every(
          (id) => (truth.tasks.find((task) => task.id === id)?.desiredState ?? 0) >= TaskState.ready,
        ),
      };
    case 'first-check':
      return {
        'its container runs unchecked': containers.some(
          ({ taskId, state, health }) =>
            taskId === wait.tasks[0] && state === 'running' && health.status === 'starting',
        ),
      };
    case 'stop-grace':
      return {
        'a container got that signal then, and runs on': containers.some(
          ({ state, stopping }) =>
            state === 'running' && stopping?.since === wait.since && stopping.signal === wait.signal,
        ),
      };
    case 'heartbeat':
      return { 'the node is not Down yet': node !== undefined && node.status.state !== 'down' };
    case 'down-node':
      return {
        'that command waits': truth.cluster.commands.waiting.some(({ command }) => command === wait.command),
        'the node is Down': truth.nodesOn(wait.node ?? '').some(({ status }) => status.state === 'down'),
      };
    case 'root-rotation': {
      const [cluster] = truth.manager?.store.all('cluster') ?? [];
      const root = cluster?.rootRotation?.to.publicKey;
      return {
        'the node is Down': node?.status.state === 'down',
        'it lacks a certificate from a new root':
          root !== undefined && node?.description?.tls?.issuer.publicKey !== root,
      };
    }
    case 'demotion':
    case 'last-manager':
      return {
        'it is to become a worker': node?.spec.desiredRole === 'worker',
        'it is still a member': truth.members.some(({ host }) => host === wait.node),
        'the reachable ones among the rest are no majority':
          ('unreachable' in wait ? wait.unreachable.length : 0) >= (truth.members.length - 1) / 2,
      };
    default:
      return {};
  }
}

export function decisionClaims({ subject, figures }: FindingOf<'setting-decided'>, observation: Observation): Claims {
  const { truth, findings } = observation;
  const { setting, since, at } = figures.decision;
  return {
    'it has been made': since <= at && at <= truth.now,
    'the setting has that value': hasValue(setting, subject.id, truth),
    'what it explains is listed': figures.explains.every((id) => findings.some((one) => one.id === id)),
    ...claimsOfOutcome(figures.decision, observation),
  };
}

function claimsOfOutcome({ outcome, subject, setting, tasks: ids }: Decision, { truth, trace }: Observation): Claims {
  const service = truth.service(subject.id);
  const tasks = truth.tasks.filter(({ id }) => ids.includes(id));
  const count = (kind: EventKind): number =>
    trace.since(0, kind, ({ objects }) => objects.includes(`service:${subject.id}`)).length;
  switch (outcome) {
    case 'attempts-not-counted': {
      const { maxAttempts = 0, window = 0 } = service?.spec.task.restart ?? {};
      return { 'it has had more tasks than its limit allows': window > 0 && count('task.created') > maxAttempts + 1 };
    }
    case 'failure-ignored':
    case 'failure-tolerated':
    case 'failure-unmonitored':
      // The API starts a manual rollback, so the updater reports no start, and an earlier update may have replaced nothing.
      return setting.name.startsWith('rollback')
        ? { 'it has been rolled back': count('service.rolled-back') + count('service.update.rolled-back') > 0 }
        : { 'it has been updated': count('service.update.started') > 0 };
    case 'not-moved':
      return {
        'a task of an older spec remains': tasks.some(({ specVersion }) => specVersion !== service?.specVersion),
      };
    case 'started-beside-old':
      return { 'the old task has not ended': tasks.some(({ status }) => status.state <= TaskState.running) };
    case 'api-refused':
      return { 'it is on a worker': tasks.some(({ nodeId }) => truth.node(nodeId)?.role === 'worker') };
    default:
      return {};
  }
}

/** Returns true if the service, its previous spec or one of its tasks has that value. Other settings pass. */
function hasValue({ name, value }: Setting, serviceId: string, truth: TrueState): boolean {
  const service = truth.service(serviceId);
  const ofTask: Partial<Record<string, (spec: TaskSpec) => string>> = {
    'restart-delay': ({ restart }) => durationValue(restart.delay),
    'restart-window': ({ restart }) => durationValue(restart.window),
    'restart-condition': ({ restart }) => restart.condition,
    'replicas-max-per-node': ({ placement }) => String(placement.maxReplicas),
  };
  const read = ofTask[name];
  const specs = [service?.spec.task, service?.previousSpec?.task, ...truth.tasksOf(service).map(({ spec }) => spec)];
  if (read) return specs.some((spec) => spec && read(spec) === value);
  return !service || (updateValues(service)[name] ?? value) === value;
}

function updateValues({ spec }: Service): Partial<Record<string, string>> {
  return Object.fromEntries(
    (['update', 'rollback'] as const).flatMap((kind) => {
      const config = spec[kind];
      if (!config) return [];
      return [
        [`${kind}-delay`, durationValue(config.delay)],
        [`${kind}-failure-action`, config.failureAction],
        [`${kind}-max-failure-ratio`, String(config.maxFailureRatio)],
      ];
    }),
  );
}
