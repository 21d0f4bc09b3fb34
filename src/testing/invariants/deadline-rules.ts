/**
 * What a leader has to do after a while, when nothing is left to wait for but time: tasks that are held back are let go, updates take the
 * next slot, and are complete. Source: `docker service create --help` (restart-delay, update-delay, update-monitor), `design/orchestrators.md`.
 */

import type { Service, Task, UpdateConfig } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedHistory } from './committed-history.ts';
import { isOtherThan, slotsOf } from './convergence-checker.ts';
import { jsonOf } from './memoize.ts';
import type { SlotLedger } from './slot-ledger.ts';

const READY = 384;
const RUNNING = 512;
const COMPLETE = 576;
/** Docker's default. */
const MONITOR: Micros = 5_000_000;
/** A replacement waits no longer than this for the task before it. */
export const LONGEST_WAIT: Micros = 60_000_000;

/** What is still to come: not before a moment, or within so long from when only time is waited for. */
export interface Wait {
  readonly what: string;
  readonly until?: Micros;
  readonly longest?: Micros;
}

/**
 * A replacement that is ready starts when its delay is over and the other tasks of its slot have stopped, are on nodes that are down, or
 * have been waited for long enough. `term`: of the leader that holds it back.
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
    // Only the node that it had when it was told to stop is watched. `swarmkit: restart/restart.go DelayStart`
    const { nodeId } = stopped;
    const isThere = nodeId === '' || (history.tables.node.get(nodeId)?.status.state ?? 'down') !== 'down';
    if (isThere) givenUp = Math.max(givenUp, stopped.truly + LONGEST_WAIT);
  }
  const what = 'is held back, though no other task of its slot is to be waited for';
  // A new leader counts the delay from the last report, and knows no reason to leave it out.
  if (record.term !== term)
    return { what, until: Math.max(givenUp, history.changedAt(task) + task.spec.restart.delay) };
  const isAtOnce = record.how === 'update' || record.fromDrained;
  const { delay } = (record.replaces ?? task).spec.restart;
  return { what, until: Math.max(givenUp, record.created.truly + (isAtOnce ? 0 : delay)) };
}

/**
 * An update of which everything runs that it has begun takes the next slot, or is complete once it has been watched. Tasks that never came to
 * run, as on a node that went down, are waited for.
 */
export function waitOfUpdate(history: CommittedHistory, service: Service): Wait | null {
  const { updateStatus, spec, previousSpec, specVersion } = service;
  // Jobs that are rolled back run anew, and say for ever that they have begun to; so do services that run once per node if no task had to change.
  const isReplicated = spec.mode.kind === 'replicated';
  if (updateStatus?.state !== 'updating' && (updateStatus?.state !== 'rollback_started' || !isReplicated)) return null;
  // A paused update that waits for its last task has the same aim as a rollback to the very same spec: no other begins, and none ends it
  // (`swarmkit: update/updater.go Supervisor.Update`).
  if (updateStatus.state === 'rollback_started' && previousSpec && jsonOf(spec) === jsonOf(previousSpec)) return null;
  let outdated = 0;
  for (const tasks of slotsOf(history, service).values()) {
    if (tasks.some(({ status }) => status.state < RUNNING)) return null;
    const live = tasks.filter(({ desiredState }) => desiredState <= COMPLETE);
    // A task that is to stop is waited for, also when the one that was to follow it has ended already.
    if (live.length === 0 && tasks.some(({ status }) => status.state === RUNNING)) return null;
    if (live.length > 1 || live.some(({ status }) => status.state !== RUNNING)) return null;
    // Those of nodes that are paused stay as they are, where there is one per node.
    outdated += live.filter(
      (task) =>
        task.specVersion !== specVersion &&
        isOtherThan(task, service) &&
        (spec.mode.kind !== 'global' || history.tables.node.get(task.nodeId)?.spec.availability === 'active'),
    ).length;
  }
  // Where both ask for the same, either may be at work.
  const configs = [spec.update, spec.rollback];
  const most = (of: (config: UpdateConfig) => Micros, usual: Micros): Micros =>
    Math.max(...configs.map((config) => (config ? of(config) : usual)));
  const delay = most((config) => config.delay, 0);
  if (outdated > 0) return { what: `is being updated, has ${outdated} tasks left, and does not go on`, longest: delay };
  const monitor = most((config) => config.monitor, MONITOR);
  return { what: 'is updated, and the update goes on', longest: delay + Math.max(monitor, delay + 1_000_000) };
}
