/** Describes how far a service is from its desired state. */
import { plural, t } from '@lingui/core/macro';
import type { ServiceView, Snapshot } from '../../protocol/snapshot.ts';
import { confirmedTasks, type TaskCounts, taskCounts } from './running-count.ts';
import { taskTally } from './task-tally.ts';

export interface ServiceStatus {
  /** Tasks that really run; for a job, tasks that have completed. */
  count: number;
  /** A few words beside the count; empty if there is nothing to add. */
  note: string;
  /** A clearer note for where there is more space. */
  longNote?: string;
  /** The same as a sentence, without the service's name. */
  summary: string;
  /** Tasks have died, are unconfirmed or cannot be placed, or a watched service's update is paused. */
  isFailing: boolean;
}

/** Why a service's missing tasks are not simply starting. `stalled`: they wait for a leader, an address or an absent node. */
type TaskTrouble = 'crash-loop' | 'task-rejected' | 'stalled';

/** The managers' record of a service, where it differs from what runs. */
interface Recorded {
  /** The tasks that `docker service ls` counts, which include those on nodes that are Down. */
  listed: number;
  /** The tasks that run, and that the managers rely on. */
  confirmed: number;
}

export function statusIn(snapshot: Snapshot, row: ServiceView): ServiceStatus {
  const [service, counts] = withEmptySlots(snapshot, row, taskCounts(snapshot, row));
  const trouble = missingTasks(service, counts) > 0 ? troubleOf(snapshot, service) : undefined;
  return serviceStatus(service, counts, trouble, recordedIn(snapshot, service, counts));
}

/** The task rows do not tell a slot that was lost with its node, or a task that exited with code 0 because it was stopped as unhealthy. */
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

/** Returns undefined while the managers' count is right, and for a watched swarm. */
function recordedIn(snapshot: Snapshot, service: ServiceView, { running }: TaskCounts): Recorded | undefined {
  // A container that has not been reported yet can make up for a dead task in the count.
  const isShort = snapshot.findings?.some(
    (one) => one.code === 'tasks-missing' && one.subject.id === service.id && one.figures.running < running,
  );
  if (service.live !== undefined || (running === service.running && !isShort)) return undefined;
  const { listed } = taskTally(snapshot.tasks, service.id);
  return listed > 0 ? { listed, confirmed: confirmedTasks(snapshot, service) } : undefined;
}

function troubleOf({ findings = [], tasks }: Snapshot, { id }: ServiceView): TaskTrouble | undefined {
  const waitsOn = (node: string): boolean => Boolean(taskTally(tasks, id).withoutContainer.get(node));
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

/** Returns how many more tasks should run. Finished ones are not missed, and a global service no longer counts them as desired. */
export const missingTasks = ({ desired, mode }: ServiceView, { running, finished }: TaskCounts): number =>
  Math.max(0, desired - running - (mode === 'global' ? 0 : finished));

export function serviceStatus(
  service: ServiceView,
  counts: TaskCounts,
  trouble?: TaskTrouble,
  recorded?: Recorded,
): ServiceStatus {
  const { running, old, finished } = counts;
  const { desired, completed, running: counted, unfit = 0, left = 0, failed = 0 } = service;
  const isPaused = service.live !== undefined && service.updateStatus?.state.endsWith('paused') === true;
  const isStuck = unfit > 0 || left > finished || isPaused;
  const isShort = missingTasks(service, counts) > 0;
  if (completed !== undefined) {
    const summary =
      running > 0
        ? t`${completed} of ${desired} completed, ${running} running`
        : t`${completed} of ${desired} completed`;
    return { count: completed, note: jobNote(service, counts, trouble), summary, isFailing: isStuck };
  }
  if (old > 0) {
    const containers = plural(old, { one: '# old container', other: '# old containers' });
    const summary = t`${running} of ${desired} running, and ${containers}`;
    return { count: running, note: t`and ${old} old`, summary, isFailing: isShort || isStuck };
  }
  // A container can run before the managers hear of it.
  const { listed = counted, confirmed = counted } = recorded ?? {};
  const unconfirmed =
    counts.unconfirmed || (service.live === undefined && running >= counted ? running - confirmed : 0);
  if (unconfirmed > 0) {
    const summary = t`${running} of ${desired} running, ${unconfirmed} of them unconfirmed`;
    return { count: running, note: t`${unconfirmed} unconfirmed`, summary, isFailing: counts.unconfirmed > 0 };
  }
  if (running !== counted && (service.live !== undefined || listed !== counted)) {
    const summary = t`${running} of ${desired} running, Docker counts ${listed}`;
    return { count: running, note: t`Docker: ${listed}/${desired}`, summary, isFailing: isShort || isStuck };
  }
  if (running !== counted) {
    const lost = counted - running;
    const summary = t`${running} of ${desired} running, the managers still count ${counted}`;
    return {
      count: running,
      note: running < counted ? t`${lost} lost` : t`${counted} reported`,
      longNote: t`managers see ${counted}`,
      summary,
      isFailing: true,
    };
  }
  const summary =
    finished > 0 ? t`${running} of ${desired} running, ${finished} completed` : t`${running} of ${desired} running`;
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
  if (starting > 0 && trouble === 'stalled') return t`${starting} missing`;
  if (starting > 0 && trouble === 'task-rejected') return t`${starting} cannot start`;
  if (starting > 0) return trouble ? t`${starting} restarting` : t`${starting} starting`;
  if (finished > 0) return running > 0 ? t`${finished} completed` : t`completed`;
  return mode === 'global' ? t`global` : '';
}
