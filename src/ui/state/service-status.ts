/** Describes how far a service is from its desired state. */
import { t } from '@lingui/core/macro';
import type { ServiceView } from '../../protocol/snapshot.ts';
import type { TaskCounts } from './running-count.ts';

export interface ServiceStatus {
  /** Tasks that really run; for a job, tasks that have completed. */
  count: number;
  /** A few words beside the count; empty if there is nothing to add. */
  note: string;
  /** A clearer note for where there is more space. */
  longNote?: string;
  /** The same as a sentence. */
  summary: string;
  /** Tasks have died, are unconfirmed or cannot be placed, or a watched service's update is paused. */
  isFailing: boolean;
}

/** The findings by which a service's missing tasks are not simply starting. */
export const TASK_TROUBLES = ['crash-loop', 'task-rejected'] as const;
type TaskTrouble = (typeof TASK_TROUBLES)[number];

/** Returns how many more tasks should run. Finished ones are not missed, and a global service no longer counts them as desired. */
export const missingTasks = ({ desired, mode }: ServiceView, { running, finished }: TaskCounts): number =>
  Math.max(0, desired - running - (mode === 'global' ? 0 : finished));

export function serviceStatus(service: ServiceView, counts: TaskCounts, trouble?: TaskTrouble): ServiceStatus {
  const { running, finished } = counts;
  const { name, desired, completed, running: counted, unfit = 0, left = 0, failed = 0 } = service;
  const isPaused = service.live !== undefined && service.updateStatus?.state.endsWith('paused') === true;
  const isStuck = unfit > 0 || left > finished || isPaused;
  const isShort = missingTasks(service, counts) > 0;
  if (completed !== undefined) {
    const summary = t`${name}: ${completed} of ${desired} completed`;
    return { count: completed, note: jobNote(service, counts, trouble), summary, isFailing: isStuck };
  }
  // A container can run on a node that the managers have given up on.
  const unconfirmed = counts.unconfirmed || (service.live === undefined ? running - counted : 0);
  if (unconfirmed > 0) {
    const summary = t`${name}: ${running} of ${desired} running, ${unconfirmed} of them unconfirmed`;
    return { count: running, note: t`${unconfirmed} unconfirmed`, summary, isFailing: counts.unconfirmed > 0 };
  }
  if (service.live !== undefined && running !== counted) {
    const summary = t`${name}: ${running} of ${desired} running, Docker counts ${counted}`;
    return { count: running, note: t`Docker: ${counted}/${desired}`, summary, isFailing: isShort || isStuck };
  }
  if (running !== counted) {
    const summary = t`${name}: ${running} of ${desired} running, the managers still count ${counted}`;
    return {
      count: running,
      note: t`${counted} reported`,
      longNote: t`managers see ${counted}`,
      summary,
      isFailing: true,
    };
  }
  const summary =
    finished > 0
      ? t`${name}: ${running} of ${desired} running, ${finished} completed`
      : t`${name}: ${running} of ${desired} running`;
  return {
    count: running,
    note: progressNote(service, counts, missingTasks(service, counts), trouble),
    summary,
    isFailing: isStuck || (failed > 0 && isShort),
  };
}

function jobNote(service: ServiceView, counts: TaskCounts, trouble: TaskTrouble | undefined): string {
  const { running } = counts;
  const { desired, completed, starting = 0 } = service;
  if (desired === 0) return t`no tasks`;
  if (completed === desired) return t`completed`;
  return running > 0 ? t`${running} running` : progressNote(service, counts, starting, trouble);
}

function progressNote(
  service: ServiceView,
  counts: TaskCounts,
  starting: number,
  trouble: TaskTrouble | undefined,
): string {
  const { unfit = 0, updateStatus, mode } = service;
  const { running, finished } = counts;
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
  if (starting > 0 && trouble === 'task-rejected') return t`${starting} cannot start`;
  if (starting > 0) return trouble ? t`${starting} restarting` : t`${starting} starting`;
  if (finished > 0) return running > 0 ? t`${finished} completed` : t`completed`;
  return mode === 'global' ? t`global` : '';
}
