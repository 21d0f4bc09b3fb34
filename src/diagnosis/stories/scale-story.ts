/** Services are created or scaled: the desired state is stored, then tasks are created, scheduled and started, or stopped. */
import type { ServiceView, TaskView } from '../../protocol/snapshot.ts';
import type { ServiceChange, StoryStep } from '../../protocol/story.ts';
import { type EventRef, isAfter, latest, SECOND } from '../history/event-ref.ts';
import type { ServiceRecord } from '../history/service-history.ts';
import type { TaskRecord } from '../history/task-record.ts';
import type { Found } from '../rules/rule.ts';
import type { Situation } from '../situation/situation.ts';
import { isJob, SETTLES_WITHIN } from '../situation/slot-failures.ts';
import { nameOf } from '../situation/task-index.ts';
import { isStalled, recentServices } from './recent-changes.ts';
import { NOTHING_REPLACED, placementsOf, problemOf, slotProgress, sorted } from './slot-progress.ts';
import { type Ended, inBursts, isTold, type Moving, scheduling, type Teller, type Telling } from './telling.ts';

/** How long the orchestrator is given to react to a change that may leave it nothing to do. */
const RECONCILED_WITHIN = SECOND;
/** A change that has not reached the store by then was not committed. */
const STORED_WITHIN = 10 * SECOND;

interface Scaling {
  record: ServiceRecord;
  change: NonNullable<ServiceRecord['scaled']>;
  /** Undefined until its creation is committed. */
  row: ServiceView | undefined;
}

export const scaleStories: Teller = (situation, found) => {
  const scalings = recentServices(situation).flatMap((record): Scaling | [] => {
    const { scaled: change, specChanged, update } = record;
    const row = situation.serviceWithId(record.id);
    // An update that came with it or after it has its own story.
    if (!change || !isTold(change, situation) || (row && isJob(row)) || !isAfter(change, latest([specChanged, update])))
      return [];
    return { record, change, row };
  });
  // A stack deploys its services one after the other.
  const created = inBursts(
    scalings.filter(({ change }) => change.from === null),
    ({ change }) => change,
    SECOND,
  );
  const scaled = scalings.filter(({ change }) => change.from !== null).map((one): [Scaling] => [one]);
  return [...created, ...scaled].flatMap((group) => tell(group, situation, found) ?? []);
};

const isShrinking = ({ from, to }: ServiceChange): boolean => from !== null && to !== null && to < from;

function tell(group: [Scaling, ...Scaling[]], situation: Situation, found: Found): Telling | null {
  const trigger = group[0].change;
  const action = latest(group.map(({ change }) => change.extended)) ?? trigger;
  const shrinks = group.every(({ change }) => isShrinking(change));

  const reading = read(group, trigger, action, shrinks, situation, found);
  const isMoving = reading && 'phase' in reading;
  if (!reading || (isMoving && group.every(({ record }) => isStalled(record, situation)))) return null;
  const findings = group.flatMap(({ record }) => found.get(record.id, 'tasks-missing', 'scaled-to-zero'));
  return { trigger, action, steps: stepsOf(reading, shrinks), findings, ...reading };
}

/** A service without tasks to start, such as a global one that no node suits, is done once it is stored. */
function stepsOf(reading: Moving | Ended, shrinks: boolean): StoryStep[] {
  if (shrinks) return ['stored', 'stopped'];
  const isEmpty =
    'outcome' in reading && !reading.stuck && reading.outcome.is === 'service' && reading.outcome.started === 0;
  return isEmpty ? ['stored'] : ['stored', 'created', 'scheduled', 'started'];
}

function read(
  group: readonly Scaling[],
  trigger: EventRef,
  action: EventRef,
  shrinks: boolean,
  situation: Situation,
  found: Found,
): Moving | Ended | null {
  const { now } = situation;
  const services = group.map(({ change: { name, from, to } }) => ({ name, from, to }));
  const changed = group.map(({ record, change }) => slotsChangedSince(change, record));
  const added = changed.flatMap((slots) => slots.added);
  const removed = changed.flatMap((slots) => slots.removed);
  const { unfilled, pending, starting, started, lastStart, obstacle, isInterrupted } = slotProgress(
    added,
    NOTHING_REPLACED,
    situation,
    found,
  );
  const key = trigger.id;

  // What follows a failed task is the story of that failure.
  const hasFailed = group.some(({ record }) => found.get(record.id, 'task-failed', 'unhealthy'));
  const [unplaced] = sorted(pending);
  if (unplaced && !hasFailed)
    return {
      step: 'created',
      cause: unplaced.lastEvent,
      phase: { is: 'created', tasks: sorted(pending, starting, started).map(nameOf) },
      pacing: scheduling(`created ${key}`, 2400, 0.05),
    };
  const [placed] = sorted(starting);
  if (placed && !isInterrupted && !hasFailed)
    return {
      step: 'scheduled',
      cause: placed.lastEvent,
      phase: { is: 'scheduled', placements: placementsOf(sorted(starting, started)) },
      pacing: scheduling(`scheduled ${key}`, 2800, 0.45, true),
    };
  const stopping = sorted(removed.flatMap((record) => stoppingTask(record, situation, found) ?? []));
  if (stopping.length > 0)
    return {
      step: shrinks ? 'stopped' : 'started',
      cause: key,
      phase: { is: 'stopping', tasks: stopping.map(nameOf) },
      pacing: scheduling(`stopping ${key}`, 3000, 3, true),
    };

  const isStored = group.every(({ row, change }) => row && (change.to === null || row.desired === change.to));
  if (!isStored)
    return now - action.at < STORED_WITHIN ? { step: 'stored', cause: key, phase: { is: 'storing', services } } : null;
  const isUncommitted = removed.some(({ id }) => (situation.tasks.get(id)?.desiredState ?? 'remove') !== 'remove');
  const isAwaited =
    isUncommitted ||
    unfilled > 0 ||
    group.some(({ change }, at) => change.to !== null && changed[at]?.kept !== change.to);
  const isUntouched = added.length + removed.length === 0;
  // Slow motion begins only after the commit, so that the command's answer is not held up.
  if ((isAwaited && now - action.at < STORED_WITHIN) || (isUntouched && now - action.at < RECONCILED_WITHIN))
    return {
      step: 'stored',
      cause: key,
      phase: { is: 'stored', services },
      pacing: scheduling(`stored ${key}`, 2400, 0.002),
    };

  const outcome = {
    is: 'service',
    services,
    started: started.length,
    nodes: new Set(started.map(({ nodeId }) => nodeId)).size,
    problem: problemOf(obstacle),
  } as const;
  const ended = latest([action, lastStart, ...removed.map((record) => record.ended)]) ?? action;
  if (obstacle) {
    const at =
      obstacle.code === 'unallocated' ? 'created' : obstacle.code === 'unschedulable' ? 'scheduled' : 'started';
    return {
      ended: latest([action, obstacle.since]) ?? action,
      stuck: { at: shrinks ? 'stopped' : at, finding: obstacle },
      outcome,
    };
  }
  if (isAwaited || isInterrupted || unplaced || placed || group.some(({ record }) => hasTrouble(record.id, found)))
    return null;
  if (lastStart && services[0]?.from === null && now < lastStart.at + SETTLES_WITHIN)
    return {
      step: 'started',
      cause: lastStart.id,
      phase: { is: 'verifying', tasks: sorted(started).map(nameOf) },
      pacing: { ...scheduling(`verifying ${key}`, 2200, 3), until: lastStart.at + SETTLES_WITHIN },
    };
  return { ended, outcome, ...(lastStart && services[0]?.from === null && { toldAt: lastStart.at + SETTLES_WITHIN }) };
}

/** A service that lacks tasks or loses them is not called deployed, scaled or updated. */
export function hasTrouble(serviceId: string, found: Found): boolean {
  return found
    .about(serviceId)
    .some(({ code, severity }) => (severity === 'note' ? code === 'service-finished' : code !== 'requests-failing'));
}

/** A task on an absent node never reports its end, so nothing waits for it. */
function stoppingTask({ id, ended, nodeId }: TaskRecord, situation: Situation, found: Found): TaskView | undefined {
  const task = situation.tasks.get(id);
  return task?.desiredState !== 'remove' || ended || nodeId === null || found.absenceOf(nodeId) ? undefined : task;
}

interface ChangedSlots {
  /** The first task of each slot that was added, and the last of each that was removed. */
  added: TaskRecord[];
  removed: TaskRecord[];
  /** How many slots the service has now. */
  kept: number;
}

function slotsChangedSince(change: EventRef & ServiceChange, { slots }: ServiceRecord): ChangedSlots {
  const changed: ChangedSlots = { added: [], removed: [], kept: 0 };
  for (const slot of slots.values()) {
    const last = slot.at(-1);
    if (!last) continue;
    if (last.stopped?.isRemoved) {
      if (last.stopped.id > change.id) changed.removed.push(last);
      continue;
    }
    changed.kept++;
    // A global service also gets a task whenever a node arrives, long after its creation.
    const isOwn = ({ opensSlot, created }: TaskRecord): boolean =>
      opensSlot &&
      created !== null &&
      created.id > change.id &&
      (change.to !== null || created.at - change.at < STORED_WITHIN);
    const opener = change.from === null && change.to !== null ? slot[0] : slot.findLast(isOwn);
    if (opener) changed.added.push(opener);
  }
  return changed;
}
