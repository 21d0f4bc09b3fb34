/** Groups the task rows by node. A node whose rows are unchanged keeps the same list. */
import type { TaskView } from '../../../../../protocol/snapshot.ts';
import { changedRows } from '../../../../state/row-changes.ts';

export interface GroupedTasks {
  all: readonly TaskView[];
  /** By host name, in no particular order. Tasks without a node are under null. */
  on: ReadonlyMap<string | null, readonly TaskView[]>;
}

const empty: GroupedTasks = { all: [], on: new Map() };

export function groupTasks(all: readonly TaskView[], before: GroupedTasks = empty): GroupedTasks {
  if (all === before.all) return before;
  const { gone, come } = changedRows(before.all, all);
  const dropped = new Set(gone);
  const rebuilt = new Map<string | null, TaskView[]>();
  const listOf = (machine: string | null): TaskView[] => {
    let list = rebuilt.get(machine);
    if (!list) {
      list = before.on.get(machine)?.filter((task) => !dropped.has(task)) ?? [];
      rebuilt.set(machine, list);
    }
    return list;
  };
  for (const { machine } of gone) listOf(machine);
  for (const task of come) listOf(task.machine).push(task);
  return { all, on: new Map([...before.on, ...rebuilt]) };
}
