/** Finds the tasks that the managers count as running, although their containers do not run. */
import { isAlive } from '../../../protocol/really-running.ts';
import type { ContainerView, MachineView, NodeView, Snapshot, TaskView } from '../../../protocol/snapshot.ts';
import { type EventRef, isAfter, refOf } from '../history/event-ref.ts';
import type { History } from '../history/history.ts';
import type { AbsentNode } from './absent-nodes.ts';
import type { Selections } from './selections.ts';
import type { TaskIndex } from './task-index.ts';

export interface DeadTask {
  task: TaskView;
  since: EventRef | null;
}

interface Input {
  snapshot: Snapshot;
  absent: readonly AbsentNode[];
  history: History;
  tasks: TaskIndex;
  machineNamed(name: string): MachineView | undefined;
}

const NO_CONTAINERS: readonly ContainerView[] = [];

export function deadTasks(
  { snapshot, absent, history, tasks, machineNamed }: Input,
  selections: Selections,
): DeadTask[] {
  const deadOn = ({ id, machine: name }: NodeView): TaskView[] => {
    const machine = machineNamed(name);
    return withoutContainer(tasks.runningOn(id), machine?.power ? machine.containers : NO_CONTAINERS);
  };
  const nodes = selections.withDeadTasks(snapshot, (node) => node.state !== 'down' && deadOn(node).length > 0);
  return nodes.flatMap((row) => {
    const { id, machine: name } = row;
    const halted = history.nodes.machines.get(name)?.halted;
    const outage = absent.find((node) => node.id === id)?.since ?? null;
    return deadOn(row).map((task) => {
      const { failure, exited, created } = history.services.tasks.get(task.id) ?? {};
      const end = failure ?? exited ?? (isAfter(halted, created) ? halted : outage);
      return { task, since: end ? refOf(end) : null };
    });
  });
}

/** Both lists stay the same objects while nothing happens on their node, so a large cluster compares only what has changed. */
const compared = new WeakMap<readonly TaskView[], { containers: readonly ContainerView[]; dead: TaskView[] }>();

function withoutContainer(tasks: readonly TaskView[], containers: readonly ContainerView[]): TaskView[] {
  if (tasks.length === 0) return [];
  const known = compared.get(tasks);
  if (known?.containers === containers) return known.dead;
  const alive = new Set(containers.filter(isAlive).map(({ taskId }) => taskId));
  const dead = tasks.filter(({ id }) => !alive.has(id));
  compared.set(tasks, { containers, dead });
  return dead;
}
