/** Picks a story's tasks from a snapshot. A story is read many times a second, so only changed rows are tested again. */
import { RowFilter } from '../../lib/row-changes.ts';
import type { Snapshot, TaskView } from '../../protocol/snapshot.ts';

export class StoryTasks {
  readonly #created: RowFilter<TaskView>;
  readonly #toRemove = new RowFilter<TaskView>(({ desiredState }) => desiredState === 'remove');
  #onMachines: { names: string; filter: RowFilter<TaskView> } | null = null;

  /** `old` are the tasks that existed before the story. Their ids are not collected until a task changes. */
  constructor(old: readonly TaskView[]) {
    let ids: Set<string> | undefined;
    this.#created = new RowFilter((task) => {
      ids ??= new Set(old.map(({ id }) => id));
      return !ids.has(task.id);
    }, old);
  }

  /** The tasks that were created during the story. */
  created({ tasks }: Snapshot): TaskView[] {
    return this.#created.of(tasks);
  }

  toRemove({ tasks }: Snapshot): TaskView[] {
    return this.#toRemove.of(tasks);
  }

  on(machines: ReadonlySet<string>, { tasks }: Snapshot): TaskView[] {
    const names = [...machines].join(' ');
    if (this.#onMachines?.names !== names)
      this.#onMachines = { names, filter: new RowFilter(({ machine }) => machine !== null && machines.has(machine)) };
    return this.#onMachines.filter.of(tasks);
  }
}
