/**
 * Detects the story (the caption's steps) of a rolling update or a rollback, which replaces a service's tasks slot by
 * slot, and then completes, pauses or rolls back. A `row` is the service's present state, and a `record` its history.
 * `found` has the findings (detected problems).
 */

import type { Micros } from '../../../protocol/events.ts';
import { imageChange } from '../../../protocol/image-change.ts';
import type { ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import type { StoryOutcome, StoryStep } from '../../../protocol/story.ts';
import { type EventRef, earliest, isAfter, latest, SECOND } from '../../facts/history/event-ref.ts';
import {
  isUnderWay,
  type ServiceRecord,
  type ServiceUpdate,
  updateFailureEnd,
} from '../../facts/history/service-history.ts';
import { predecessorOf, type TaskRecord } from '../../facts/history/task-record.ts';
import { canTakeTask } from '../../facts/situation/meets-constraints.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob } from '../../facts/situation/slot-failures.ts';
import { isWanted } from '../../facts/situation/task-index.ts';
import type { FindingEntry, FindingSet } from '../../findings/rule.ts';
import {
  canStartStory,
  type DetectedStory,
  type Dormant,
  type Ended,
  type InProgress,
  STALLED_AFTER,
  type StoryDetector,
  schedulingPacing,
} from '../detected-story.ts';
import { hasTaskProblem, isStalled, recentServices, SEEN_WITHIN, UPDATES_WITHIN } from '../recent-changes.ts';
import {
  hasAwaitedItsNode,
  isKnownOutage,
  NOTHING_REPLACED,
  slotProgress,
  sortTasks,
  taskNameFields,
} from '../slot-progress.ts';

/** In a crowded cluster a new task waits for a while and then gets a node, so only a longer wait blocks an update. */
const BLOCKED_AFTER = 20 * SECOND;
/** A longer pause between two slots is the update delay. */
const DELAY_FROM = 2 * SECOND;
/** Each of an update's first slots gets time to be read. The later ones run on like any other wait. */
const PACED_SLOTS = 6;
/** The real time for reading each phase's caption, and the simulated time that the phase usually takes. */
const READ_MS = { started: 3000, firstSlot: 3000, laterSlot: 2000, monitoring: 3000, rollback: 5000 };
const USUAL_SECONDS = { started: 0.055, firstSlot: 0.9, laterSlot: 3.5, monitoring: 5, rollback: 5 };

export const updateStories: StoryDetector = (situation, found) =>
  recentServices(situation).flatMap((record) => {
    const row = situation.serviceWithId(record.id);
    return (row && !isJob(row) && updateStory(row, record, situation, found)) || [];
  });

function updateStory(
  row: ServiceView,
  record: ServiceRecord,
  situation: Situation,
  found: FindingSet,
): DetectedStory | null {
  const { update } = record;
  if (!update || !canStartStory(update, situation)) return null;
  const { state, isManualRollback } = update;
  // The history is ahead of the store until a change is committed. A new spec clears the status before its update
  // begins.
  const isUncommitted =
    (row.updateStatus?.state ?? 'updating') !== state && (row.updateStatus || knowsUpdater(situation));
  const result = state.startsWith('rollback') ? 'rolled-back' : 'completed';
  const last: StoryStep = state.endsWith('paused') ? 'paused' : result;
  const shown = situation.hasLeader && !isUncommitted ? statusOf(row, record, update, situation, found) : null;
  const status =
    !shown || ('phase' in shown && isStalled(record, situation)) ? dormantStatus(row, record, update) : shown;
  const outcome = 'ended' in status && !status.stuck ? status.outcome : null;
  const hasReplacedNothing = isManualRollback && outcome?.is === 'update' && outcome.done === (outcome.added ?? 0);
  const first = isManualRollback ? 'rollback-starts' : 'update-starts';
  const steps: StoryStep[] = hasReplacedNothing ? [first, last] : [first, 'slots', last];
  const findings = [found.get(row.id, 'update-running', 'update-paused')];
  return {
    trigger: update,
    action: update,
    actions: [{ kind: state.startsWith('rollback') ? 'rollback' : 'update', name: row.name }],
    isResumed: wasHeldUp(record, update, situation),
    steps,
    findings,
    ...status,
  };
}

/** Returns the status of an update that has no step to show. It lasts for as long as the store says it is running. */
function dormantStatus(
  { updateStatus }: ServiceView,
  { lastEvent }: ServiceRecord,
  { state, stateSet }: ServiceUpdate,
): Dormant {
  const isRunning = isUnderWay(updateStatus?.state);
  const isDone = updateStatus?.state === state && state.endsWith('completed');
  return { lastsUntil: isRunning ? lastEvent.at + STALLED_AFTER : stateSet.at, isDone };
}

/** Returns when the first task that was created after an event got its node. */
function firstAssignment({ tasks }: ServiceRecord, from: EventRef): Micros {
  const newTasks = tasks.filter(({ created }) => isAfter(created, from));
  return (earliest(newTasks.map(({ assigned }) => assigned)) ?? from).at;
}

/** Returns true if the story was blocked, because a new task waited long for a node, or for its node to return. */
function wasHeldUp({ tasks }: ServiceRecord, update: ServiceUpdate, situation: Situation): boolean {
  const wasBlocked = ({ unfit, running, stopped, ended }: TaskRecord): boolean =>
    unfit !== null && ((running ?? stopped ?? ended)?.at ?? situation.now) - unfit.at >= BLOCKED_AFTER;
  const wasOnFailedNode = (task: TaskRecord): boolean =>
    hasAwaitedItsNode(task, situation) &&
    situation.returned.some(
      ({ machine, repaired }) => machine.nodeId === task.nodeId && isAfter(repaired, task.created),
    );
  return tasks.some((task) => isAfter(task.created, update) && (wasBlocked(task) || wasOnFailedNode(task)));
}

/**
 * Returns the update's current step or its end, or null if it has nothing true to show. It counts the new tasks, and
 * then takes the first case that applies: paused, completed, blocked, rolling back, monitoring, just begun, or
 * replacing slots. The counts are:
 *   total           the slots to update
 *   startedCount    the slots whose newest task is from this update and is reported as running
 *   added           those of them that are new slots, and so have replaced nothing
 *   countUpToDate   the slots in which any task from this update runs, even if it is not the newest
 *   doneSlots       the larger of `startedCount` and `countUpToDate`, plus the slots from before a pause
 */
function statusOf(
  row: ServiceView,
  record: ServiceRecord,
  update: ServiceUpdate,
  situation: Situation,
  found: FindingSet,
): InProgress | Ended | null {
  const { name: service, image } = row;
  const total = row.mode === 'global' ? countTargetNodes(row, situation) : row.desired;
  const { state, stateSet, changes, isManualRollback } = update;
  const isRollback = state.startsWith('rollback');
  // An automatic rollback is part of the update that failed, so its tasks count from the restored spec.
  const from = latest([update, isRollback ? record.specChanged : null]) ?? update;
  const newTasks = [...record.slots.values()].flatMap((slot) =>
    slot.slice(-1).filter(({ created }) => isAfter(created, from)),
  );
  const { pending, starting, started, lastStart } = slotProgress(newTasks, NOTHING_REPLACED, situation, found);
  const startedCount = Math.min(started.length, total);
  const isAdded = (task: TaskView): boolean => situation.taskRecordOf(task)?.opensSlot === true;
  // Scaling down keeps the added tasks, which are up to date, in place of old ones.
  const hasShrunk = [...record.slots.values()].some(
    (slot) => slot.at(-1)?.stopped?.isRemoved && isAfter(slot.at(-1)?.stopped, update),
  );
  const hasGrown = row.mode === 'global' || !isAfter(update, record.scaled?.extended ?? null);
  const added = hasShrunk || !hasGrown ? 0 : Math.min(startedCount, started.filter(isAdded).length);
  const skipped = row.mode === 'global' ? skippedNodes(record, from, row, situation) : [];
  // A slot that another story has taken over meanwhile has its new task all the same.
  const isUp = ({ id, created }: TaskRecord): boolean => {
    const task = situation.tasks.get(id);
    return task !== undefined && isAfter(created, from) && isWanted(task) && situation.runs(task);
  };
  const countUpToDate = (): number => [...record.slots.values()].filter((slot) => slot.some(isUp)).length;
  const error = update.failure?.error ?? '';
  const end = updateFailureEnd(update);
  const endedAs = (
    result: Extract<StoryOutcome, { is: 'update' }>['result'],
    stuck?: { at: StoryStep; finding: FindingEntry },
    why = error,
  ): Ended => ({
    ended: stuck?.at === 'slots' ? (latest([update, stuck.finding.since]) ?? update) : stateSet,
    stuck,
    took: update.took,
    outcome: {
      is: 'update',
      service,
      image,
      keepsImage: imageChange(changes) === null,
      changes,
      result,
      done: result === 'completed' ? Math.max(startedCount, Math.min(total, countUpToDate())) : startedCount,
      ...(added > 0 && { added }),
      ...(skipped.length > 0 && { skipped }),
      ...(isRollback && !isManualRollback && knowsUpdater(situation) && { isAutomatic: true }),
      total,
      error: why,
      ...end,
    },
  });

  if (state.endsWith('paused')) {
    const paused = found.get(row.id, 'update-paused');
    return paused ? endedAs('paused', { at: 'paused', finding: paused }, paused.figures.error) : null;
  }
  // A completed update gets no recap if the service does not simply run the new spec now.
  if (state.endsWith('completed')) {
    if (hasTaskProblem(row.id, found) || update.isKept || isAfter(record.specChanged, stateSet)) return null;
    // With the failure action `continue`, Docker completes an update whose tasks do not run yet.
    if (update.failure !== null && (lastStart?.at ?? 0) > stateSet.at + SEEN_WITHIN) return null;
    if (startedCount < total && runsOtherImage(row, skipped, situation)) return null;
    return endedAs(isRollback ? 'rolled-back' : 'completed');
  }

  // The update is blocked if a new task gets no node, or no address.
  const isLongPending = newTasks.some(
    ({ id, unfit }) =>
      unfit && situation.now - unfit.at >= BLOCKED_AFTER && situation.tasks.get(id)?.state === 'pending',
  );
  const obstacle = isLongPending ? found.get(row.id, 'unschedulable') : undefined;
  if (obstacle) return endedAs('blocked', { at: 'slots', finding: obstacle }, obstacle.figures.error);
  const unallocated = found.get(row.id, 'unallocated');
  if (unallocated && newTasks.some(({ id }) => situation.tasks.get(id)?.state === 'new'))
    return endedAs('blocked', { at: 'slots', finding: unallocated });

  // The finding `update-running` says whether the update waits for a node (`awaits`), or has no updater (`isIdle`).
  const runningFinding = found.get(row.id, 'update-running');
  if (runningFinding?.figures.isIdle) return null;
  // A node that is rejoining answers soon, so the story keeps the caption meanwhile.
  const absence = found.absenceOf(situation.machineNamed(runningFinding?.figures.awaits?.node)?.nodeId);
  if (runningFinding?.figures.awaits && (!absence || (isKnownOutage(absence) && absence.code !== 'node-rejoining')))
    return null;
  // A change that was not committed has started nothing.
  if (!runningFinding && situation.now - stateSet.at > SEEN_WITHIN) return null;
  const wait = starting.some((task) => awaitsUnplaced(task, situation)) && { awaitsUnplaced: true as const };
  // The tasks of a lost node are replaced meanwhile, but not by the rollback.
  const isUntouched = (task: TaskView): boolean =>
    knowsUpdater(situation) &&
    !isAdded(task) &&
    !situation.taskRecordOf(task)?.slot.some(({ isOfUpdate, created }) => isOfUpdate && isAfter(created, update));
  if (isRollback)
    return {
      step: isManualRollback ? 'slots' : 'rolled-back',
      cause: stateSet.id,
      since: stateSet.at,
      phase: {
        is: 'rolling-back',
        service,
        error,
        ...end,
        done: Math.max(0, startedCount - added - started.filter(isUntouched).length),
        ...wait,
      },
      pacing: schedulingPacing(`rolling-back ${update.id}`, READ_MS.rollback, USUAL_SECONDS.rollback, true),
    };

  const underWay = sortTasks(pending, starting);
  const doneSlots = Math.min(total, Math.max(startedCount, countUpToDate()) + doneBefore(record, update, situation));
  // All slots are done, so the leader only monitors. A global service's `desired` also counts an old task until that
  // has been told to stop.
  if (doneSlots >= Math.max(total, row.desired) && !newTasks.some((task) => isReplacing(task, found)))
    return {
      step: 'slots',
      cause: record.lastEvent.id,
      since: lastStart?.at,
      phase: { is: 'monitoring', service },
      pacing: schedulingPacing(`monitoring ${update.id}`, READ_MS.monitoring, USUAL_SECONDS.monitoring, true),
    };
  const hasJustBegun =
    !update.failure &&
    starting.length + started.length === 0 &&
    !newTasks.some(({ ended }) => ended) &&
    situation.now - update.at < SECOND;
  if (hasJustBegun)
    return {
      step: 'update-starts',
      cause: update.id,
      phase: { is: 'update-started', service, image, changes },
      pacing: schedulingPacing(`update-started ${update.id}`, READ_MS.started, USUAL_SECONDS.started),
    };

  // Slots are being replaced. The updater turns to the next one as soon as a new task runs, so only between slots does
  // the caption name the newest task whose old one still runs (`overlapping`).
  const overlapping =
    underWay.length > 0
      ? []
      : started.filter((task) => {
          const taskRecord = situation.taskRecordOf(task);
          return taskRecord?.running === lastStart && isReplacing(taskRecord, found);
        });
  const isRestart = (task: TaskView): boolean =>
    situation
      .taskRecordOf(task)
      ?.slot.some(({ id, created, running }) => id !== task.id && running && isAfter(created, from)) ?? false;
  const tasks = sortTasks(underWay, overlapping).filter((task) => !isAdded(task) && !isRestart(task));
  const isBetweenSlots = tasks.length === 0 && newTasks.length === startedCount && lastStart !== null;
  const idleFor = situation.now - record.lastEvent.at;
  const isDelayed = row.hasUpdateDelay === true && isBetweenSlots && idleFor >= DELAY_FROM;
  const isIdle =
    !row.hasUpdateDelay &&
    isBetweenSlots &&
    idleFor >= UPDATES_WITHIN &&
    !update.failure &&
    knowsUpdater(situation) &&
    situation.tasks.waiting(row.id).length === 0;
  const unplaced =
    newTasks.some(({ unfit, running }) => unfit && !running) && found.get(row.id, 'unschedulable')?.figures.error;
  const isFirst = startedCount === 0;
  // The caption does not count a new task whose old one still runs, or that a quick reboot has ended unnoticed.
  const overcountedTasks = started.filter((task) => overlapping.includes(task) || !situation.runs(task));
  return {
    step: 'slots',
    cause: underWay[0]?.lastEvent ?? record.lastEvent.id,
    since: firstAssignment(record, from),
    phase: {
      is: 'updating',
      service,
      ...taskNameFields(tasks),
      done: Math.max(0, doneSlots - overcountedTasks.length),
      total,
      changes,
      isDelayed,
      ...(isIdle && { isIdle }),
      ...(unplaced && { unplaced }),
      ...wait,
      error,
      ...end,
    },
    pacing: schedulingPacing(
      `slot ${Math.min(startedCount, PACED_SLOTS)} ${update.id}`,
      isFirst ? READ_MS.firstSlot : READ_MS.laterSlot,
      isFirst ? USUAL_SECONDS.firstSlot : USUAL_SECONDS.laterSlot,
      true,
    ),
  };
}

/** Returns the paused nodes that a global service's update skipped, unless a rollback has restored their spec. */
function skippedNodes(
  { slots }: ServiceRecord,
  from: EventRef,
  { image, updateStatus }: ServiceView,
  { tasks, nodeWithId }: Situation,
): string[] {
  return [...slots.values()]
    .flatMap((slot) => {
      const last = slot.at(-1);
      const task = last && !isAfter(last.created, from) ? tasks.get(last.id) : undefined;
      const isRestored = updateStatus?.state.startsWith('rollback') && task?.image === image;
      const node = task && isWanted(task) && !isRestored ? nodeWithId(task.nodeId) : undefined;
      return node?.availability === 'pause' ? node.machine : [];
    })
    .sort();
}

/** With `start-first` and the failure action `continue`, an update can complete while an old task stays. */
const runsOtherImage = ({ id, image }: ServiceView, skipped: readonly string[], { snapshot }: Situation): boolean =>
  snapshot.tasks.some(
    (task) =>
      task.serviceId === id &&
      task.image !== image &&
      task.state === 'running' &&
      isWanted(task) &&
      !skipped.includes(task.machine ?? ''),
  );

/**
 * Returns true if the task waits for a predecessor that never got a node. No node reports the end of such a task, so
 * the wait lasts until the updater's timeout.
 */
function awaitsUnplaced(task: TaskView, situation: Situation): boolean {
  const record = situation.taskRecordOf(task);
  const old = situation.tasks.get(predecessorOf(record)?.id);
  return task.desiredState === 'ready' && old?.state === 'pending' && old.nodeId === null;
}

/** Counts the slots that the update had reached before it was paused. */
function doneBefore({ slots }: ServiceRecord, update: ServiceUpdate, { tasks, runs }: Situation): number {
  if (!update.resumes) return 0;
  return [...slots.values()].filter((slot) => {
    const last = slot.at(-1);
    const task = tasks.get(last?.id);
    return task && runs(task) && isAfter(last?.created, update.resumes) && !isAfter(last?.created, update);
  }).length;
}

/**
 * Counts the nodes that a global service's update covers. Its desired count would be too high, because it has both
 * tasks of a node while one starts before the other is stopped.
 */
function countTargetNodes({ id, constraints }: ServiceView, situation: Situation): number {
  const { snapshot, nodeWithId } = situation;
  // The update also fills the nodes whose task was not restarted.
  const isDue = (task: TaskView): boolean => {
    const node = situation.taskRecordOf(task)?.left ? nodeWithId(task.nodeId) : undefined;
    return isWanted(task) || (node !== undefined && canTakeTask(constraints, node, situation));
  };
  return new Set(snapshot.tasks.filter((task) => task.serviceId === id && isDue(task)).map(({ nodeId }) => nodeId))
    .size;
}

/** Returns true if the old task still runs beside this new one, as it does with `start-first`. */
function isReplacing(record: TaskRecord | undefined, found: FindingSet): boolean {
  // A task that was given up earlier may be reported as running again when its node returns.
  const wasGivenUp = ({ stopped }: TaskRecord): boolean => stopped !== null && isAfter(record?.running, stopped);
  return (record?.slot.slice(0, -1) ?? []).some(
    (old) => old.running && !old.ended && !wasGivenUp(old) && !found.absenceOf(old.nodeId),
  );
}

/** Otherwise only the update's status is known, and not who began it or which task it has made. */
const knowsUpdater = ({ assessment }: Situation): boolean => assessment.decisions !== 'unknown';
