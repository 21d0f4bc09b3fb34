/** Finds the slots (replicas) of a service that stay empty because its restart policy allows no new task. */

import type { ServiceView, TaskView } from '../../protocol/snapshot.ts';
import { hasSlot, nameOf } from '../../protocol/task-slot.ts';
import { SECOND } from '../facts/history/event-ref.ts';
import type { TaskRecord } from '../facts/history/task-record.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { byName, isWanted } from '../facts/situation/task-index.ts';

export interface UnrestartedSlot {
  record: TaskRecord;
  task: string;
  /** It exited with code 0 by itself, and the policy restarts only failures or nothing. */
  isFinished: boolean;
}

const isWantedRow = (row: TaskView | undefined): boolean => row !== undefined && isWanted(row);

export function unrestartedSlots(service: ServiceView, situation: Situation): UnrestartedSlot[] {
  if (service.mode === 'replicated-job' && !hasGivenUp(service, situation)) return [];
  const maxSlots = Math.max(service.left ?? 0, unwantedSlots(service, situation));
  const slotsWithFailures = situation.historyOf(service)?.failedSlots;
  if (maxSlots === 0 || !slotsWithFailures?.size) return [];
  // An older task can outlive many newer ones, as when a start-first update fails, and the history keeps only the
  // newest.
  const filled = new Set(
    situation.snapshot.tasks.filter((task) => task.serviceId === service.id && isWanted(task)).map(({ slot }) => slot),
  );
  const slots = [...slotsWithFailures].flatMap((slot) => {
    const record = slot.at(-1);
    const row = record && situation.tasks.get(record.id);
    if (!record || !row || record.stopped?.isRemoved) return [];
    const isFilled = hasSlot(row) ? filled.has(row.slot) : slot.some(({ id }) => isWantedRow(situation.tasks.get(id)));
    if (isFilled) return [];
    // `left` records the policy's refusal. Where that is unknown, a failure is enough.
    if (!record.left && !(situation.assessment.decisions === 'unknown' && record.failure)) return [];
    const isFinished =
      row.state === 'complete' && record.left?.condition !== 'any' && (record.failure?.kind ?? 'exited') === 'exited';
    return { record, task: nameOf(row), isFinished };
  });
  return slots.slice(0, maxSlots);
}

/** Returns true if a replicated job has used up its attempts. Until then, each missing task is created again. */
function hasGivenUp(job: ServiceView, situation: Situation): boolean {
  const idleFor = situation.now - (situation.historyOf(job)?.lastEvent.at ?? 0);
  return job.restarts !== undefined && unfinishedTasks(job, situation).length === 0 && idleFor >= SECOND;
}

/** The tasks of a job's latest run that run or are on their way. */
export function unfinishedTasks({ id, jobIteration }: ServiceView, { tasks }: Situation): TaskView[] {
  return [...tasks.completing(id), ...tasks.waiting(id)]
    .filter((task) => task.jobIteration === jobIteration)
    .sort(byName);
}

/** Counts the slots without a wanted task. `ServiceView.left` omits those lost with their node or drained. */
function unwantedSlots(service: ServiceView, situation: Situation): number {
  const { desired, running, believed } = situation.countsOf(service);
  if (service.mode !== 'replicated' || running === 'unknown') return 0;
  return desired - believed - situation.tasks.waiting(service.id).length;
}
