/** Finds the tasks that the managers count as running, although their containers do not run. */

import { keepList } from '../../../lib/keep-rows.ts';
import { isAlive } from '../../../protocol/really-running.ts';
import type { ContainerView, NodeView, TaskView } from '../../../protocol/snapshot.ts';
import { type EventRef, isAfter, refOf } from '../history/event-ref.ts';
import type { FilterCaches } from './selections.ts';
import type { Situation } from './situation.ts';

export interface DeadTask {
  task: TaskView;
  since: EventRef | null;
}

const NO_CONTAINERS: readonly ContainerView[] = [];

export function deadTasks(situation: Situation, selections: FilterCaches): DeadTask[] {
  const { snapshot, absent, history, tasks, machineNamed } = situation;
  const deadOn = ({ id, machine: name }: NodeView): TaskView[] => {
    const machine = machineNamed(name);
    return withoutContainer(tasks.runningOn(id), machine?.power ? machine.containers : NO_CONTAINERS);
  };
  // `select` is a cached filter. It tests the nodes again only if the tasks or any list of containers has changed.
  const lists = snapshot.machines.map(({ power, containers }) => (power ? containers : null));
  selections.containerLists = keepList(selections.containerLists, lists);
  const hasDead = (node: NodeView): boolean => node.state !== 'down' && deadOn(node).length > 0;
  const nodes = selections.withDeadTasks.select(snapshot.nodes, hasDead, [snapshot.tasks, selections.containerLists]);
  return nodes.flatMap((row) => {
    const { id, machine: name } = row;
    const halted = history.machine(name)?.halted;
    const outage = absent.find((node) => node.id === id)?.since ?? null;
    return deadOn(row).map((task) => {
      const { failure, exited, created } = history.task(task.id) ?? {};
      const end = failure ?? exited ?? (isAfter(halted, created) ? halted : outage);
      return { task, since: end ? refOf(end) : null };
    });
  });
}

/** Caches the result per node. Both lists keep their identity until something happens on that node. */
const deadTasksCache = new WeakMap<readonly TaskView[], { containers: readonly ContainerView[]; dead: TaskView[] }>();

function withoutContainer(tasks: readonly TaskView[], containers: readonly ContainerView[]): TaskView[] {
  if (tasks.length === 0) return [];
  const known = deadTasksCache.get(tasks);
  if (known?.containers === containers) return known.dead;
  const alive = new Set(containers.filter(isAlive).map(({ taskId }) => taskId));
  const dead = tasks.filter(({ id }) => !alive.has(id));
  deadTasksCache.set(tasks, { containers, dead });
  return dead;
}
