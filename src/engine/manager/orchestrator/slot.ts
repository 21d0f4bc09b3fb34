/**
 * A slot is the position of one replica: a number in a replicated service, or a node in a global one. It usually holds
 * one live task (two during an update) and any number of finished ones as history. Source: `swarmkit:
 * manager/orchestrator/slot.go`.
 */

import type { Service, Task } from '../../store/objects.ts';
import type { StoreReader } from '../../store/store.ts';
import { isPerNode } from './service.ts';

/** Number or node of a slot, as a key within its service. */
export function slotKey(service: Service, task: Pick<Task, 'slot' | 'nodeId'>): string {
  return isPerNode(service) ? `node:${task.nodeId}` : `slot:${task.slot}`;
}

/** Returns the tasks of the slot with this key, in order of creation, without reading the service's other tasks. */
export function slotTasks(reader: StoreReader, service: Service, key: string): Task[] {
  const position = key.slice(key.indexOf(':') + 1);
  return isPerNode(service)
    ? reader.tasksOfNode(position).filter((task) => task.serviceId === service.id)
    : reader.tasksOfSlot(service.id, Number(position));
}

/** A service's tasks by slot, in order of first appearance. */
export function bySlot(service: Service, tasks: readonly Task[]): Map<string, Task[]> {
  return Map.groupBy(tasks, (task) => slotKey(service, task));
}

/** Like `bySlot` for a replicated service, without building a key for each task. */
export function numberedSlots(tasks: readonly Task[]): Task[][] {
  const byNumber: Task[][] = [];
  const slots: Task[][] = [];
  for (const task of tasks) {
    const slot = byNumber[task.slot];
    if (slot) slot.push(task);
    else slots.push((byNumber[task.slot] = [task]));
  }
  return slots;
}
