/**
 * S3, S12: a slot has one task that should run, or two during a start-first update. A replacement starts only after its
 * delay and after its predecessor has stopped. Restarts stay within the restart policy.
 * Source: `design/task_model.md`, `docker service create --help` (restart-condition, restart-delay,
 * restart-max-attempts, restart-window).
 */
import type { Service, Task } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { LONGEST_WAIT } from './deadline-rules.ts';
import { isPerNode } from './placement-rules.ts';
import { isReleased, lastReportAt, type SlotLedger, type TaskRecord } from './slot-ledger.ts';
import { taskViolation } from './task-checker.ts';

const RUNNING = 512;
const COMPLETE = 576;
const REMOVE = 800;
/** Tolerance for timer rounding on clocks that run fast or slow. */
const ROUNDED = 1000;

/**
 * A slot's restarts under one spec. The engine may have counted up to `more` others, which cannot be told apart from
 * updates, or which it may have forgotten since.
 */
interface Restarts {
  readonly specVersion: number;
  readonly made: TaskRecord[];
  readonly more: number;
}

export class SlotChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  private readonly ledger: SlotLedger;
  /** Restarts by service and slot, under the current leader, for each spec whose count it may still hold. */
  private restarts = new Map<string, readonly Restarts[]>();
  private term = 0;
  /** Waiting tasks that an update kept as the replacement for another task. They start when that task has stopped. */
  private readonly kept = new Set<string>();

  constructor(history: CommittedHistory, ledger: SlotLedger) {
    this.history = history;
    this.ledger = ledger;
  }

  before({ term }: CommittedEntry): void {
    if (term !== this.term) this.restarts = this.found();
    this.term = term;
  }

  after(entry: CommittedEntry): void {
    for (const { object } of entry.changes)
      if (object.kind === 'task' && this.ledger.record(object.id)?.stopped?.index === entry.index)
        this.noteKept(object);
    for (const { kind, action, object, old } of entry.changes) {
      if (kind !== 'task' || action === 'remove') continue;
      const task = object as Task;
      const service = this.history.tables.service.get(task.serviceId);
      if (!service) continue;
      if (action === 'create') this.checkRestart(service, task, entry);
      if (action === 'create' || task.desiredState !== (old as Task).desiredState) this.checkNumber(service, task);
      if (isReleased(task, old as Task | undefined)) this.checkStart(service, task, entry);
      if (action === 'update') this.checkReplaced(service, task, old as Task, entry.index);
    }
  }

  /** S3 */
  private checkNumber(service: Service, task: Task): void {
    const meant = this.history
      .tasksOfSlot(service, task)
      .filter(
        ({ desiredState, status, jobIteration }) =>
          (desiredState === RUNNING || desiredState === COMPLETE) &&
          status.state <= RUNNING &&
          jobIteration === task.jobIteration,
      );
    const most = this.ledger.mayOverlap(service.id) ? 2 : 1;
    if (meant.length > most)
      throw taskViolation('S3 one task per slot', task, `is one of ${meant.length} that are meant to run in the slot`);
  }

  /** S12: checks that the restart policy allows this restart. */
  private checkRestart(service: Service, task: Task, entry: CommittedEntry): void {
    const record = this.ledger.record(task.id)!;
    const { replaces } = record;
    const key = keyOf(service, task);
    if (record.how === 'replacement' || record.how === 'update') this.noteUpdate(key, task, record);
    if (record.how !== 'restart' || !replaces) return;
    // A rollback ignores a slot whose task has ended, and refills it as a missing slot. `swarmkit: restart.go
    // UpdatableTasksInSlot`
    if (task.desiredState === RUNNING && rollsBackDuring(entry, service)) return;
    const { condition, maxAttempts, delay } = replaces.spec.restart;
    const isJob = replaces.jobIteration !== null;
    if (condition === 'none')
      throw taskViolation('S12 restart policy', task, `replaces ${replaces.id}, which is never to be restarted`);
    if (replaces.status.state === COMPLETE && (condition === 'on-failure' || isJob))
      throw taskViolation('S12 restart policy', task, `replaces ${replaces.id}, which has completed`);
    const startsAtOnce = task.desiredState >= RUNNING && task.desiredState <= COMPLETE;
    if (startsAtOnce && delay > 0 && !record.fromDrained && service.spec.mode.kind === 'replicated')
      throw taskViolation('S12 restart delay', task, `replaces ${replaces.id}, and is to start at once`);
    if (maxAttempts === 0) return;
    const counted = this.counted(key, replaces);
    const earlier = this.restartsOf(key, task);
    this.restarts.set(key, [{ ...earlier, made: [...earlier.made, record] }]);
    if (counted.least >= maxAttempts)
      throw taskViolation(
        'S12 restart attempts',
        task,
        `is restart ${counted.least + 1} of its slot, ${maxAttempts} are allowed`,
      );
  }

  /**
   * Only a restart under another spec resets a slot's count, so a spec that a rollback restores may find its attempts
   * used. `swarmkit: restart.go RecordRestartHistory`
   */
  private noteUpdate(key: string, task: Task, { how }: TaskRecord): void {
    const own = this.restartsOf(key, task);
    const others = this.restarts.get(key)?.filter((other) => other !== own) ?? [];
    const all = [...others, { ...own, more: own.more + (how === 'replacement' ? 1 : 0) }];
    this.restarts.set(
      key,
      all.map(({ specVersion, made, more }) => ({ specVersion, made: [], more: made.length + more })),
    );
  }

  private restartsOf(key: string, { specVersion }: Task): Restarts {
    return (
      this.restarts.get(key)?.find((known) => known.specVersion === specVersion) ?? { specVersion, made: [], more: 0 }
    );
  }

  /** Returns bounds on the number of earlier restarts that count against this task. */
  private counted(key: string, task: Task): { least: number; most: number } {
    const { made, more } = this.restartsOf(key, task);
    const { window } = task.spec.restart;
    if (window === 0) return { least: made.length, most: made.length + more };
    if (!this.history.hasCorrectClocks) return { least: 0, most: made.length + more };
    const failedAt = lastReportAt(task);
    const within = made.filter(({ created: { at } }) => at > failedAt - window && at < failedAt).length;
    return { least: within, most: within + more };
  }

  /**
   * S12: an ended task is restarted whenever the policy allows it. The same write may scale the service down and remove
   * the new replacement.
   */
  private checkReplaced(service: Service, task: Task, old: Task, index: number): void {
    const { condition, maxAttempts } = task.spec.restart;
    if (service.spec.mode.kind !== 'replicated' || condition === 'none') return;
    // During a start-first update, a slot has two tasks that may be restarted.
    if (this.ledger.mayOverlap(service.id)) return;
    if (task.status.state <= RUNNING || old.desiredState > RUNNING || task.desiredState <= COMPLETE) return;
    if (condition === 'on-failure' && task.status.state === COMPLETE) return;
    if (maxAttempts > 0 && this.counted(keyOf(service, task), task).most >= maxAttempts) return;
    if (task.desiredState >= REMOVE) return;
    for (const other of this.history.tasksOfSlot(service, task))
      if (other.desiredState <= RUNNING || this.ledger.record(other.id)?.created.index === index) return;
    throw taskViolation('S12 restart policy', task, 'has ended, and nothing takes its place');
  }

  /**
   * Reconstructs restart counts as a new leader does: in each slot, all remaining tasks of the newest spec except the
   * first. After a rollback the newest spec is not the current one, whose restarts are then unknown.
   */
  private found(): Map<string, readonly Restarts[]> {
    const bySlot = new Map<string, Restarts>();
    for (const task of this.history.tables.task.values()) {
      const service = this.history.tables.service.get(task.serviceId);
      const record = this.ledger.record(task.id);
      if (!service || !record) continue;
      const key = keyOf(service, task);
      const known = bySlot.get(key);
      if (known?.specVersion === task.specVersion) known.made.push(record);
      else if (!known || known.specVersion < task.specVersion)
        bySlot.set(key, { specVersion: task.specVersion, made: [record], more: 0 });
    }
    for (const { made } of bySlot.values()) made.sort((a, b) => a.created.index - b.created.index).shift();
    return new Map([...bySlot].map(([key, restarts]) => [key, [restarts]]));
  }

  /** S3, S12: checks that a replacement does not start too early. */
  private checkStart(service: Service, task: Task, { at: trueTime }: CommittedEntry): void {
    const record = this.ledger.record(task.id);
    if (!record) return;
    const now = { at: task.meta.updatedAt, trueTime };
    if (!this.kept.has(task.id)) this.checkDelay(task, record, now);
    // A new leader does not know what its predecessor was waiting for.
    if (record.term !== this.term) return;
    // In a start-first update, a kept task waits only for the task that it replaces.
    if (this.ledger.mayOverlap(service.id) && (record.how !== 'restart' || this.kept.has(task.id))) return;
    // A task that had already ended is not waited for. An outdated task may have been stopped in the same write.
    if (record.how === 'restart' && record.replaces!.status.state > RUNNING) return;
    const others = [...this.history.tasksOfSlot(service, task)].filter(
      (other) => other.id !== task.id && other.status.state <= RUNNING && other.desiredState > COMPLETE,
    );
    const [other] = others;
    const stopped = other && this.ledger.record(other.id)?.stopped;
    if (others.length !== 1 || !other || stopped?.index !== record.created.index) return;
    const unreachable = record.fromDown || (other.nodeId !== '' && this.ledger.lastDown(other.nodeId) >= stopped.index);
    if (!unreachable && this.ledger.passed(stopped, now) < LONGEST_WAIT)
      throw taskViolation(
        'S3 stop before start',
        task,
        `is to start ${this.ledger.passed(stopped, now) / 1e6} s after ${other.id} was told to stop, which still runs`,
      );
  }

  /**
   * When a task is told to stop, marks the others in its slot, except its own replacement, as possibly kept in its
   * place.
   */
  private noteKept(task: Task): void {
    const service = this.history.tables.service.get(task.serviceId);
    for (const { id, desiredState } of service ? this.history.tasksOfSlot(service, task) : [])
      if (desiredState <= RUNNING && this.ledger.record(id)?.replaces?.id !== task.id) this.kept.add(id);
  }

  private checkDelay(
    task: Task,
    { how, replaces, fromDrained, created }: TaskRecord,
    now: { at: Micros; trueTime: Micros },
  ): void {
    if (how !== 'restart' || !replaces || fromDrained) return;
    // Either task's delay may apply, because a new leader uses the replacement's.
    const delay = Math.min(replaces.spec.restart.delay, task.spec.restart.delay);
    if (this.ledger.passed(created, now) < delay - ROUNDED)
      throw taskViolation(
        'S12 restart delay',
        task,
        `is to start after ${this.ledger.passed(created, now) / 1e6} s, the delay is ${delay / 1e6} s`,
      );
  }
}

/** A rollback with no task to replace completes in the write that refills its slots. */
function rollsBackDuring({ changes }: CommittedEntry, service: Service): boolean {
  const before = changes.find(({ id }) => id === service.id)?.old as Service | undefined;
  return [before, service].some((version) => version?.updateStatus?.state === 'rollback_started');
}

function keyOf(service: Service, { slot, nodeId }: Task): string {
  return `${service.id}/${isPerNode(service) ? nodeId : slot}`;
}
