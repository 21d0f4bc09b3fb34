/**
 * Deadlines for a leader's timed work: releasing delayed tasks, moving an update to its next slot, and completing the
 * update.
 * Source: `docker service create --help` (restart-delay, update-delay, update-monitor), `design/orchestrators.md`.
 */

import type { Service, Task, UpdateConfig } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedHistory } from './committed-history.ts';
import { differsFromSpec, slotsOf } from './convergence-checker.ts';
import { jsonOf } from './memoize.ts';
import type { SlotLedger } from './slot-ledger.ts';

const READY = 384;
const RUNNING = 512;
const COMPLETE = 576;
/** Docker's default. */
const MONITOR: Micros = 5_000_000;
/** The longest that a replacement waits for its predecessor to stop. */
export const LONGEST_WAIT: Micros = 60_000_000;

/** A pending action. It is due at `until`, or within `longest` of when it began to depend on time alone. */
export interface Wait {
  readonly what: string;
  readonly until?: Micros;
  readonly longest?: Micros;
}

/**
 * A ready replacement starts when its delay is over and the other tasks of its slot have stopped, are on down nodes, or
 * have timed out. `term` is the term of the leader that delays it.
 */
export function waitToStart(history: CommittedHistory, ledger: SlotLedger, task: Task, term: number): Wait | null {
  const service = history.tables.service.get(task.serviceId);
  const record = ledger.record(task.id);
  if (task.desiredState !== READY || !service || !record) return null;
  let givenUp = 0;
  for (const other of history.tasksOfSlot(service, task)) {
    if (other.id === task.id || other.status.state > RUNNING) continue;
    const stopped = ledger.record(other.id)?.stopped;
    if (!stopped) return null;
    // The supervisor watches only the node that the task had when it was told to stop. `swarmkit: restart/restart.go
    // DelayStart`
    const { nodeId } = stopped;
    const isThere = nodeId === '' || (history.tables.node.get(nodeId)?.status.state ?? 'down') !== 'down';
    if (isThere) givenUp = Math.max(givenUp, stopped.trueTime + LONGEST_WAIT);
  }
  const what = 'is held back, though no other task of its slot is to be waited for';
  // A new leader counts the delay from the last status report and never skips it.
  if (record.term !== term)
    return { what, until: Math.max(givenUp, history.changedAt(task) + task.spec.restart.delay) };
  const isAtOnce = record.how === 'update' || record.fromDrained;
  const { delay } = (record.replaces ?? task).spec.restart;
  return { what, until: Math.max(givenUp, record.created.trueTime + (isAtOnce ? 0 : delay)) };
}

/**
 * Once all tasks that an update started are running, it takes the next slot or completes after the monitor period. It
 * keeps waiting for tasks that never ran, such as those on a node that went down.
 */
export function waitOfUpdate(history: CommittedHistory, service: Service): Wait | null {
  const { updateStatus, spec, previousSpec, specVersion } = service;
  // A rolled-back job runs again and stays in `rollback_started` forever. So does a global service if no task had to
  // change.
  const isReplicated = spec.mode.kind === 'replicated';
  if (updateStatus?.state !== 'updating' && (updateStatus?.state !== 'rollback_started' || !isReplicated)) return null;
  // A paused update that waits for its last task has the same target as a rollback to an identical spec, so no new
  // updater starts or cancels it (`swarmkit: update/updater.go Supervisor.Update`).
  if (updateStatus.state === 'rollback_started' && previousSpec && jsonOf(spec) === jsonOf(previousSpec)) return null;
  let outdated = 0;
  for (const tasks of slotsOf(history, service).values()) {
    if (tasks.some(({ status }) => status.state < RUNNING)) return null;
    const live = tasks.filter(({ desiredState }) => desiredState <= COMPLETE);
    // The update waits for a stopping task even if its replacement has already ended.
    if (live.length === 0 && tasks.some(({ status }) => status.state === RUNNING)) return null;
    if (live.length > 1 || live.some(({ status }) => status.state !== RUNNING)) return null;
    // A global service's tasks on paused nodes are not updated.
    outdated += live.filter(
      (task) =>
        task.specVersion !== specVersion &&
        differsFromSpec(task, service) &&
        (spec.mode.kind !== 'global' || history.tables.node.get(task.nodeId)?.spec.availability === 'active'),
    ).length;
  }
  // If both specs are equal, either the update config or the rollback config may apply.
  const configs = [spec.update, spec.rollback];
  const most = (of: (config: UpdateConfig) => Micros, usual: Micros): Micros =>
    Math.max(...configs.map((config) => (config ? of(config) : usual)));
  const delay = most((config) => config.delay, 0);
  if (outdated > 0) return { what: `is being updated, has ${outdated} tasks left, and does not go on`, longest: delay };
  const monitor = most((config) => config.monitor, MONITOR);
  return { what: 'is updated, and the update goes on', longest: delay + Math.max(monitor, delay + 1_000_000) };
}
