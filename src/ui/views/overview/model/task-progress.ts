/** Follows one task through the leader's orchestrator, allocator, scheduler and dispatcher. */
import { t } from '@lingui/core/macro';
import type { Micros, TraceEvent } from '../../../../protocol/events.ts';
import type { Snapshot, TaskView } from '../../../../protocol/snapshot.ts';
import { firstEventAt, nextEvent } from '../../../state/event-log.ts';
import { serviceWithId } from '../../../state/rows.ts';
import { taskLabel } from '../../shared/marks/message-styles.ts';
import { isWantedDown } from '../../shared/task-states.ts';

export interface TaskProgress {
  task: string;
  label: string;
  hueIndex: number | undefined;
  /** The result of each component that is done with the task, in full and in short. The next one has it now. */
  results: string[][];
  /** Why the current component cannot proceed; empty if it can. */
  obstacle: string;
}

export const LEADER_COMPONENT_COUNT = 4;
/** After this time, the newest task gives way to one that is stuck. */
const NEW_TASK_DURATION: Micros = 8_000_000;

/** Returns how many of the leader's components are done with a task. */
function completedComponents({ state }: TaskView): number {
  if (state === 'new') return 1; // It awaits the allocator.
  if (state === 'pending' || state === 'allocated') return 2; // It awaits the scheduler.
  if (state === 'assigned') return 3; // It awaits the node's answer to the dispatcher.
  return LEADER_COMPONENT_COUNT;
}

/**
 * Picks the newest task that is recent or still on its way, or else the newest. Null if this leader has handled none.
 */
export function taskProgressOf(snapshot: Snapshot, events: readonly TraceEvent[]): TaskProgress | null {
  const ledSince =
    events.findLast(({ kind, id }) => kind === 'manager.leader.started' && id <= snapshot.eventCount)?.at ?? 0;
  const isCurrentLeadersWork = (one: TaskView): boolean =>
    completedComponents(one) < LEADER_COMPONENT_COUNT
      ? !isWantedDown(one)
      : one.machine !== null && one.createdAt >= ledSince;
  const tasks = snapshot.tasks
    .filter((one) => one.serviceId !== null && isCurrentLeadersWork(one) && !('preview' in one))
    .sort((a, b) => b.createdAt - a.createdAt || a.slot - b.slot);
  const task =
    tasks.find(
      (one) => snapshot.now - one.createdAt < NEW_TASK_DURATION || completedComponents(one) < LEADER_COMPONENT_COUNT,
    ) ?? tasks[0];
  if (!task) return null;
  const idBeforeCreation = (events[firstEventAt(events, task.createdAt)]?.id ?? snapshot.eventCount) - 1;
  const allocation = nextEvent(
    events,
    idBeforeCreation,
    ({ kind, objects }) => kind === 'task.allocated' && objects.includes(`task:${task.id}`),
  );
  const addresses = allocation?.kind === 'task.allocated' ? allocation.data.addresses : null;
  const label = taskLabel(task, snapshot);
  const node = task.machine ?? '';
  const results = [
    [t`created ${label}`, label],
    addresses ? (addresses[0]?.split('/', 1) ?? [t`needs no address`, t`no IP`]) : [t`allocated`],
    [t`chose ${node}`, node],
    [t`sent to ${node}`, t`sent`],
  ].slice(0, completedComponents(task));
  return {
    task: task.id,
    label,
    hueIndex: serviceWithId(snapshot, task.serviceId)?.hueIndex,
    results,
    obstacle: task.state === 'pending' && task.err ? t`No suitable node` : '',
  };
}
