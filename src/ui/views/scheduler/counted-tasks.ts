/** Finds the tasks that the scheduler counts on each node: those that are assigned, have not ended, and should not end. */
import type { Decision } from '../../../diagnosis/facts/decision-figures.ts';
import type { TraceEvent } from '../../../protocol/events.ts';
import type { TaskStateName, TaskView } from '../../../protocol/snapshot.ts';
import { objectId } from '../../narration/event-subjects.ts';
import { hasEnded, isWantedDown } from '../canvas/task-states.ts';

export type TasksByHost = ReadonlyMap<string, readonly TaskView[]>;

/** A decision records only counts. With `before`, the later events are undone, to tell which tasks those were. */
export function countedTasks(
  tasks: readonly TaskView[],
  events: readonly TraceEvent[],
  before: Decision | null,
): TasksByHost {
  const earlier = new Map<string | null, { state?: TaskStateName; desiredState?: TaskStateName; machine?: string }>();
  for (let index = events.length - 1; before && index >= 0 && events[index]!.at >= before.at; index--) {
    const event = events[index]!;
    const id = objectId(event.objects, 'task');
    if (event.id > before.id) {
      if (event.kind === 'task.state') earlier.set(id, { ...earlier.get(id), state: event.data.from });
      if (event.kind === 'task.desired') earlier.set(id, { ...earlier.get(id), desiredState: event.data.from });
    } else if (event.id < before.id && event.kind === 'scheduler.decision')
      // The scheduler counts its own picks before they are committed.
      earlier.set(id, { ...earlier.get(id), state: 'assigned', machine: event.data.node });
  }
  const byHost = new Map<string, TaskView[]>();
  for (const now of tasks) {
    const task = earlier.has(now.id) ? { ...now, ...earlier.get(now.id) } : now;
    const { machine, state } = task;
    if (machine === null || state === 'new' || state === 'pending' || hasEnded(state) || isWantedDown(task)) continue;
    if (!byHost.has(machine)) byHost.set(machine, []);
    byHost.get(machine)!.push(task);
  }
  return byHost;
}
