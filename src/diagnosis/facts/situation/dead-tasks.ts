/** Dates the tasks that the managers count as running, although their containers have ended. */

import type { TaskView } from '../../../protocol/snapshot.ts';
import { type EventRef, isAfter, refOf } from '../history/event-ref.ts';
import type { AbsentNode } from './absent-nodes.ts';
import type { Observations } from './observations.ts';

export interface DeadTask {
  task: TaskView;
  since: EventRef | null;
}

export function deadTasks(situation: Observations, absent: readonly AbsentNode[]): DeadTask[] {
  const { assessment, history } = situation;
  return assessment.deadTasks.map((task) => {
    const halted = history.machine(task.machine)?.halted;
    const outage = absent.find(({ id }) => id === task.nodeId)?.since;
    const { failure, exited, created } = history.task(task.id) ?? {};
    const end = failure ?? exited ?? (isAfter(halted, created) ? halted : outage);
    return { task, since: end ? refOf(end) : null };
  });
}
