/** Tracks how the tasks of a lost, drained or restarted node are replaced, for the stories of those three changes. */
import type { Micros } from '../../protocol/events.ts';
import type { TaskView } from '../../protocol/snapshot.ts';
import type { StoryStep } from '../../protocol/story.ts';
import { type EventRef, isAfter } from '../facts/history/event-ref.ts';
import type { TaskRecord } from '../facts/history/task-record.ts';
import type { Situation } from '../facts/situation/situation.ts';
import { isJob } from '../facts/situation/slot-failures.ts';
import type { FindingSet } from '../findings/rule.ts';
import { type InProgress, schedulingPacing } from './detected-story.ts';
import { healthCheckStep } from './health-wait.ts';
import {
  filledAt,
  isDelayed,
  placementFields,
  reachedAt,
  type SlotProgress,
  slotProgress,
  sortTasks,
} from './slot-progress.ts';

export interface Replacement extends SlotProgress {
  /** The tasks of replicated services that the nodes had. */
  replaced: TaskRecord[];
  /** The tasks of global services that they had, which no other node takes over. */
  globalTasks: number;
  /** The unfinished tasks of jobs that they had, which none takes over either. */
  jobTasks: number;
  /** One of their slots has had so many tasks since that it is missing here. */
  isIncomplete: boolean;
}

/** The real time for reading the caption, and the simulated time that the step usually takes. */
const RESCHEDULING = { readMs: 3200, seconds: 5.4 };

/**
 * Reports how far the replacement has come for the tasks that the nodes had at `since`, or were given before `until`
 * (null: at any time).
 */
export function replacementOf(
  nodeIds: readonly string[],
  since: EventRef,
  until: EventRef | null,
  situation: Situation,
  found: FindingSet,
): Replacement {
  // The end of a task may be seen before the change of its node.
  const from = since.at - situation.reportLag;
  const affected = nodeIds
    .flatMap((id) => situation.history.services.tasksOn(id))
    .filter(({ serviceId, created, stopped, ended, failure }) => {
      const service = situation.serviceWithId(serviceId);
      // A task whose failure the leader never heard of is replaced because of its node.
      const isReported = failure && ended && ended.at <= (stopped ?? ended).at;
      // Left out: tasks of removed services, reported failures, scaled-away slots, and tasks that were over before.
      if (!service || isReported || stopped?.isRemoved || (stopped ?? ended ?? since).at < from) return false;
      return !(until && created && created.id > until.id) && !(isJob(service) && ended);
    })
    .filter((record) => !isBeingUpdated(record, since));
  const isReplicated = ({ serviceId }: TaskRecord): boolean =>
    situation.serviceWithId(serviceId)?.mode === 'replicated';
  const hasSlot = ({ slot }: TaskRecord): boolean => !slot.at(-1)?.stopped?.isRemoved;
  const withSlot = affected.filter(isReplicated).filter(hasSlot);
  const onePerSlot = new Map(withSlot.map((record) => [record.slot, record]));
  const replaced = [...onePerSlot.values()].sort(
    (a, b) => a.serviceId.localeCompare(b.serviceId) || a.slotNumber - b.slotNumber,
  );
  const count = (mode: string): number =>
    affected.filter(({ serviceId }) => situation.serviceWithId(serviceId)?.mode === mode).length;
  return {
    ...slotProgress(replaced, new Set(affected), situation, found),
    replaced,
    globalTasks: count('global'),
    jobTasks: count('replicated-job') + count('global-job'),
    isIncomplete: nodeIds.some((id) => isAfter(situation.history.services.forgottenStops.get(id), since)),
  };
}

/** Returns true if an update had placed the slot's next task already, so that the loss replaces nothing. */
function isBeingUpdated(record: TaskRecord, since: EventRef): boolean {
  const next = record.slot[record.slot.indexOf(record) + 1];
  return Boolean(next?.isOfUpdate && next.nodeId && !next.failure && !next.unfit && isAfter(since, next.created));
}

/** Returns true if these tasks all had to wait for a node and another slot is blocked, so the story stays stuck. */
export const staysStuck = (tasks: readonly TaskView[], { obstacle }: Replacement, situation: Situation): boolean =>
  obstacle !== undefined && tasks.every((task) => situation.taskRecordOf(task)?.unfit);

/** Returns when the tasks that were given up at `since` had all been replaced once. */
export const replacedAt = ({ replaced }: Replacement, since: EventRef): Micros =>
  filledAt(replaced, new Set(replaced), since);

/** Returns the step in which the replacement tasks start, or null if none is starting. */
export function reschedulingStep(
  tasks: Replacement,
  step: StoryStep,
  key: number,
  situation: Situation,
): InProgress | null {
  const { starting, obstacle } = tasks;
  const [first] = sortTasks(starting);
  if (!first || staysStuck(starting, tasks, situation)) return null;
  // A health check can take minutes, during which a task that is stuck matters more.
  const checking = healthCheckStep(starting, step, key, situation);
  if (checking) return obstacle ? null : checking;
  const awaitsDelay = starting.some(situation.awaitsRestartDelay);
  const wait = { isDelayed: awaitsDelay, ...(isDelayed(starting) && !awaitsDelay && { awaitsStop: true as const }) };
  // A host that has joined again has a new node id, and can get the replacement of its own old task.
  const rejoined = starting.find(({ machine, nodeId }) =>
    tasks.replaced.some((old) => old.node === machine && old.nodeId !== nodeId),
  )?.machine;
  return {
    step,
    cause: first.lastEvent,
    since: reachedAt('assigned', starting, situation),
    phase: { is: 'rescheduling', ...placementFields(tasks), ...wait, ...(rejoined && { rejoined }) },
    pacing: schedulingPacing(`rescheduling ${key}`, RESCHEDULING.readMs, RESCHEDULING.seconds, true),
  };
}
