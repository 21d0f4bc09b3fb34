/**
 * Detects the story (the caption's steps) of creating or scaling services: the desired state is stored, then tasks are
 * created, scheduled and started, or stopped. A `row` is a service's present state, and a `record` its history. A slot
 * is one replica, with the tasks that have filled it. `found` has the findings (detected problems).
 */

import type { ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import type { ServiceChange, StoryAction, StoryStep } from '../../../protocol/story.ts';
import { nameOf } from '../../../protocol/task-slot.ts';
import { SAME_COMMAND_WITHIN } from '../../facts/history/change-history.ts';
import { type EventRef, isAfter, latest, SECOND } from '../../facts/history/event-ref.ts';
import type { ReplicaChange, ServiceRecord } from '../../facts/history/service-history.ts';
import type { TaskRecord } from '../../facts/history/task-record.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob, SETTLES_WITHIN } from '../../facts/situation/slot-failures.ts';
import { isWanted } from '../../facts/situation/task-index.ts';
import type { FindingEntry, FindingSet } from '../../findings/rule.ts';
import {
  canStartStory,
  type DetectedStory,
  type Dormant,
  type Ended,
  groupIntoBursts,
  type InProgress,
  type StoryDetector,
  schedulingPacing,
} from '../detected-story.ts';
import { healthCheckStep } from '../health-wait.ts';
import { hasTaskProblem, isStalled, recentServices } from '../recent-changes.ts';
import {
  filledAt,
  NOTHING_REPLACED,
  placementFields,
  problemOf,
  reachedAt,
  type SlotProgress,
  slotProgress,
  sortTasks,
  taskNameFields,
} from '../slot-progress.ts';

/** How long the orchestrator is given to react to a change that may leave it nothing to do. */
const RECONCILED_WITHIN = SECOND;
/** A change that has not reached the store by then was not committed. */
const STORED_WITHIN = 10 * SECOND;

/** A task is usually New for a few milliseconds. */
const ALLOCATED_WITHIN = SECOND / 2;

/** The real time for reading each phase's caption, and the simulated time that the phase usually takes. */
const READ_MS = { stored: 2400, created: 2400, scheduled: 2800, verifying: 2200, stopping: 3000 };
const USUAL_SECONDS = { stored: 0.002, created: 0.05, scheduled: 0.45, verifying: 3, stopping: 3 };

interface Scaling {
  record: ServiceRecord;
  /** The replica counts. `from` is null for a new service, and `to` for a global one. */
  change: ReplicaChange;
  /** Undefined until its creation is committed. */
  row: ServiceView | undefined;
}

export const scaleStories: StoryDetector = (situation, found) => {
  const scalings = recentServices(situation).flatMap((record): Scaling | [] => {
    const { scaled: change, specChanged, update } = record;
    const row = situation.serviceWithId(record.id);
    // An update that came with it or after it has its own story.
    const hasUpdate = !isAfter(change, latest([specChanged, update]));
    if (!change || hasUpdate || !canStartStory(change, situation) || (row && isJob(row))) return [];
    return { record, change, row };
  });
  // A stack deploys its services one after the other, so changes that are close in time share a story.
  const created = groupIntoBursts(
    scalings.filter(({ change }) => change.from === null),
    ({ change }) => change,
    SECOND,
  );
  const scaled = groupIntoBursts(
    scalings.filter(({ change }) => change.from !== null),
    ({ change }) => change,
    SAME_COMMAND_WITHIN,
  );
  return [...created, ...scaled].map((group) => scaleStory(group, situation, found));
};

const isShrinking = ({ from, to }: ServiceChange): boolean => from !== null && to !== null && to < from;

/** The services that share a story, and how far their slots have come. */
interface Rollout extends SlotProgress {
  group: readonly Scaling[];
  services: ServiceChange[];
  trigger: EventRef;
  action: EventRef;
  shrinks: boolean;
  added: TaskRecord[];
  removed: TaskRecord[];
  /** The orchestrator has yet to add or remove slots, or the store to show that. */
  isAwaited: boolean;
  /** A new task or its node has failed. What follows is the story of that failure. */
  isHandedOver: boolean;
  /** A new slot has had so many tasks that the history has dropped its first one. */
  isForgotten: boolean;
}

function scaleStory(group: [Scaling, ...Scaling[]], situation: Situation, found: FindingSet): DetectedStory {
  const rollout = rolloutOf(group, situation, found);
  const { trigger, action, shrinks, services, added } = rollout;
  const status = statusOf(rollout, situation, found) ?? { lastsUntil: filledAt(added, NOTHING_REPLACED, action) };
  const actions = services.map(({ name, from }): StoryAction => ({ kind: from === null ? 'deploy' : 'scale', name }));
  const findings = group.flatMap(({ record }) => found.get(record.id, 'tasks-missing', 'scaled-to-zero'));
  return {
    trigger,
    action,
    actions,
    isResumed: rollout.wasStuck,
    steps: stepsOf(status, shrinks),
    findings,
    ...status,
  };
}

/**
 * Returns the first that applies: tasks start, tasks stop, or neither. Null means that the story has no caption now:
 * there is no leader, it has stalled, or another story has taken over.
 */
function statusOf(rollout: Rollout, situation: Situation, found: FindingSet): InProgress | Ended | null {
  if (!situation.hasLeader) return null;
  const status =
    startingStep(rollout, situation, found) ??
    stoppingStep(rollout, situation, found) ??
    idleStatus(rollout, situation, found);
  const isMoving = status && 'phase' in status;
  return isMoving && rollout.group.every(({ record }) => isStalled(record, situation)) ? null : status;
}

function rolloutOf(group: [Scaling, ...Scaling[]], situation: Situation, found: FindingSet): Rollout {
  const trigger = group[0].change;
  const changed = group.map(({ record, change }) => slotsChangedSince(change, record));
  const added = changed.flatMap((slots) => slots.added);
  const removed = changed.flatMap((slots) => slots.removed);
  const progress = slotProgress(added, NOTHING_REPLACED, situation, found);
  const isUncommitted = removed.some(
    ({ slot }) => (situation.tasks.get(slot.at(-1)?.id)?.desiredState ?? 'remove') !== 'remove',
  );
  // The tasks of a prebuilt cluster have no events, so there only the difference can be counted.
  const lacksSlots = group.some(({ change: { from, to } }, at) => {
    const { kept = 0, added = [], removed = [] } = changed[at] ?? {};
    return to !== null && kept !== to && added.length - removed.length !== to - (from ?? 0);
  });
  const hasFailed = (first: TaskRecord): boolean =>
    first.slot.slice(first.slot.indexOf(first)).some(({ failure }) => failure);
  // The history soon drops the first task of a slot whose tasks keep failing, so `hasFailed` would miss that slot.
  const keepsFailing = group.some(({ record, change }) =>
    [...record.failedSlots].some((slot) => slot.every(({ created }) => isAfter(created, change))),
  );
  const isLost = ({ nodeId, stopped }: TaskRecord): boolean =>
    stopped?.isRemoved === false && found.get(nodeId, 'node-down') !== undefined;
  const isForgotten = group.some(({ record, change }) => isAfter(record.forgotten, change));
  return {
    ...progress,
    isForgotten,
    group,
    services: group.map(({ change: { name, from, to } }) => ({ name, from, to })),
    trigger,
    action: latest(group.map(({ change }) => change.extended)) ?? trigger,
    shrinks: group.every(({ change }) => isShrinking(change)),
    added,
    removed,
    isAwaited: isUncommitted || lacksSlots || progress.unfilled > 0,
    isHandedOver:
      progress.isInterrupted || added.some((first) => hasFailed(first) || isLost(first)) || keepsFailing || isForgotten,
  };
}

/** Lists the story's steps. A service without tasks to start, such as a global one that no node suits, has only one. */
function stepsOf(status: InProgress | Ended | Dormant, shrinks: boolean): StoryStep[] {
  if (shrinks) return ['stored', 'stopped'];
  const outcome = 'ended' in status && !status.stuck ? status.outcome : null;
  return outcome?.is === 'service' && outcome.started === 0
    ? ['stored']
    : ['stored', 'created', 'scheduled', 'started'];
}

/** Returns the step in which new tasks wait for a node or start on one, or null if there is none to show. */
function startingStep(rollout: Rollout, situation: Situation, found: FindingSet): InProgress | null {
  const { group, trigger, pending, starting, started, isHandedOver } = rollout;
  if (isHandedOver) return null;
  const [unplaced] = sortTasks(pending);
  const createdAt = (task: TaskView): number => situation.taskRecordOf(task)?.created?.at ?? 0;
  const isSameBatch = (task: TaskView): boolean => createdAt(task) >= createdAt(unplaced ?? task) - SECOND;
  const staysNew = (task: TaskView): boolean =>
    task.state === 'new' && situation.now - createdAt(task) > ALLOCATED_WITHIN;
  if (unplaced)
    return {
      step: 'created',
      cause: unplaced.lastEvent,
      since: reachedAt('created', pending, situation),
      phase: {
        is: 'created',
        ...taskNameFields(sortTasks(pending, [...starting, ...started].filter(isSameBatch))),
        ...(pending.some(staysNew) && { staysNew: true }),
      },
      pacing: schedulingPacing(`created ${trigger.id}`, READ_MS.created, USUAL_SECONDS.created),
    };
  const [placed] = sortTasks(starting);
  if (!placed || group.some(({ record }) => found.get(record.id, 'unhealthy'))) return null;
  const checking = healthCheckStep(starting, 'started', trigger.id, situation);
  // A health check can take minutes, during which a task that is stuck matters more.
  if (checking) return rollout.obstacle ? null : checking;
  return {
    step: 'scheduled',
    cause: placed.lastEvent,
    since: reachedAt('assigned', starting, situation),
    phase: { is: 'scheduled', ...placementFields(rollout) },
    pacing: schedulingPacing(`scheduled ${trigger.id}`, READ_MS.scheduled, USUAL_SECONDS.scheduled, true),
  };
}

function stoppingStep(
  { trigger, removed, shrinks }: Rollout,
  situation: Situation,
  found: FindingSet,
): InProgress | null {
  const tasks = sortTasks(removed.flatMap((record) => stoppingTask(record, situation, found) ?? []));
  if (tasks.length === 0) return null;
  return {
    step: shrinks ? 'stopped' : 'started',
    cause: trigger.id,
    phase: { is: 'stopping', tasks: tasks.map(nameOf), total: removed.length },
    pacing: schedulingPacing(`stopping ${trigger.id}`, READ_MS.stopping, USUAL_SECONDS.stopping, true),
  };
}

/** Returns the status while no task starts or stops: the orchestrator has yet to react, or the story is over. */
function idleStatus(rollout: Rollout, situation: Situation, found: FindingSet): InProgress | Ended | null {
  const { group, services, trigger, action, added, removed, isAwaited, isHandedOver } = rollout;
  const age = situation.now - action.at;
  const isStored = group.every(({ row, change }) => row && (change.to === null || row.desired === change.to));
  if (!isStored)
    return age < STORED_WITHIN ? { step: 'stored', cause: trigger.id, phase: { is: 'storing', services } } : null;
  const isUntouched = added.length + removed.length === 0;
  const isReconciling = (isAwaited && !isHandedOver && age < STORED_WITHIN) || (isUntouched && age < RECONCILED_WITHIN);
  if (!isReconciling) return finalStatus(rollout, situation, found);
  // Slow motion begins only after the commit, so that the command's answer is not held up.
  const pacing = schedulingPacing(`stored ${trigger.id}`, READ_MS.stored, USUAL_SECONDS.stored);
  return { step: 'stored', cause: trigger.id, phase: { is: 'stored', services }, pacing };
}

/**
 * Returns the recap, or before it the step that checks that a new service stays up. Returns null if the recap would not
 * be true, because tasks are missing or failing.
 */
function finalStatus(rollout: Rollout, situation: Situation, found: FindingSet): InProgress | Ended | null {
  const { group, services, trigger, action, removed, pending, starting, started, lastStart, obstacle } = rollout;
  const outcome = {
    is: 'service',
    services,
    started: started.length,
    nodes: new Set(started.map(({ nodeId }) => nodeId)).size,
    problem: problemOf(obstacle),
    ...causingStackFile(rollout, situation),
  } as const;
  if (obstacle) {
    const at = rollout.shrinks ? 'stopped' : stepBlockedBy(obstacle);
    return { ended: latest([action, obstacle.since]) ?? action, stuck: { at, finding: obstacle }, outcome };
  }
  const isUnfinished = rollout.isAwaited || rollout.isInterrupted || pending.length + starting.length > 0;
  if (isUnfinished || rollout.isForgotten || group.some(({ record }) => hasTaskProblem(record.id, found))) return null;
  // The task of a global service on a node that has been Down or drained since belongs to the story of its return.
  const isLate = (task: TaskView): boolean => {
    const { down, activated } = situation.history.node(task.nodeId) ?? {};
    return task.slot === 0 && isAfter(latest([down, activated]), action);
  };
  if (started.some(isLate)) return null;
  const ended = latest([action, lastStart, ...removed.map((record) => endOf(record, situation))]) ?? action;
  if (!lastStart || services[0]?.from !== null) return { ended, outcome };
  // The recap of a new service waits a little, because its program may exit at once.
  const recapAt = lastStart.at + SETTLES_WITHIN;
  if (situation.now >= recapAt) return { ended, outcome, toldAt: recapAt };
  const isYoung = (task: TaskView): boolean =>
    (situation.taskRecordOf(task)?.running?.at ?? 0) > lastStart.at - SETTLES_WITHIN;
  return {
    step: 'started',
    cause: lastStart.id,
    since: lastStart.at,
    phase: { is: 'verifying', ...taskNameFields(sortTasks(started.filter(isYoung))) },
    pacing: {
      ...schedulingPacing(`verifying ${trigger.id}`, READ_MS.verifying, USUAL_SECONDS.verifying),
      until: recapAt,
    },
  };
}

/** Returns the stack file, if its deployment has made this change of replicas. */
function causingStackFile({ services: [change], action }: Rollout, { snapshot }: Situation): { file?: string } {
  const { stack, services = [], paths = [], after = 0 } = snapshot.commands?.file ?? {};
  const entry = services.find(({ name }) => `${stack}_${name}` === change?.name);
  const isFromChange =
    entry && after >= action.id && entry.before === change?.from && (entry.replicas ?? 1) === change?.to;
  return isFromChange ? { file: paths.join(', ') } : {};
}

function stepBlockedBy(obstacle: FindingEntry): StoryStep {
  if (obstacle.code === 'unallocated') return obstacle.figures.isOfNode ? 'started' : 'created';
  return obstacle.traits.failure === 'waiting' ? 'scheduled' : 'started';
}

/** Returns when a removed task ended. If its node was away and reported late, the order to stop counts instead. */
function endOf({ node, stopped, ended }: TaskRecord, { history }: Situation): EventRef | null {
  const { repaired = null } = history.machine(node) ?? {};
  const isLate = [repaired, history.links.restored].some(
    (repair) => repair && isAfter(repair, stopped) && isAfter(ended, repair),
  );
  return isLate ? stopped : ended;
}

/** Returns the task if it is still stopping. One on an absent node never reports its end, so it is not awaited. */
function stoppingTask(
  { id, ended, nodeId }: TaskRecord,
  situation: Situation,
  found: FindingSet,
): TaskView | undefined {
  const task = situation.tasks.get(id);
  return !task || isWanted(task) || ended || nodeId === null || found.absenceOf(nodeId) ? undefined : task;
}

interface ChangedSlots {
  /** The first task of each slot that was added, and the last to run of each that was removed. */
  added: TaskRecord[];
  removed: TaskRecord[];
  /** How many slots the service has now. */
  kept: number;
}

function slotsChangedSince(change: EventRef & ServiceChange, { slots }: ServiceRecord): ChangedSlots {
  const changed: ChangedSlots = { added: [], removed: [], kept: 0 };
  // During an update, the container of a slot can be that of an older task.
  const ranUntilChange = ({ running, ended }: TaskRecord): boolean =>
    running !== null && (!ended || ended.id > change.id);
  for (const slot of slots.values()) {
    const last = slot.at(-1);
    if (!last) continue;
    if (last.stopped?.isRemoved) {
      if (last.stopped.id > change.id) changed.removed.push(slot.findLast(ranUntilChange) ?? last);
      continue;
    }
    changed.kept++;
    // A global service also gets a task whenever a node arrives, long after its creation.
    const isFromChange = ({ opensSlot, created }: TaskRecord): boolean =>
      opensSlot &&
      created !== null &&
      created.id > change.id &&
      (change.to !== null || created.at - change.at < STORED_WITHIN);
    const isNewReplicatedService = change.from === null && change.to !== null;
    const firstTask = isNewReplicatedService ? slot[0] : slot.findLast(isFromChange);
    if (firstTask) changed.added.push(firstTask);
  }
  return changed;
}
