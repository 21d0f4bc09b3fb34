/**
 * Chooses the slots to remove when a replicated service is scaled down: first those on the fullest nodes, then those
 * that are not running, then the highest slot numbers. Source: `swarmkit: manager/orchestrator/replicated/slot.go`,
 * `services.go`.
 */
import type { DecisionLog } from '../../../kernel/decisions.ts';
import type { Task } from '../../../store/objects.ts';
import { TaskState } from '../../../store/objects.ts';
import { slotName } from '../task.ts';

type Slot = readonly Task[];

/**
 * Sorts slots by priority to be kept. Ordered running first and then by number, each slot is the n-th on its node, and
 * a lower n is kept first. Slots with two tasks or without a node come last.
 * Simplified: a kept lesson first removes the slots that its class did, whichever are running at the student's pace.
 */
export function slotsToKeepFirst(slots: readonly Slot[], decisions: DecisionLog): Slot[] {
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
  const sorted = byPosition.flat().concat(last);
  if (!decisions.isLesson) return sorted;
  const isRemoved = (tasks: Slot): boolean => decisions.expectsRemoval(slotName(tasks[0]!));
  return sorted.filter((tasks) => !isRemoved(tasks)).concat(sorted.filter(isRemoved));
}

function isRunning(tasks: readonly Task[]): boolean {
  return tasks.some((task) => task.status.state === TaskState.running);
}
