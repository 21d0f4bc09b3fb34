/** The live invariants about tasks: SwarmKit's promises. */
import { plural, t } from '@lingui/core/macro';
import { TASK_STATES, type TaskView } from '../../protocol/snapshot.ts';
import { broken, type Check, holds, RowGroups } from './live-check.ts';

const rankOf = new Map(TASK_STATES.map((state, rank) => [state, rank]));

/** swarmkit: design/task_model.md. Checked under one leader only, because a new one may have to catch up first. */
export function taskStatesGoForward(): Check {
  return {
    id: 'states-forward',
    words: t`The state of a task only moves forward`,
    look({ snapshot: { tasks }, tasks: { removed, added }, isLed }) {
      if (tasks.length === 0) return null;
      const old = new Map(isLed ? removed.map((row) => [row.id, row]) : []);
      for (const task of added) {
        const known = old.get(task.id);
        if (known && rankOf.get(task.state)! < rankOf.get(known.state)!)
          return broken(t`${task.serviceName}.${task.slot} went from ${known.state} back to ${task.state}`);
      }
      return holds(plural(tasks.length, { one: '# task', other: '# tasks' }));
    },
  };
}

/** Between a failure and the end of the restart delay, a slot holds a task that does not take it. */
const isInSlot = ({ desiredState }: TaskView): boolean => desiredState === 'running' || desiredState === 'ready';

const takesSlot = ({ desiredState, state }: TaskView): boolean =>
  desiredState === 'running' && rankOf.get(state)! <= rankOf.get('running')!;

/**
 * swarmkit: manager/orchestrator/replicated. An update that starts the new task first has two for a while. They can
 * outlast the update's status, so a slot stays excused for as long as it has both, or their replacements.
 */
export function oneTaskPerSlot(): Check {
  const byService = new Map<string | null, RowGroups<number, TaskView>>();
  /** Null before the first look, which cannot know how a slot got its two tasks. */
  let excused: Set<string> | null = null;
  return {
    id: 'one-task-per-slot',
    words: t`Each slot has at most one task with desired state Running`,
    look({ snapshot: { services }, tasks: { removed, added }, isLed }) {
      // The tasks of a global service have no slot number.
      const isCounted = (task: TaskView): boolean => task.slot > 0 && isInSlot(task);
      for (const task of removed.filter(isCounted)) {
        const slots = byService.get(task.serviceId);
        slots?.delete(task.slot, task);
        if (slots?.size === 0) byService.delete(task.serviceId);
      }
      for (const task of added.filter(isCounted)) {
        if (!byService.has(task.serviceId)) byService.set(task.serviceId, new RowGroups());
        byService.get(task.serviceId)?.add(task.slot, task);
      }
      const replicated = services.filter(({ mode }) => mode === 'replicated');
      const shared = new Set(
        replicated.flatMap(({ id }) => [...(byService.get(id)?.shared ?? [])].map((slot) => `${id}.${slot}`)),
      );
      excused ??= shared;
      if (replicated.length === 0) return null;
      if (!isLed) return holds(t`no leader`);
      let count = 0;
      let twice = 0;
      const overlapping = new Set<string>();
      for (const service of replicated) {
        const taken = byService.get(service.id);
        if (!taken) continue;
        count += taken.size;
        const isUpdating = /updating|rollback_started|paused/.test(service.updateStatus?.state ?? '');
        for (const slot of taken.shared) {
          const [task, ...others] = [...taken.get(slot)].filter(takesSlot);
          const key = `${service.id}.${slot}`;
          if (isUpdating || excused.has(key)) overlapping.add(key);
          else if (task && others.length > 0)
            return broken(t`${service.name}.${task.slot} has two tasks with desired state Running`);
          twice += others.length;
        }
      }
      excused = overlapping;
      const slots = plural(count, { one: '# slot', other: '# slots' });
      return holds(twice > 0 ? t`${slots}; a start-first update runs two tasks in ${twice}` : slots);
    },
  };
}
