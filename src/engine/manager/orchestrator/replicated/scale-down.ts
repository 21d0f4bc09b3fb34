/**
 * Chooses the slots to remove when a replicated service is scaled down: first those on the fullest nodes, then those
 * that are not running, then the highest slot numbers. Source: `swarmkit: manager/orchestrator/replicated/slot.go`,
 * `services.go`.
 */
import type { Task } from '../../../store/objects.ts';
import { TaskState } from '../../../store/objects.ts';

type Slot = readonly Task[];

/**
 * Sorts slots by priority to be kept. Ordered running first and then by number, each slot is the n-th on its node, and
 * a lower n is kept first. Slots with two tasks or without a node come last.
 */
export function slotsToKeepFirst(slots: readonly Slot[]): Slot[] {
  const byNumber = slots.toSorted((a, b) => a[0]!.slot - b[0]!.slot);
  const runningFirst = byNumber.filter(isRunning).concat(byNumber.filter((tasks) => !isRunning(tasks)));
  const onNode = new Map<string, number>();
  const byPosition: Slot[][] = [];
  const last: Slot[] = [];
  for (const tasks of runningFirst) {
    const nodeId = tasks.length === 1 ? tasks[0]!.nodeId : '';
    if (nodeId === '') {
      last.push(tasks);
      continue;
    }
    const position = onNode.get(nodeId) ?? 0;
    onNode.set(nodeId, position + 1);
    (byPosition[position] ??= []).push(tasks);
  }
  return byPosition.flat().concat(last);
}

function isRunning(tasks: readonly Task[]): boolean {
  return tasks.some((task) => task.status.state === TaskState.running);
}
