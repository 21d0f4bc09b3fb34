/**
 * Takes over the tasks that the previous leader left: deletes those whose service is gone, resumes the restart delay of
 * READY ones, and rebuilds the restart history from old tasks.
 * Source: `swarmkit: manager/orchestrator/taskinit/init.go`.
 */

import { cached } from '../../../../lib/cached.ts';
import type { Service, Task } from '../../../store/objects.ts';
import { TaskState } from '../../../store/objects.ts';
import type { Transaction } from '../../../store/store.ts';
import type { LeaderContext } from '../../subsystem.ts';
import type { RestartSupervisor } from '../restart/restart.ts';
import { bySlot } from '../slot.ts';
import { inOrderOfCreation, taskRefs, taskTimestamp } from '../task.ts';

/** An orchestrator's hooks for taking over tasks when it starts. */
export interface InitHandler {
  /** Returns true if this orchestrator handles the service's mode. */
  isRelated(service: Service): boolean;
  /** Catches up on the events of this task that the orchestrator missed. */
  fixTask(task: Task, transaction: Transaction): void;
}

export function takeOverTasks(
  context: LeaderContext,
  transaction: Transaction,
  handler: InitHandler,
  restarts: RestartSupervisor,
): void {
  const tasksByService = new Map<Service, Task[]>();
  for (const task of [...transaction.all('task')]) {
    const service = transaction.get('service', task.serviceId);
    if (!service) {
      if (task.serviceId) removeOrphan(context, transaction, task);
      continue;
    }
    if (!handler.isRelated(service)) continue;
    cached(tasksByService, service, (): Task[] => []).push(task);
    handler.fixTask(task, transaction);
    if (task.desiredState === TaskState.ready && task.status.state <= TaskState.complete)
      resumeDelay(context, transaction, task, restarts);
  }
  for (const [service, tasks] of tasksByService)
    for (const slot of bySlot(service, tasks).values()) rebuildHistory(service, slot, restarts);
}

/** Resumes the rest of a task's delay, counted from its last status. The old task is no longer awaited. */
function resumeDelay(context: LeaderContext, transaction: Transaction, task: Task, restarts: RestartSupervisor): void {
  const { delay } = task.spec.restart;
  const left = Math.min(delay, taskTimestamp(task) + delay - transaction.now);
  if (left > 0) restarts.delayStart(transaction, null, task.id, left);
  else restarts.startNow(transaction, task.id, context.cause);
}

/** All tasks of the newest spec version but the first count as restarts. */
function rebuildHistory(service: Service, slot: readonly Task[], restarts: RestartSupervisor): void {
  if (slot.length === 1) return;
  const newest = Math.max(...slot.map((task) => task.specVersion));
  const current = inOrderOfCreation(slot.filter((task) => task.specVersion === newest));
  for (const task of current.slice(1)) restarts.recordRestart(service, task);
}

function removeOrphan(context: LeaderContext, transaction: Transaction, task: Task): void {
  transaction.remove('task', task.id);
  context.emit('task.reaped', taskRefs(task), { reasonCode: { code: 'service-gone' } });
}
