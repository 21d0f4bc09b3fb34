/** Describes how far a service is from its desired state. */
import { t } from '@lingui/core/macro';
import type { ServiceView } from '../../../../protocol/snapshot.ts';

export interface ServiceStatus {
  /** Tasks that really run; for a job, tasks that have completed. */
  count: number;
  /** A few words beside the count; empty if there is nothing to add. */
  note: string;
  /** A clearer note for where there is more space. */
  longNote?: string;
  /** The same as a sentence. */
  summary: string;
  /** Tasks have died or cannot be placed, or a watched service's update is paused. */
  isFailing: boolean;
}

/** `running` counts the containers that really run. */
export function serviceStatus(service: ServiceView, running: number): ServiceStatus {
  const { name, desired, completed, running: counted, unfit = 0, left = 0, failed = 0 } = service;
  const isPaused = service.live !== undefined && service.updateStatus?.state.endsWith('paused') === true;
  const isStuck = unfit > 0 || left > 0 || isPaused;
  if (completed !== undefined) {
    const summary = t`${name}: ${completed} of ${desired} completed`;
    return { count: completed, note: jobNote(service, running), summary, isFailing: isStuck };
  }
  if (service.live !== undefined && running !== counted) {
    const summary = t`${name}: ${running} of ${desired} running, Docker counts ${counted}`;
    return { count: running, note: t`Docker: ${counted}/${desired}`, summary, isFailing: running < desired || isStuck };
  }
  if (running !== counted) {
    const summary = t`${name}: ${running} of ${desired} running, the managers still count ${counted}`;
    return {
      count: running,
      note: t`${counted} reported`,
      longNote: t`managers see ${counted}`,
      summary,
      isFailing: running < counted,
    };
  }
  const summary = t`${name}: ${running} of ${desired} running`;
  return {
    count: running,
    note: progressNote(service),
    summary,
    isFailing: isStuck || (failed > 0 && running < desired),
  };
}

function jobNote(service: ServiceView, running: number): string {
  const { desired, completed } = service;
  if (desired === 0) return t`no tasks`;
  if (completed === desired) return t`completed`;
  return running > 0 ? t`${running} running` : progressNote({ ...service, running: completed ?? 0 });
}

function progressNote({ running, desired, unfit = 0, left = 0, updateStatus, mode }: ServiceView): string {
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
  const starting = desired - running;
  if (starting > 0) return t`${starting} starting`;
  return mode === 'global' ? t`global` : '';
}
