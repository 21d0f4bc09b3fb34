/** Detects that a service or container from a lab sheet's command fails to start, although the command succeeded. */
import { t } from '@lingui/core/macro';
import type { Lack } from '../../../protocol/sheet-trial.ts';
import type { ContainerView, ServiceView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { missingDirectory } from './missing-dependencies.ts';
import { asInlineCode } from './outcomes.ts';
import { subjectsOf } from './subjects.ts';

type ClusterState = Pick<Snapshot, 'now' | 'services' | 'tasks' | 'machines'>;

const DEPLOYS = /\b(service (create|update|scale|rollback)|stack (deploy|up))\b/;
const DETACHES = /\b(run|up)\b.* (-[a-z]*d[a-z]*|--detach)\b/s;
/** Such a command can take away what a running service or container needs. */
const DISTURBS =
  /\b(rm|remove|down|stop|kill|pause|restart|leave|disconnect|update|scale|deploy|prune|reboot|poweroff|shutdown|halt|iptables|ufw)\b/;
const ROLLS_BACK = /service rollback|--rollback(?![\w-])/;
/** Matches the state of an update that is under way, has paused or was taken back. */
const UNFINISHED_UPDATE = /^(updating|paused|rollback)/;
/** A task or container that fails later than this, in microseconds, counts as having started. */
const STARTUP_WINDOW = 60e6;
/** A task that ends within this time has ended at once. It includes the restart delay and the pull of the image. */
const SHORT_LIFETIME = 15e6;
/** A crashing task runs briefly each time, so a task counts only after Docker's default monitoring period. */
const MONITOR_PERIOD = 5e6;
/** A program that has just started may take this long to listen. */
const BOOT_TIME = 15e6;
const STARTING_STATES: readonly TaskView['state'][] = ['assigned', 'accepted', 'preparing', 'ready', 'starting'];
/** The exit codes after `docker stop` and `docker kill`. */
const SIGNAL_EXIT_CODES = [137, 143];
/** A daemon that starts again gives this code to the containers that it has lost. A program can exit with it too. */
const LOST_EXIT_CODE = 255;

const containersOf = ({ machines }: ClusterState): ContainerView[] => machines.flatMap(({ containers }) => containers);

/** Returns the ids of the services and plain containers that a command has created or changed. */
export function deployedBy(command: string, before: ClusterState, after: ClusterState): string[] {
  const changed = subjectsOf(command).filter(({ isNew }) => !isNew);
  const known = new Set([...before.services, ...containersOf(before)].map(({ id }) => id));
  const names = new Set(after.services.map(({ name }) => name));
  const isMeant = ({ id, name, stack }: ServiceView): boolean =>
    !known.has(id) ||
    changed.some((one) =>
      one.kind === 'stack' ? one.name === stack : names.has(one.name) ? one.name === name : id.startsWith(one.name),
    );
  return [
    ...(DEPLOYS.test(command) ? after.services.filter(isMeant) : []),
    ...(DETACHES.test(command) ? containersOf(after).filter(({ id, taskId }) => !taskId && !known.has(id)) : []),
  ].map(({ id }) => id);
}

/**
 * Returns those of the `ids` that have started, so that no later failure is their block's. They have run for a minute,
 * or run steadily while `nextCommand`, which may disturb them, begins.
 */
export function startedAmong(ids: readonly string[], cluster: ClusterState, nextCommand = ''): string[] {
  const latest = cluster.now - (DISTURBS.test(nextCommand) ? MONITOR_PERIOD : STARTUP_WINDOW);
  const isSteady = (service: ServiceView): boolean =>
    service.desired > 0 &&
    !UNFINISHED_UPDATE.test(service.updateStatus?.state ?? '') &&
    cluster.tasks.filter(
      ({ serviceId, state, desiredState, since }) =>
        serviceId === service.id && state === 'running' && desiredState === 'running' && since <= latest,
    ).length >= service.desired;
  return [
    ...cluster.services.filter((service) => ids.includes(service.id) && isSteady(service)),
    ...containersOf(cluster).filter(
      ({ id, state, startedAt }) => ids.includes(id) && state === 'running' && (startedAt ?? Infinity) <= latest,
    ),
  ].map(({ id }) => id);
}

export const objectExists = (id: string, cluster: ClusterState): boolean =>
  [...cluster.services, ...containersOf(cluster)].some((one) => one.id === id);

export interface StartProblem {
  /** The id of the service or container. */
  id: string;
  /** Describes the problem. `error` replaces the task's own error, for example with a line of its log. */
  reason(error?: string): string;
  /** The command that prints the log, if a program has exited. */
  logs?: string;
  /** For a reader who sees the failure while it may still pass. */
  advice?: string;
  lack?: Lack | undefined;
  /** It may only be waiting for another service, so it is too early to say that it does not start. */
  mayPass?: boolean;
}

/**
 * Returns the first start problem among the objects with these `ids`, which the commands in `text` have deployed. One
 * that may pass is returned only if there is no other.
 */
export function findStartProblem(
  ids: readonly string[],
  text: string,
  cluster: ClusterState,
): StartProblem | undefined {
  let passing: StartProblem | undefined;
  for (const deployed of cluster.services.filter((one) => ids.includes(one.id))) {
    const { id, name, mode, running, desired, updateStatus } = deployed;
    const service = asInlineCode(name);
    const state = updateStatus?.state ?? '';
    if (state.startsWith('rollback') && !ROLLS_BACK.test(text))
      return { id, reason: () => t`The update of ${service} has failed, and was rolled back.` };
    const stableCount =
      running - cluster.tasks.filter((task) => task.serviceId === id && hasJustStarted(task, cluster)).length;
    const failed = stableCount < desired || state.endsWith('paused') ? failedStart(cluster.tasks, deployed) : undefined;
    if (!failed && stableCount <= 0 && desired > 0 && !mode.endsWith('job') && keepsEnding(cluster.tasks, id))
      return { id, reason: () => t`The tasks of ${service} end at once, and Swarm keeps replacing them.` };
    if (!failed) continue;
    const reason = (error = failed.err): string => {
      const message = asInlineCode(error);
      return t`The service ${service} does not start: ${message}`;
    };
    const problem = {
      id,
      reason,
      lack: missingDirectory(failed.err),
      ...(hasExited(failed) && {
        logs: `docker service logs --raw --tail 20 ${id}`,
        advice: adviceAfterExit(deployed),
      }),
    };
    if (!mayOnlyWait(deployed, failed, cluster)) return problem;
    passing ??= { ...problem, mayPass: true };
  }
  const exited = containersOf(cluster).find((one) => ids.includes(one.id) && hasExitedAtOnce(one));
  if (!exited) return passing;
  const [container, status] = [asInlineCode(exited.name), exited.exitCode];
  return { id: exited.id, reason: () => t`The container ${container} has exited at once, with status ${status}.` };
}

const hasExited = ({ err }: TaskView): boolean => err.includes('non-zero exit');

/**
 * Swarm starts services in no order, and a program that cannot reach another one often exits and is restarted. So exits
 * prove nothing until a slot has had two, and one of them came while no other service was starting.
 */
function mayOnlyWait({ id, left, updateStatus }: ServiceView, latest: TaskView, { tasks }: ClusterState): boolean {
  if (!hasExited(latest) || left || updateStatus?.state.endsWith('paused')) return false;
  const others = tasks.filter(({ serviceId }) => serviceId !== id);
  const wasAnotherStarting = (exit: TaskView): boolean =>
    others.some(
      ({ createdAt, state, desiredState, since }) =>
        createdAt <= exit.since &&
        desiredState === 'running' &&
        (state === 'running' ? exit.since < since + BOOT_TIME : STARTING_STATES.includes(state)),
    );
  const exits = tasks.filter((task) => task.serviceId === id && hasExited(task));
  const slots = Map.groupBy(exits, ({ slot, machine }) => slot || machine);
  return [...slots.values()].every((slot) => slot.length < 2 || slot.every(wasAnotherStarting));
}

function adviceAfterExit({ name, left }: ServiceView): string {
  const command = asInlineCode(`docker service logs ${name}`);
  return left
    ? t`${command} may show the cause.`
    : t`Swarm keeps restarting it, which helps if it only waits for another service. ${command} may show the cause.`;
}

const hasJustStarted = ({ state, since }: TaskView, { now }: ClusterState): boolean =>
  state === 'running' && now - since < MONITOR_PERIOD;

/**
 * Returns the service's latest task with an error, unless it was stopped on purpose, had run for a while, or finds no
 * node after its slot has lost one.
 */
function failedStart(all: readonly TaskView[], { id, updateStatus }: ServiceView): TaskView | undefined {
  const tasks = all.filter(({ serviceId }) => serviceId === id);
  // During an update, it is the new version that has no node.
  const isUpdating = /^(updating|.*paused|.*started)$/.test(updateStatus?.state ?? '');
  const hasLostItsNode = ({ state, slot }: TaskView): boolean =>
    state === 'pending' &&
    !isUpdating &&
    tasks.some((one) => one.slot === slot && slot > 0 && one.containerId !== null && !hasExited(one));
  const failed = tasks.filter((task) => task.err !== '' && task.exitCode !== LOST_EXIT_CODE && !hasLostItsNode(task));
  const latest = failed.toSorted((a, b) => b.createdAt - a.createdAt)[0];
  if (!latest) return undefined;
  if (SIGNAL_EXIT_CODES.includes(latest.exitCode ?? 0)) return latest.err.includes('unhealthy') ? latest : undefined;
  return latest.state !== 'failed' || latest.since - latest.createdAt < STARTUP_WINDOW ? latest : undefined;
}

/** Returns true if two tasks of one slot or node have ended at once. A single one is no failure. */
function keepsEnding(tasks: readonly TaskView[], service: string): boolean {
  const slots = tasks
    .filter(
      ({ serviceId, state, exitCode, since, createdAt }) =>
        serviceId === service &&
        (state === 'complete' || exitCode === LOST_EXIT_CODE) &&
        since - createdAt < SHORT_LIFETIME,
    )
    .map(({ slot, machine }) => slot || machine);
  return new Set(slots).size < slots.length;
}

const hasExitedAtOnce = ({ state, exitCode, startedAt, finishedAt }: ContainerView): boolean =>
  state !== 'running' &&
  ![0, ...SIGNAL_EXIT_CODES].includes(exitCode) &&
  (finishedAt ?? 0) - (startedAt ?? 0) < STARTUP_WINDOW;
