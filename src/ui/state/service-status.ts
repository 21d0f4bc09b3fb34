/**
 * Describes how far a service is from its desired state, as a figure and a note such as `4/6` and "2 pending". Unlike
 * Docker, it counts the tasks that really run. Findings are the problems that the diagnosis has detected.
 * It relies on these fields of a `ServiceView`:
 *   left       the slots that are not restarted
 *   unfit      the tasks without a suitable node
 *   completed  present only for a job
 */

import { t } from '@lingui/core/macro';
import { countsOf } from '../../diagnosis/assessment/assess.ts';
import type { ServiceAssessment } from '../../diagnosis/assessment/services.ts';
import { isStopping } from '../../diagnosis/assessment/task-state.ts';
import type { ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { nodeWithId } from './rows.ts';

type TaskCounts = Pick<ServiceAssessment, 'count' | 'running' | 'believed' | 'listed' | 'old' | 'inDoubt' | 'finished'>;

export interface ServiceStatus {
  /** Tasks that really run; for a job, tasks that have completed. */
  count: number;
  /** The count against the desired number, such as `4/6`. */
  figure: string;
  /** A few words on what keeps the service from its desired state; empty if there is nothing to add. */
  note: string;
  /** The count as a phrase, such as "4 of 6 running". */
  summary: string;
  /** Tasks have died, are unconfirmed or cannot be placed, or a watched service's update is paused. */
  isFailing: boolean;
}

/** Why missing tasks are not simply starting. If `stalled`, they wait for a leader, an address or an absent node. */
type TaskProblem = 'crash-loop' | 'task-rejected' | 'stalled';

export function serviceStatusIn(snapshot: Snapshot, row: ServiceView): ServiceStatus {
  const [service, counts] = withEmptySlots(snapshot, row, countsOf(snapshot, row));
  const missing = missingTasks(service, counts);
  const problem = missing > 0 ? taskProblemOf(snapshot, service) : undefined;
  const status = serviceStatus(service, counts, problem);
  const isOnlyPaused =
    missing > 0 && service.updateStatus?.state !== 'updating' && countsOf(snapshot, row).paused >= missing;
  return isOnlyPaused ? { ...status, note: t`${missing} paused` } : status;
}

/**
 * Corrects the counts from the findings. The task rows do not reveal a slot that was lost with its node, or a task that
 * exited with code 0 because it was stopped as unhealthy.
 */
function withEmptySlots(
  { findings = [] }: Snapshot,
  service: ServiceView,
  counts: TaskCounts,
): [ServiceView, TaskCounts] {
  const slots = (code: 'not-restarted' | 'service-finished'): number => {
    const finding = findings.find((one) => one.code === code && one.subject.id === service.id);
    return finding?.code === code ? finding.figures.count : 0;
  };
  const empty = slots('not-restarted');
  if (empty === 0 || service.completed !== undefined) return [service, counts];
  const finished = Math.min(counts.finished, slots('service-finished'));
  return [
    { ...service, left: empty + finished },
    { ...counts, finished },
  ];
}

/** Explains why `docker service ls` shows another count than the views. It is empty while they agree. */
export function replicasMismatchText(snapshot: Snapshot, service: ServiceView): string {
  const { id, name, completed } = service;
  const figure = dockerReplicas(snapshot, service);
  const shown = serviceStatusIn(snapshot, service).figure;
  if (completed !== undefined || figure === shown) return '';
  const listed = snapshot.tasks.filter(({ serviceId, state }) => serviceId === id && state === 'running');
  if (listed.some(({ nodeId }) => nodeWithId(snapshot, nodeId)?.state === 'down'))
    return t`Docker says ${figure} for ${name}, because it still counts tasks on nodes that are Down.`;
  return listed.some(isStopping)
    ? t`Docker says ${figure} for ${name}, because it still counts tasks that are to be stopped.`
    : t`Docker says ${figure} for ${name}, because it knows only what the nodes last reported.`;
}

/** The REPLICAS column of `docker service ls`. */
export const dockerReplicas = (snapshot: Snapshot, service: ServiceView): string =>
  `${countsOf(snapshot, service).listed}/${service.desired}`;

function taskProblemOf(snapshot: Snapshot, service: ServiceView): TaskProblem | undefined {
  const [{ findings = [] }, { id }] = [snapshot, service];
  const waitsOn = (node: string): boolean => countsOf(snapshot, service).withoutContainer.has(node);
  const has = (wanted: string): boolean => findings.some(({ code, subject }) => code === wanted && subject.id === id);
  const isStalled = findings.some(
    ({ code, subject }) =>
      code === 'quorum-lost' ||
      code === 'no-leader' ||
      code === 'raft-held' ||
      ((code === 'node-silent' || code === 'node-left') && waitsOn(subject.id)),
  );
  return isStalled || has('unallocated') ? 'stalled' : (['crash-loop', 'task-rejected'] as const).find(has);
}

/** Returns how many more tasks should run. Finished ones count as present, or for a global service as not desired. */
export const missingTasks = ({ desired, mode }: ServiceView, { count, finished }: TaskCounts): number =>
  Math.max(0, desired - count - (mode === 'global' ? 0 : finished));

export function serviceStatus(service: ServiceView, counts: TaskCounts, problem?: TaskProblem): ServiceStatus {
  const { count: running, believed, listed, old, inDoubt, finished } = counts;
  const { desired, completed, unfit = 0, left = 0, failed = 0 } = service;
  const isPaused = counts.running === 'unknown' && service.updateStatus?.state.endsWith('paused') === true;
  const isStuck = unfit > 0 || left > finished || isPaused;
  const count = completed ?? running;
  const figure = `${count}/${desired}`;
  if (completed !== undefined) {
    const summary =
      running > 0
        ? t`${completed} of ${desired} completed, ${running} running`
        : t`${completed} of ${desired} completed`;
    return { count, figure, note: jobNote(service, counts, problem), summary, isFailing: isStuck };
  }
  const missing = missingTasks(service, counts);
  // A lost task is noted as missing, not as starting, because the managers may not have replaced it yet.
  const hasLost = running < (counts.running === 'unknown' ? listed : believed) || old > 0;
  const note = inDoubt > 0 ? t`out of contact` : progressNote(service, counts, missing, hasLost ? 'stalled' : problem);
  const isFailing = isStuck || inDoubt > 0 || (missing > 0 && (hasLost || failed > 0));
  const summary =
    finished > 0 ? t`${running} of ${desired} running, ${finished} completed` : t`${running} of ${desired} running`;
  return { count, figure, note, summary, isFailing };
}

function jobNote(service: ServiceView, counts: TaskCounts, problem: TaskProblem | undefined): string {
  const { count: running } = counts;
  const { desired, completed, starting = 0 } = service;
  if (desired === 0) return t`no tasks`;
  if (completed === desired) return t`completed`;
  return running > 0 ? t`${running} running` : progressNote(service, counts, starting, problem);
}

/** This note only repeats the figure, so a compact row leaves it out. */
export const missingNote = (starting: number): string => t`${starting} missing`;

/** Returns the most important note: an update, then stuck tasks, starting tasks, and finished ones. */
function progressNote(
  service: ServiceView,
  counts: TaskCounts,
  starting: number,
  problem: TaskProblem | undefined,
): string {
  const { unfit = 0, updateStatus, mode } = service;
  const { count: running, finished } = counts;
  const left = (service.left ?? 0) - finished;
  switch (updateStatus?.state) {
    case 'updating':
      return t`updating`;
    case 'paused':
      return t`update paused`;
    case 'rollback_started':
      return t`rolling back`;
    case 'rollback_paused':
      return t`rollback paused`;
  }
  if (unfit > 0) return t`${unfit} pending`;
  if (left > 0) return t`${left} not restarted`;
  if (starting > 0 && problem === 'stalled') return missingNote(starting);
  if (starting > 0 && problem === 'task-rejected') return t`${starting} cannot start`;
  if (starting > 0) return problem ? t`${starting} restarting` : t`${starting} starting`;
  if (finished > 0) return running > 0 ? t`${finished} completed` : t`completed`;
  return mode === 'global' ? t`global` : '';
}
