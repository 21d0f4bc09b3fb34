/** The name of a task, which is also its container's: `SERVICE.SLOT.ID`. Source: `swarmkit: api/naming/naming.go`. */
import type { Task } from './objects.ts';

/** Returns a task's full name. Node-bound tasks use the node's id as their slot. */
export function taskName(task: Task): string {
  if (task.annotations.name) return task.annotations.name;
  return `${task.serviceAnnotations.name}.${task.slot || task.nodeId}.${task.id}`;
}
