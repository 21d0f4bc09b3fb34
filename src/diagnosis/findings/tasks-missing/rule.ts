/** A service runs fewer tasks than desired. Those that another finding accounts for are left out. */
import type { ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import { type EventRef, earliest, isAfter, SECOND } from '../../facts/history/event-ref.ts';
import { predecessorOf, type TaskRecord } from '../../facts/history/task-record.ts';
import type { Situation } from '../../facts/situation/situation.ts';
import { isJob } from '../../facts/situation/slot-failures.ts';
import { hasEnded } from '../../facts/situation/task-index.ts';
import { type FindingEntry, type FindingSet, serviceRule } from '../rule.ts';

/** An election, the wait for a silent node, a pull and a health check fit into this time. */
const STARTS_WITHIN = 180 * SECOND;
/** A few of many waiting tasks tell when the shortage began, and why. */
const SAMPLE = 32;

/** One missing task: since when its slot has been empty, and the finding of the node that took it away. */
interface Gap {
  since: EventRef | null | undefined;
  cause: FindingEntry | undefined;
  /** The host of a task that the managers still count, even if no finding is about it. */
  node?: string | null;
  /** The slot's last task never ran, so its node has taken nothing away. */
  wasEmpty?: boolean;
}

export const tasksMissing = serviceRule<'tasks-missing'>((service, situation, found) => {
  const { id, desired } = service;
  const { count: running, believed: counted } = situation.countsOf(service);
  if (isJob(service) || running >= desired) return null;
  const dead = situation.deadTasks.filter(({ task }) => task.serviceId === id);
  // Dead tasks are counted by the managers, but do not run. Those without a failure went with their node.
  const lost = dead.filter(({ task }) => !situation.taskRecordOf(task)?.failure);
  const isUpdating = situation.reach.hasQuorum && found.get(id, 'update-running')?.severity === 'progress';
  const accounted = countExplainedElsewhere(service, situation, found);
  const isExpected = desired - running <= accounted || isUpdating;
  if (isExpected && lost.length === 0) return null;

  const waiting = situation.tasks.waiting(id).slice(0, SAMPLE);
  const gaps: Gap[] = [
    ...lost.map(({ task, since }) => ({ since, cause: found.absenceOf(task.nodeId), node: task.machine })),
    ...(isExpected ? [] : waiting.map((task) => gapBefore(task, situation, found))),
  ];
  const nodeThatLost = ({ cause, node, wasEmpty }: Gap): string | null | undefined =>
    wasEmpty ? null : (cause?.subject.name ?? node);
  const lostOn = [...new Set(gaps.flatMap((gap) => nodeThatLost(gap) || []))].sort();
  const lastEvent = situation.historyOf(service)?.lastEvent;
  const since = earliest(gaps.map((gap) => gap.since)) ?? lastEvent;
  // Work out what the missing tasks wait for: a leader, a node, a health check or their start.
  const needsNode = lost.length > 0 || waiting.some(({ nodeId }) => found.absenceOf(nodeId));
  const awaited = [...lost.map(({ task }) => task), ...waiting].find(
    ({ nodeId }) => found.absenceOf(nodeId) && situation.nodeWithId(nodeId)?.state !== 'down',
  )?.machine;
  const isStarting = waiting.some((task) => !hasEnded(task));
  const step = waiting.every(situation.awaitsHealthCheck) ? 'health' : 'start';
  const startWait = isStarting ? step : null;
  const taskWait = needsNode ? 'node' : startWait;
  const waitsFor = situation.hasLeader ? taskWait : 'leader';
  const isStopping = waiting.some((task) => waitsForPredecessor(task, situation, found));
  const isOverdue = since && situation.now - Math.max(since.at, lastEvent?.at ?? 0) > STARTS_WITHIN;
  // `limit` says why a lost task may not be replaced. In mid-update, each task has the restart policy of its own spec.
  const isMixed = service.restarts && service.updateStatus?.state.endsWith('completed') === false;
  const restartLimit = isMixed ? 'limited' : service.restarts;
  const limit = service.mode === 'global' ? 'global' : restartLimit;
  return {
    severity: !situation.reach.hasQuorum || isOverdue ? 'problem' : 'progress',
    since,
    causes: gaps.map(({ cause }) => cause),
    figures: {
      running,
      counted,
      desired,
      waitsFor,
      ...(waitsFor === 'node' && awaited && { awaited }),
      ...(lostOn.length > 1 && { lostOn }),
      ...(isStopping && { isStopping }),
      ...(waitsFor === 'start' && !isStopping && waiting.every(situation.awaitsRestartDelay) && { isDelayed: true }),
      ...(!situation.reach.hasQuorum && isOutdated(service, situation) && { isOutdated: true }),
      ...(situation.servicesWithStaleCount.has(id) && { hasStaleCount: true }),
      ...(accounted > 0 && { hasOtherReason: true }),
      ...(limit && { limit }),
    },
  };
});

/** Returns true if the shown store lacks tasks or a replica count that a later leader committed. */
function isOutdated(service: ServiceView, situation: Situation): boolean {
  const { scaled = null } = situation.historyOf(service) ?? {};
  const isMissed =
    scaled !== null &&
    scaled.to !== null &&
    scaled.to !== service.desired &&
    !situation.history.proposals.has(scaled.extended.id);
  return isMissed || situation.servicesWithUnknownTasks.has(service.name);
}

const EXPLAINING_CODES = ['unschedulable', 'unallocated', 'not-restarted', 'service-finished'] as const;

/** Counts the missing tasks that other findings report. */
function countExplainedElsewhere(service: ServiceView, situation: Situation, found: FindingSet): number {
  const stuck = EXPLAINING_CODES.reduce((sum, code) => sum + (found.get(service.id, code)?.figures.count ?? 0), 0);
  const unhealthy = situation.failingChecks.filter(
    ({ task }) => task.serviceId === service.id && task.state !== 'running',
  );
  const failed = situation
    .failuresOf(service)
    .filter(({ record, current }) => current.id !== record.id || !situation.runs(current));
  return stuck + failed.length + unhealthy.length + situation.countsOf(service).paused;
}

function waitsForPredecessor(task: TaskView, situation: Situation, found: FindingSet): boolean {
  const record = situation.taskRecordOf(task);
  const before = predecessorOf(record);
  return Boolean(
    before?.running && before.stopped && !before.exited && !before.ended && !found.absenceOf(before.nodeId),
  );
}

/** Returns the task that last filled the slot. With `start-first`, an old task can outlast newer ones that failed. */
function lastHolder(record: TaskRecord): TaskRecord | undefined {
  const before = predecessorOf(record);
  const end = before?.failure ?? before?.stopped;
  const older = record.slot.slice(0, Math.max(0, record.slot.indexOf(record) - 1));
  const outlasts = ({ running, stopped, exited }: TaskRecord): boolean =>
    Boolean(running && end && isAfter(earliest([stopped, exited]), end));
  return older.findLast(outlasts) ?? before;
}

/** Returns why a waiting task's slot is empty, and since when: its last container's end, or the task's creation. */
function gapBefore(task: TaskView, situation: Situation, found: FindingSet): Gap {
  const record = situation.taskRecordOf(task);
  if (!record) return { since: null, cause: undefined };
  // The task has run, and the shown store is older than that.
  if (record.running && !hasEnded(task))
    return { since: record.exited ?? situation.history.lastInput, cause: found.absenceOf(record.nodeId) };
  const previousHolder = (): TaskRecord | undefined => (record.opensSlot ? undefined : lastHolder(record));
  const before = hasEnded(task) ? record : previousHolder();
  if (!before) return { since: record.created, cause: undefined };
  const cause = found.absenceOf(before.nodeId) ?? found.get(before.nodeId, 'node-drained');
  const halted = situation.history.machine(before.node)?.halted;
  const diedWithNode =
    cause && halted && before.running && isAfter(halted, before.running) && halted.at >= cause.origin.at;
  const ends = [diedWithNode ? halted : null, before.exited, before.stopped, before.ended];
  const since = before.failure ?? earliest(before === record ? ends : [...ends, record.created]);
  return { since, cause, wasEmpty: !before.running };
}
