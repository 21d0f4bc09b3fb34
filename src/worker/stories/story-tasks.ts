/** Picks a story's tasks from a snapshot. A story is read many times a second, so only changed rows are tested again. */
import { RowFilter } from '../../lib/row-changes.ts';
import type { Snapshot, TaskView } from '../../protocol/snapshot.ts';
import type { StoryBase } from './story.ts';

/** A story's filters by name. Its successive records share `oldTasks`. */
const filters = new WeakMap<StoryBase['oldTasks'], Map<string, RowFilter<TaskView>>>();

/** Tasks in the snapshot's order. `name` must say everything that `matches` depends on. */
function tasksWhere(
  { oldTasks }: StoryBase,
  { tasks }: Snapshot,
  name: string,
  matches: (task: TaskView) => boolean,
): TaskView[] {
  const own = filters.get(oldTasks) ?? new Map<string, RowFilter<TaskView>>();
  const filter = own.get(name) ?? new RowFilter(matches);
  filters.set(oldTasks, own.set(name, filter));
  return filter.of(tasks);
}

/** The tasks that were created during the story. */
export function createdTasks(story: StoryBase, snapshot: Snapshot): TaskView[] {
  const { oldTasks } = story;
  return tasksWhere(story, snapshot, 'created', ({ id }) => !oldTasks.has(id));
}

export function tasksOn(story: StoryBase, snapshot: Snapshot, machines: ReadonlySet<string>): TaskView[] {
  return tasksWhere(story, snapshot, `on ${[...machines]}`, ({ machine }) => machine !== null && machines.has(machine));
}

export function tasksToRemove(story: StoryBase, snapshot: Snapshot): TaskView[] {
  return tasksWhere(story, snapshot, 'to remove', ({ desiredState }) => desiredState === 'remove');
}
