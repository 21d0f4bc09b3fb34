/** Decides which tasks have ended, and how long the views still show them. The states are SwarmKit's. */
import type { Micros } from '../../../protocol/events.ts';
import type { TaskStateName, TaskView } from '../../../protocol/snapshot.ts';
import { isAbandoned } from '../../../protocol/task-slot.ts';

/** How long a dead task stays visible, in virtual time. */
export const ENDED_TASK_SHOWN_FOR: Micros = 8_000_000;

/** A task as a previewed command would leave it. */
export interface PreviewedTask extends TaskView {
  preview: 'goes' | 'comes';
}

const ENDED = new Set<TaskStateName>(['complete', 'shutdown', 'failed', 'rejected', 'remove', 'orphaned']);

/** Returns true for a terminal state. */
export function hasEnded(state: TaskStateName): boolean {
  return ENDED.has(state);
}

/** Returns true if the task's desired state is an ended one. */
export function isWantedDown(task: TaskView): boolean {
  return hasEnded(task.desiredState === 'complete' ? task.state : task.desiredState);
}

/** Returns true if the task ended by itself and the restart policy allows no replacement. */
function isNotRestarted({ state, desiredState }: TaskView): boolean {
  return desiredState === 'shutdown' && (state === 'complete' || state === 'failed' || state === 'rejected');
}

/**
 * Returns when the task disappears, or null if it stays. An ended task that was replaced or shut down stays for eight
 * seconds; one without a successor remains as the current state of its slot.
 */
export function visibleUntil(task: TaskView): Micros | null {
  if (!hasEnded(task.state)) return null;
  if (task.successor === null && (!isWantedDown(task) || isNotRestarted(task))) return null;
  return task.since + ENDED_TASK_SHOWN_FOR;
}

/** Returns true if the task is visible at `now`. */
export function isVisible(task: TaskView, now: Micros): boolean {
  if (task.nodeId !== null && isAbandoned(task)) return false;
  const until = visibleUntil(task);
  return until === null || now < until;
}

export const isUnplaceable = ({ state, err }: TaskView): boolean => state === 'pending' && err !== '';
