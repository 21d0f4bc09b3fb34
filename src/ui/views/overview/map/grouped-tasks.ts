/** Groups the task rows by node. A node whose rows are unchanged keeps the same list. */

import { changedRows } from '../../../../lib/row-changes.ts';
import type { TaskView } from '../../../../protocol/snapshot.ts';

export interface GroupedTasks {
  all: readonly TaskView[];
  /** By host name, in no particular order. Tasks without a node are under null. */
  on: ReadonlyMap<string | null, readonly TaskView[]>;
}

const empty: GroupedTasks = { all: [], on: new Map() };

export function groupTasks(all: readonly TaskView[], before: GroupedTasks = empty): GroupedTasks {
  if (all === before.all) return before;
  const { removed, added } = changedRows(before.all, all);
  const dropped = new Set(removed);
  const rebuilt = new Map<string | null, TaskView[]>();
  const listOf = (machine: string | null): TaskView[] => {
    let list = rebuilt.get(machine);
    if (!list) {
      list = before.on.get(machine)?.filter((task) => !dropped.has(task)) ?? [];
      rebuilt.set(machine, list);
    }
    return list;
  };
  for (const { machine } of removed) listOf(machine);
  for (const task of added) listOf(task.machine).push(task);
  return { all, on: new Map([...before.on, ...rebuilt]) };
}
