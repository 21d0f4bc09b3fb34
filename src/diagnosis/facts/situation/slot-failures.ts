/** Finds the slots (replicas) of a service that have not yet recovered from their latest task failure. */
import { mostRelevantLine } from '../../../lib/error-line.ts';
import type { Micros } from '../../../protocol/events.ts';
import type { ExitFigures } from '../../../protocol/finding.ts';
import type { ServiceView, TaskView } from '../../../protocol/snapshot.ts';
import { SECOND } from '../history/event-ref.ts';
import type { ServiceRecord } from '../history/service-history.ts';
import {
  type Failure,
  hasCurrentSpec,
  QUICK_FAILURE_WITHIN,
  STABLE_AFTER,
  type TaskRecord,
} from '../history/task-record.ts';
import { settingMismatchOf } from './setting-mismatch.ts';
import { isWanted, type TaskIndex } from './task-index.ts';

export interface SlotFailure {
  /** The task that failed last. */
  record: TaskRecord;
  failure: Failure;
  /** The slot's task now. It is the failed one until the leader has replaced it. */
  current: TaskView;
  /** Enough tasks in a row have failed that the next one will too. */
  isRepeating: boolean;
}

/** A replacement that has run for this long has not failed at once. */
export const SETTLES_WITHIN = 3 * SECOND;

export const isJob = ({ mode }: ServiceView): boolean => mode.endsWith('job');

/** Returns repeating failures first, and then the oldest, so that the same slot stays in front. */
export function slotFailures(
  service: ServiceView,
  history: ServiceRecord | undefined,
  tasks: TaskIndex,
  now: Micros,
): SlotFailure[] {
  const found: SlotFailure[] = [];
  for (const slot of history?.failedSlots ?? []) {
    const record = mostRelevantFailure(slot);
    const failure = record?.failure;
    if (!record || !failure || (isJob(service) && failure.exitCode === 0)) continue;
    // `later` is the failed task and its successors. The failure no longer matters if the slot is unwanted, has a new
    // spec, or has got past it.
    const later = slot.slice(slot.indexOf(record));
    const successors = later.slice(1);
    const current = later.map(({ id }) => tasks.get(id)).findLast((task) => task && isWanted(task));
    const isNewSpec =
      !hasCurrentSpec(record, history?.specChanged ?? null) && failure.id < (history?.specChanged?.id ?? 0);
    if (!current || isNewSpec || later.some(({ stopped }) => stopped?.isRemoved)) continue;
    // Skip the rejection of another image: a task of an update can be rejected after the rollback has begun.
    if (failure.kind === 'rejected' && (tasks.get(record.id)?.image ?? current.image) !== current.image) continue;
    if (isJob(service) && current.state === 'complete' && current.id !== record.id) continue;
    // Skip a replacement that runs without a start event, as when one leader wrote the start and the next committed it.
    if (current.state === 'running' && successors.some(({ id, running }) => id === current.id && !running)) continue;
    if (hasPassedRejection(record, current, tasks)) continue;
    const failuresForLoop = failure.lifetime <= QUICK_FAILURE_WITHIN || failure.kind === 'unhealthy' ? 2 : 3;
    const isRepeating = failure.streak >= failuresForLoop;
    const recoveryTime = timeToRecover(failure, isRepeating);
    // The slot has recovered if a successor has run for long enough, or has ended without a failure of its own.
    // Once a replacement has been evicted, a single failure is no longer what keeps the slot empty.
    const hasRecovered = successors.some(({ running, stopped, ended, failure: rejection }) => {
      if (running) return (stopped?.at ?? now) - running.at >= recoveryTime;
      return ended && !rejection && (!stopped || (!isRepeating && ended.id < stopped.id));
    });
    if (!hasRecovered) found.push({ record, failure, current, isRepeating });
  }
  return found.sort(
    (a, b) =>
      Number(b.isRepeating) - Number(a.isRepeating) ||
      a.failure.streakSince.at - b.failure.streakSince.at ||
      a.current.slot - b.current.slot,
  );
}

/**
 * Returns true if the slot's current task has got further than the rejected one: once Ready, it has its image and its
 * container. That proves nothing if another task of the streak got as far, and then failed to start.
 */
function hasPassedRejection({ slot, failure }: TaskRecord, { state }: TaskView, tasks: TaskIndex): boolean {
  if (failure?.kind !== 'rejected' || (state !== 'ready' && state !== 'starting')) return false;
  const failedToStart = (one: TaskRecord): boolean =>
    one.failure?.kind === 'rejected' &&
    one.failure.streakSince === failure.streakSince &&
    tasks.get(one.id)?.state === 'failed';
  return !slot.some(failedToStart);
}

/**
 * Returns the task whose failure best explains the slot. That is the latest, unless it is a rejection in the middle of
 * a crash loop: tasks that land on different nodes can fail in turns.
 */
function mostRelevantFailure(slot: readonly TaskRecord[]): TaskRecord | undefined {
  const last = slot.findLast(({ failure }) => failure !== null);
  if (last?.failure?.kind !== 'rejected') return last;
  const streak = last.failure.streakSince;
  return (
    slot.findLast(
      ({ failure }) => failure?.kind === 'exited' && failure.streak > 1 && failure.streakSince === streak,
    ) ?? last
  );
}

function timeToRecover({ kind, lifetime }: Failure, isRepeating: boolean): Micros {
  if (kind === 'killed' || kind === 'rejected') return 0;
  // The new task has to live well beyond the age at which the last one failed.
  if (isRepeating) return Math.max(STABLE_AFTER, 1.5 * lifetime);
  return SETTLES_WITHIN;
}

/** Collects a failed task's exit code, log line and reason for a finding. `task` is its name. */
export function exitDetails(
  { id, node, exited, exitReason }: TaskRecord,
  failure: Failure,
  task: string,
  service: ServiceView,
): ExitFigures {
  const { kind, exitCode, streak: count, log } = failure;
  // The leader's report follows the exit and only repeats its code, so it would change the explanation with every
  // restart.
  const error = exited && log.length === 0 && failure.error.includes('non-zero exit') ? '' : failure.error;
  // A script can outlive a command that the kernel has killed. 137 is the exit code after SIGKILL.
  const fitsExitCode = exitCode !== 0 && (exitReason?.is !== 'out-of-memory' || exitCode === 137 || exitCode === 1);
  const knownReason = fitsExitCode ? exitReason : null;
  const reason =
    kind === 'killed' || kind === 'unhealthy'
      ? { is: kind }
      : (knownReason ?? { is: exitCode === 0 ? 'finished' : 'error' });
  const variable = ASKS_FOR_VARIABLE.exec(log.join('\n'))?.slice(1).find(Boolean);
  const line = mostRelevantLine(log);
  const setting = settingMismatchOf(variable, line, service);
  const asked = { ...(variable && { variable }), ...(setting && { setting }) };
  return { task, taskId: id, node, count, exitCode, error, log: line, ...asked, reason };
}

/** The name follows the demand, perhaps on the next line, or is the subject of a complaint. */
const ASKS_FOR_VARIABLE =
  /\b(?:must|need to|[Pp]lease) (?:specify|set)\b[^A-Z.]{0,80}([A-Z]+_[A-Z\d_]+)\b|\b([A-Z]+_[A-Z\d_]+) (?:is not set|is required|must be set)/;
