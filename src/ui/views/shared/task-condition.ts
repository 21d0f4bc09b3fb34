/**
 * Computes a task's actual condition for every view and the inspector. Where the managers' record and the node's
 * container disagree, the container decides, and the record becomes the `belief`.
 */

import { t } from '@lingui/core/macro';
import { isOutOfContact } from '../../../diagnosis/assessment/assess.ts';
import { hostFacts } from '../../../diagnosis/assessment/known.ts';
import { isInDoubt } from '../../../diagnosis/assessment/nodes.ts';
import { stopCause } from '../../../diagnosis/facts/actual-state.ts';
import type { Micros, ObjectRef } from '../../../protocol/events.ts';
import type { ContainerView, MachineView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { machineNamed, nodeWithId, splitRef, taskWithId } from '../../state/rows.ts';
import { hasEnded, isUnplaceable, isWantedDown, type PreviewedTask } from './task-states.ts';

/**
 * Selects how a task is drawn. `stranded` still runs, although the managers have given it up. `unconfirmed` is on an
 * unreachable or Down node of a watched (real) swarm. A previewed command would add (`comes`) or stop (`goes`) it.
 */
export type TaskLook =
  | 'pending'
  | 'starting'
  | 'running'
  | 'unhealthy'
  | 'paused'
  | 'stranded'
  | 'unconfirmed'
  | 'stopping'
  | 'failed'
  | 'ended'
  | 'comes'
  | 'goes';

export interface TaskCondition {
  look: TaskLook;
  /** Alternative texts for its state, longest first. */
  states: string[];
  /** It runs normally, so views need not show a text. */
  isPlain?: boolean;
  /** The managers' view, as a sentence. Absent while it matches the actual state. */
  belief?: string;
}

const makeCondition = (look: TaskLook, ...states: string[]): TaskCondition => ({ look, states });

export function taskCondition(task: TaskView, snapshot: Snapshot): TaskCondition {
  const machine = machineNamed(snapshot, task.machine);
  const container = machine?.containers.find(({ taskId }) => taskId === task.id);
  const actual = recordedCondition(task, container, snapshot) ?? conditionFromHost(task, machine!, container, snapshot);
  if (actual.look === 'stranded') return { ...actual, belief: t`The managers have given it up.` };
  const isOnlyListed = task.state === 'running' && (actual.look === 'paused' || stopCause(task, machine) !== null);
  return isOnlyListed ? { ...actual, belief: t`The managers still list it as Running.` } : actual;
}

/** Like `taskCondition`, by ref and host. The task or container may be gone, or no manager may list it. */
export function conditionOn(host: string, ref: ObjectRef, snapshot: Snapshot): TaskCondition {
  const { id } = splitRef(ref);
  const machine = machineNamed(snapshot, host);
  const container = machine?.containers.find((one) => one.id === id || one.taskId === id);
  const task = taskWithId(snapshot, container?.taskId ?? id);
  if (task?.machine && !container?.isRerun) return taskCondition(task, snapshot);
  return machine && container ? containerCondition(container, machine) : makeCondition('failed', t`Stopped`);
}

export const hasStopped = ({ look }: TaskCondition): boolean => look === 'failed' || look === 'ended';

/** Returns a short text for a task that is not pending, starting or running normally, and otherwise ''. */
export const problemText = ({ look, states }: TaskCondition): string =>
  look === 'running' || look === 'pending' || look === 'starting' ? '' : states.at(look === 'stranded' ? 0 : -1)!;

const dockerState = ({ state }: TaskView): string => state.charAt(0).toUpperCase() + state.slice(1);

/** The condition by the managers' record. Null if the task is on a host and has not ended: the host knows better. */
function recordedCondition(
  task: TaskView,
  container: ContainerView | undefined,
  snapshot: Snapshot,
): TaskCondition | null {
  const { preview } = task as Partial<PreviewedTask>;
  if (preview === 'comes') return makeCondition('comes', t`Would be added`, t`New`);
  if (preview === 'goes') return makeCondition('goes', t`Would be stopped`, t`Would stop`);
  if (task.state === 'failed' || task.state === 'rejected') return makeCondition('failed', dockerState(task));
  // A program that exits cleanly when it is stopped for its health leaves a task that is Complete.
  if (task.state === 'complete' && container?.health === 'unhealthy' && container.probes?.at(-1) === 'failed')
    return makeCondition('failed', t`Complete, unhealthy`, t`Unhealthy`);
  if (hasEnded(task.state)) return makeCondition('ended', ...replacementTexts(task, snapshot), dockerState(task));
  if (machineNamed(snapshot, task.machine)) return null;
  if (task.machine !== null) return makeCondition(lookOfLostTask(task, snapshot), t`Lost`);
  return isUnplaceable(task)
    ? makeCondition('pending', t`No suitable node`, dockerState(task))
    : makeCondition('pending', dockerState(task));
}

/**
 * The condition of a task that the managers have not seen end. The cases are, in order: its container has stopped, it
 * survives although it was given up, its node is Down or unreachable, and all is well. `cause` is why the task cannot
 * be running on its host, or null.
 */
function conditionFromHost(
  task: TaskView,
  machine: MachineView,
  container: ContainerView | undefined,
  snapshot: Snapshot,
): TaskCondition {
  const node = nodeWithId(snapshot, task.nodeId);
  const isDown = node?.state === 'down';
  const cause = stopCause(task, machine);
  if (cause === 'container-ended' && isWantedDown(task) && !isDown)
    return makeCondition('ended', ...replacementTexts(task, snapshot), t`Stopped`);
  const lostLook = lookOfLostTask(task, snapshot);
  if (cause && (container || task.state === 'running'))
    return makeCondition(lostLook, ...replacementTexts(task, snapshot), t`Stopped`);
  const hasMissedOrder = isWantedDown(task) && !container?.stopping && isOutOfContact(machine, snapshot);
  if ((isDown || hasMissedOrder) && container?.state === 'running')
    return makeCondition('stranded', t`Still running`, t`Running`);
  if (isDown && container?.state === 'paused') return makeCondition('paused', t`Paused`);
  if (isDown && hostFacts(machine).containers === 'unknown')
    return makeCondition('unconfirmed', ...(task.state === 'running' ? [t`May still run`] : []), t`Unconfirmed`);
  if (isDown || cause)
    return makeCondition(lostLook, ...replacementTexts(task, snapshot), isDown ? t`Lost` : t`Not started`);
  if (isInDoubt(machine, node)) return makeCondition('unconfirmed', t`Unconfirmed`);
  return agentCondition(task, machine, container);
}

/** The condition on a healthy node. A new desired state counts only once the node's agent has received it. */
function agentCondition(task: TaskView, machine: MachineView, container: ContainerView | undefined): TaskCondition {
  const { desiredStates } = hostFacts(machine);
  const desiredState = desiredStates === 'unknown' ? task.desiredState : (desiredStates[task.id] ?? 'running');
  if (isWantedDown(container?.stopping ? task : { ...task, desiredState }))
    return makeCondition('stopping', t`Stopping`);
  if (task.state === 'ready' && desiredState === 'ready')
    return makeCondition('starting', t`Waiting to start`, t`Waiting`);
  // The agent cannot report while there is no leader, so a container may run before its task does.
  if (container?.state === 'running' || container?.state === 'paused') return liveCondition(container);
  if (task.state === 'running') return liveCondition(undefined);
  return makeCondition(task.state === 'assigned' && !container ? 'pending' : 'starting', dockerState(task));
}

/** A lost task stops being a failure once its replacement runs, or has been replaced in turn. */
const lookOfLostTask = (task: TaskView, snapshot: Snapshot): TaskLook =>
  taskWithId(snapshot, task.successor)?.state === 'running' || wasReplacedTwice(task, snapshot) ? 'ended' : 'failed';

/** For each list of tasks: by a successor's id, the creation time of the last task before it in its slot. */
const predecessorTimes = new WeakMap<readonly TaskView[], Map<string, Micros>>();

/** A task's `successor` is the newest task of its slot. Returns true if another one came between the two. */
function wasReplacedTwice({ successor, createdAt }: TaskView, { tasks }: Snapshot): boolean {
  if (!successor) return false;
  let times = predecessorTimes.get(tasks);
  if (!times) {
    times = new Map();
    for (const one of tasks)
      if (one.successor) times.set(one.successor, Math.max(one.createdAt, times.get(one.successor) ?? 0));
    predecessorTimes.set(tasks, times);
  }
  return createdAt < (times.get(successor) ?? createdAt);
}

function replacementTexts(task: TaskView, snapshot: Snapshot): string[] {
  const successor = taskWithId(snapshot, task.successor);
  const replacedOn = successor?.machine;
  if (!replacedOn || replacedOn === task.machine) return [];
  if (successor.state === 'running') return [t`Replaced on ${replacedOn}`, t`Replaced`];
  return wasReplacedTwice(task, snapshot) ? [t`Replaced`] : [t`New task on ${replacedOn}`];
}

/** The condition of a live container. A watched swarm shows none, so its running tasks pass undefined. */
export function liveCondition(container: ContainerView | undefined): TaskCondition {
  if (container?.state === 'paused') return makeCondition('paused', t`Paused`);
  switch (container?.health) {
    case 'unhealthy':
      return makeCondition('unhealthy', t`Unhealthy`);
    case 'starting':
      return makeCondition('starting', t`Health: starting`, t`Starting`);
    case 'healthy':
      return makeCondition('running', t`Healthy`);
    default:
      return { ...makeCondition('running', t`Running`), isPlain: true };
  }
}

/** Success, and the codes of SIGKILL and SIGTERM, which are how `docker stop` ends a container. */
const ORDERLY_EXITS = [0, 137, 143];

/** The condition of a container that no known task accounts for. */
export function containerCondition(container: ContainerView, { power, daemon }: MachineView): TaskCondition {
  const { state, exitCode, takenPort } = container;
  if (state === 'exited' || state === 'dead' || state === 'removing')
    return makeCondition(ORDERLY_EXITS.includes(exitCode) ? 'ended' : 'failed', t`Exited (${exitCode})`, t`Exited`);
  if (!power || (state === 'restarting' && daemon === 'stopped')) return makeCondition('failed', t`Stopped`);
  if (takenPort) return makeCondition('failed', t`Port ${takenPort} taken`, t`Port taken`, t`Created`);
  if (state === 'created') return makeCondition('starting', t`Created`);
  return state === 'restarting' ? makeCondition('starting', t`Restarting`) : liveCondition(container);
}
