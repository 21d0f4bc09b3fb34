/**
 * S11: rolling updates. At most `parallelism` slots change at once, and the next waits for `delay`. With `start-first`,
 * a running slot keeps running. Once failures exceed the ratio, replacement stops and the failure action is taken. A
 * rollback restores the previous spec exactly.
 * Source: `docker service update --help`, `design/orchestrators.md`.
 */
import { PREBUILT_WRITER } from '../../engine/manager/manager.ts';
import type { Node, Service, ServiceSpec, Task, UpdateConfig } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { differsFromSpec, isMidUpdate } from './convergence-checker.ts';
import { needsReplacement, type SlotLedger } from './slot-ledger.ts';
import { taskViolation } from './task-checker.ts';
import { Violation } from './violation.ts';

const READY = 384;
const RUNNING = 512;
const COMPLETE = 576;

/** Docker's defaults. */
const DEFAULTS: UpdateConfig = {
  parallelism: 1,
  delay: 0,
  monitor: 5_000_000,
  failureAction: 'pause',
  maxFailureRatio: 0,
  order: 'stop-first',
};

/** The leader times a failure from when it applies the report, which a slow disk delays by up to this long. */
const UNSURE = 1_000_000;

const FAILURE = 'due to failure or early termination of task ID';
/**
 * An update in these states may resume when a slot becomes dirty, because its node no longer fits or it has a second
 * task.
 */
const ENDED = ['completed', 'rollback_completed'];
/**
 * The allowed predecessors and the message of each update state. A paused rollback's message names the action taken.
 */
const STEPS: Readonly<Record<string, { from: readonly (string | null)[]; says: readonly string[] }>> = {
  updating: { from: [null], says: ['update in progress'] },
  paused: { from: ['updating', ...ENDED], says: [`update paused ${FAILURE}`] },
  completed: { from: ['updating', ...ENDED], says: ['update completed'] },
  rollback_started: { from: ['updating', ...ENDED], says: [`update rolled back ${FAILURE}`] },
  rollback_paused: { from: ['rollback_started'], says: [`update paused ${FAILURE}`, `rollback paused ${FAILURE}`] },
  rollback_completed: { from: ['rollback_started'], says: ['rollback completed'] },
};

/** The replacements that one leader made for one spec version. */
interface Rollout {
  readonly key: string;
  /** The tasks that the update created. */
  readonly tasks: string[];
  readonly failed: Set<string>;
  /** Bounds on the number of slots to change: all slots at the start and (next field) those with an outdated task. */
  readonly slots: number;
  readonly outdated: number;
  /** True once failures exceed the ratio. */
  exhausted: boolean;
}

export class UpdateChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  private readonly ledger: SlotLedger;
  private readonly rollouts = new Map<string, Rollout>();
  /** Each service's previous spec. */
  private readonly previous = new Map<string, { spec: ServiceSpec; before: ServiceSpec | null }>();
  /**
   * Services that were rolled back to an identical spec, as after a no-op update. A running update has the same target
   * and continues with the update config although the status says rollback, so it is unknown which config applies. The
   * same holds for a no-op update during a rollback.
   */
  private readonly noOpRollbacks = new Set<string>();
  /** The number of ended tasks that either an update or a restart may have created, by service and spec version. */
  private readonly endedReplacements = new Map<string, number>();
  /** Delayed tasks created in a slot with no runnable task. Updates create these. */
  private readonly revivals = new Set<string>();
  /** When each down or drained node last became available again. The orchestrator may not have seen that yet. */
  private readonly backAt = new Map<string, Micros>();
  /** The running slots of the services whose tasks the entry changes. */
  private runningBefore = new Map<string, Set<number>>();
  /** The slots that have only an outdated task, for the services that get a new task in the entry. */
  private outdatedBefore = new Map<string, Set<number>>();

  constructor(history: CommittedHistory, ledger: SlotLedger) {
    this.history = history;
    this.ledger = ledger;
  }

  before(entry: CommittedEntry): void {
    this.runningBefore = new Map();
    this.outdatedBefore = new Map();
    for (const { kind, action, object, old } of entry.changes) {
      if (kind === 'service') this.serviceChanged(entry, object as Service, old as Service | undefined, action);
      if (kind === 'task' && action === 'update') this.noteRunning(object as Task);
      if (kind === 'task' && action === 'create' && entry.writer === 'replicated') this.noteOutdated(object as Task);
      if (kind === 'node' && old && isUnavailable(old as Node) && !isUnavailable(object as Node))
        this.backAt.set(object.id, entry.at);
    }
  }

  after(entry: CommittedEntry): void {
    const begun = new Set<Rollout>();
    for (const { kind, action, object, old } of entry.changes) {
      if (kind !== 'task' || action === 'remove') continue;
      if (action !== 'create') this.taskChanged(object as Task, old as Task);
      else if (this.taskMade(entry, object as Task)) begun.add(this.rollouts.get((object as Task).serviceId)!);
    }
    for (const rollout of begun) this.checkBegin(rollout, entry);
    this.checkStartFirst(entry);
  }

  // ---- the spec

  private serviceChanged(entry: CommittedEntry, service: Service, old: Service | undefined, action: string): void {
    const { writer } = entry;
    // A prebuilt service counts as created at its full size.
    const known = writer === PREBUILT_WRITER ? undefined : this.previous.get(service.id);
    if (action === 'remove') {
      this.previous.delete(service.id);
      this.noOpRollbacks.delete(service.id);
      this.rollouts.delete(service.id);
    } else if (!old || !known) this.previous.set(service.id, { spec: service.spec, before: null });
    else if (service.updateStatus !== old.updateStatus && writer !== 'controlapi')
      this.statusChanged(entry, service, old);
    const isRollback = service.updateStatus?.state === 'rollback_started';
    const isTurned = isRollback && old?.updateStatus?.state !== 'rollback_started';
    if (old && known && action === 'update' && (service.spec !== old.spec || isTurned)) {
      this.rollouts.delete(service.id);
      const wasRollback = old.updateStatus?.state === 'rollback_started' || this.noOpRollbacks.has(service.id);
      if ((isRollback || wasRollback) && equal(service.spec, old.spec)) this.noOpRollbacks.add(service.id);
      else this.noOpRollbacks.delete(service.id);
      if (isRollback && !equal(service.spec, known.before))
        throw new Violation(
          'S11 rollback restores',
          `${nameOf(service)} is rolled back to another spec than it had before`,
        );
      // The spec version identifies a spec's tasks and keys their restart counts.
      if (isRollback && service.specVersion !== old.previousSpecVersion)
        throw new Violation('S11 rollback restores', `${nameOf(service)} is rolled back, but not to its version`);
      if (writer !== 'controlapi' && !isRollback)
        throw new Violation('S11 rollback restores', `${writer} changes the spec of ${nameOf(service)}`);
      // Automatic rollbacks leave nothing to roll back to.
      const before = isRollback && writer !== 'controlapi' ? null : known.spec;
      this.previous.set(service.id, { spec: service.spec, before });
    }
  }

  // ---- the status

  /** Checks update status transitions: an update starts, then completes or takes the configured failure action. */
  private statusChanged(entry: CommittedEntry, service: Service, old: Service): void {
    const from = old.updateStatus?.state ?? null;
    const { state, message } = service.updateStatus ?? { state: null, message: '' };
    const wrong = (what: string): Violation =>
      new Violation('S11 update status', `${nameOf(service)}: ${from} becomes ${state} (${message}), ${what}`);
    const isEither = from === 'rollback_started' && this.noOpRollbacks.has(service.id);
    const steps: readonly (string | null)[] = isEither ? [from, 'updating'] : [from];
    if (from === state && message === old.updateStatus?.message) return;
    if (state === null || !STEPS[state]?.from.some((step) => steps.includes(step)))
      throw wrong('which is no step of an update');
    if (!STEPS[state]!.says.includes(message.replace(/task \w+$/, 'task ID')))
      throw wrong('which is no message of that state');
    if (state === 'updating' || isEither) return;
    const config = (from === 'rollback_started' ? old.spec.rollback : old.spec.update) ?? DEFAULTS;
    const rollout = this.rollouts.get(service.id);
    const own = rollout?.key === `${entry.term}/${old.specVersion}` ? rollout : null;
    if (state.endsWith('completed') && own?.exhausted) throw wrong(`and ${own.failed.size} of its tasks have failed`);
    if (state.endsWith('completed')) this.checkMonitored(entry, own, config, wrong);
    else this.checkAction(old, state, message, own, config, wrong);
    // The rollback's tasks do not count against the limits of a later update.
    if (state === 'rollback_completed') this.rollouts.delete(service.id);
  }

  /** Checks that the new tasks ran for the monitor period, if the same leader started the update. */
  private checkMonitored(
    { at: trueTime }: CommittedEntry,
    rollout: Rollout | null,
    { monitor }: UpdateConfig,
    wrong: (what: string) => Violation,
  ): void {
    for (const id of rollout?.tasks ?? []) {
      const record = this.ledger.record(id);
      if (!record || record.stopped) continue;
      const done = record.ran ?? record.ended;
      if (!done) throw wrong(`and task ${id} does not run yet`);
      if (trueTime - done.trueTime < monitor - UNSURE && this.history.hasCorrectClocks)
        throw wrong(`${(trueTime - done.trueTime) / 1e6} s after task ${id} began to run`);
    }
  }

  /** Checks that the action is the configured one, and that enough of the update's tasks had ended to trigger it. */
  private checkAction(
    { id: serviceId, specVersion: version, updateStatus }: Service,
    state: string,
    message: string,
    rollout: Rollout | null,
    { failureAction, maxFailureRatio, delay, monitor }: UpdateConfig,
    wrong: (what: string) => Violation,
  ): void {
    const isRollback = updateStatus?.state === 'rollback_started';
    const taken =
      state === 'rollback_started' ? 'rollback' : isRollback && failureAction === 'rollback' ? 'rollback' : 'pause';
    if (failureAction !== taken) throw wrong(`the action asked for is ${failureAction}`);
    const id = /task (\w+)$/.exec(message)?.[1] ?? '';
    const task = this.history.tables.task.get(id);
    if (task && task.status.state <= RUNNING) throw wrong('and that task goes on');
    if (task && task.specVersion !== version) throw wrong('and that task is not of its spec');
    // A replacement for an ended task may also come from a restart, so the remaining checks do not apply.
    if (!rollout?.tasks.includes(id)) return;
    // An update that resumed after it ended covers only the slots that were dirty then.
    if (ENDED.includes(updateStatus?.state ?? '')) return;
    const perhaps = this.endedReplacements.get(`${serviceId}/${version}`) ?? 0;
    const ended = rollout.tasks.filter((one) => this.ledger.record(one)?.ended !== null).length + perhaps;
    const slots = Math.max(rollout.tasks.length + perhaps, rollout.outdated);
    if (ended / slots <= maxFailureRatio)
      throw wrong(`${ended} of ${slots} tasks have ended, ${maxFailureRatio} is the ratio allowed`);
    // If the delay is at least the monitor period, tasks are monitored until just after the delay.
    const watched = delay >= monitor ? delay + 1_000_000 : monitor;
    const { ran, ended: end } = this.ledger.record(id) ?? {};
    if (ran && end && this.history.hasCorrectClocks && end.trueTime - ran.trueTime > watched + UNSURE)
      throw wrong(`that task has run for ${(end.trueTime - ran.trueTime) / 1e6} s, ${watched / 1e6} s are watched`);
  }

  // ---- tasks that were replaced

  /** Returns true if this task starts an update. */
  private taskMade(entry: CommittedEntry, task: Task): boolean {
    const record = this.ledger.record(task.id);
    const service = this.history.tables.service.get(task.serviceId);
    if (record?.how === 'new' && task.desiredState === READY) this.revivals.add(task.id);
    // A global service's tasks are also replaced, all at once, when their node changes.
    if (record?.how !== 'update' || service?.spec.mode.kind !== 'replicated') return false;
    if (this.noOpRollbacks.has(service.id)) return false;
    const key = `${entry.term}/${task.specVersion}`;
    let rollout = this.rollouts.get(service.id);
    const isNew = rollout?.key !== key;
    if (!rollout || isNew) {
      const slots = new Set([...this.history.tasksOfService(service.id)].map(({ slot }) => slot)).size;
      const outdated = this.outdatedBefore.get(service.id)?.size ?? 0;
      rollout = { key, tasks: [], failed: new Set(), slots, outdated, exhausted: false };
      this.rollouts.set(service.id, rollout);
    }
    const config = configOf(service);
    if (rollout.exhausted)
      throw taskViolation(
        'S11 failures stop an update',
        task,
        `is made by an update of which ${rollout.failed.size} tasks have failed`,
      );
    this.checkPace(task, rollout, config, entry.at);
    rollout.tasks.push(task.id);
    return isNew;
  }

  /**
   * An update starts with as many slots as its parallelism allows, though some may have been restarted in the same
   * write. If tasks of the new spec exist, it started earlier.
   */
  private checkBegin({ tasks, outdated }: Rollout, { changes, index }: CommittedEntry): void {
    const task = this.history.tables.task.get(tasks[0]!)!;
    const begun = new Set<number>();
    for (const { kind, object } of changes)
      if (kind === 'task' && (object as Task).serviceId === task.serviceId) begun.add((object as Task).slot);
    for (const { id, specVersion } of this.history.tasksOfService(task.serviceId))
      if (specVersion === task.specVersion && this.ledger.record(id)?.created.index !== index) return;
    const service = this.history.tables.service.get(task.serviceId)!;
    // The same spec was submitted again, so the update continues under a new version.
    if (!service.updateStatus && isMidUpdate(service)) return;
    const { parallelism } = configOf(service);
    const most = parallelism === 0 ? outdated : Math.min(parallelism, outdated);
    if (begun.size < most)
      throw taskViolation(
        'S11 parallelism and delay',
        task,
        `is in one of ${begun.size} slots with which an update begins, ${most} may be changed at a time`,
      );
  }

  private noteOutdated({ serviceId, specVersion }: Task): void {
    if (this.outdatedBefore.has(serviceId)) return;
    const service = this.history.tables.service.get(serviceId);
    const slots = new Map<number, boolean>();
    for (const task of this.history.tasksOfService(serviceId)) {
      if (task.desiredState > RUNNING) continue;
      const isOutdated = task.specVersion !== specVersion && service !== undefined && differsFromSpec(task, service);
      slots.set(task.slot, isOutdated && task.status.state <= RUNNING && slots.get(task.slot) !== false);
    }
    this.outdatedBefore.set(serviceId, new Set([...slots].flatMap(([slot, isOld]) => (isOld ? [slot] : []))));
  }

  private checkPace(task: Task, { tasks }: Rollout, { parallelism, delay }: UpdateConfig, trueTime: Micros): void {
    if (parallelism === 0) return;
    const now = { at: task.meta.createdAt, trueTime };
    let busy = 0;
    for (const id of tasks) {
      const one = this.history.tables.task.get(id);
      const record = this.ledger.record(id);
      if (!one || !record) continue;
      const done = record.ran ?? record.ended;
      if (done === null ? one.desiredState <= COMPLETE : this.ledger.passed(done, now) < delay) busy++;
    }
    if (busy >= parallelism)
      throw taskViolation(
        'S11 parallelism and delay',
        task,
        `is made by an update that is at ${busy} slots already, ${parallelism} are allowed`,
      );
  }

  private taskChanged(task: Task, old: Task): void {
    if (task.status.state <= RUNNING || old.status.state > RUNNING) return;
    const rollout = this.rollouts.get(task.serviceId);
    const service = this.history.tables.service.get(task.serviceId);
    const record = this.ledger.record(task.id);
    if (record?.how === 'replacement' || this.revivals.delete(task.id)) {
      const key = `${task.serviceId}/${task.specVersion}`;
      this.endedReplacements.set(key, (this.endedReplacements.get(key) ?? 0) + 1);
    }
    if (!rollout?.tasks.includes(task.id) || !service || !record) return;
    const { failureAction, monitor, maxFailureRatio } = configOf(service);
    const inTime = record.ran === record.ended || this.ledger.passed(record.ran!, record.ended!) <= monitor - UNSURE;
    if (failureAction === 'continue' || !inTime || rollout.key !== `${record.term}/${service.specVersion}`) return;
    rollout.failed.add(task.id);
    if (rollout.failed.size / rollout.slots > maxFailureRatio) rollout.exhausted = true;
  }

  // ---- start-first

  private noteRunning({ serviceId }: Task): void {
    if (this.runningBefore.has(serviceId) || !this.ledger.mayOverlap(serviceId)) return;
    if (this.noOpRollbacks.has(serviceId)) return;
    const service = this.history.tables.service.get(serviceId);
    if (service?.spec.mode.kind !== 'replicated' || configOf(service).order !== 'start-first') return;
    this.runningBefore.set(serviceId, this.runningSlots(serviceId));
  }

  private runningSlots(serviceId: string): Set<number> {
    const slots = new Set<number>();
    for (const { slot, status, desiredState } of this.history.tasksOfService(serviceId))
      if (status.state === RUNNING && desiredState === RUNNING) slots.add(slot);
    return slots;
  }

  /** With start-first, a slot's running task is stopped for an update only after its replacement has started. */
  private checkStartFirst({ writer, changes, index, at }: CommittedEntry): void {
    if (writer !== 'replicated') return;
    for (const [serviceId, before] of this.runningBefore) {
      const now = this.runningSlots(serviceId);
      for (const { object, old, action } of changes) {
        const [task, was] = [object as Task, old as Task | undefined];
        if (action !== 'update' || task.serviceId !== serviceId || was?.desiredState !== RUNNING) continue;
        const isUpdate = task.desiredState > COMPLETE && task.desiredState < 800 && !this.isLost(task, at);
        if (!isUpdate || was.status.state !== RUNNING || !before.has(task.slot) || now.has(task.slot)) continue;
        if (!this.hasOther(task, index))
          throw taskViolation('S11 start-first', task, 'is told to stop before another one runs in its slot');
      }
    }
  }

  /**
   * Returns true if the slot already had another task of the new spec. An update keeps that task even if it is not
   * running yet or awaits a restart. A task that is restarted or given up in the same write counts only if it did not
   * come from an update; otherwise the update is dropping the running task because its own has failed.
   * `swarmkit: updater.go worker, useExistingTask`
   */
  private hasOther({ id, serviceId, slot }: Task, index: number): boolean {
    for (const other of this.history.tasksOfService(serviceId)) {
      if (other.slot !== slot || other.id === id) continue;
      const record = this.ledger.record(other.id);
      const hasEnded = needsReplacement(other, this.history.tables.node.get(other.nodeId));
      if (hasEnded && record?.stopped?.index === index && record.stopsPredecessor) return true;
      if (other.desiredState > RUNNING) continue;
      if (other.desiredState === RUNNING && other.status.state > RUNNING) continue;
      if (!record || record.created.index < index) return true;
    }
    return false;
  }

  private isLost({ nodeId }: Task, at: Micros): boolean {
    const node = this.history.tables.node.get(nodeId);
    return !node || isUnavailable(node) || at - (this.backAt.get(nodeId) ?? Number.NEGATIVE_INFINITY) <= UNSURE;
  }
}

/** Returns true if the node is down or drained, so that its tasks are rescheduled. */
function isUnavailable({ status, spec }: Node): boolean {
  return status.state === 'down' || spec.availability === 'drain';
}

/** The rollback config applies only until the rollback completes. Slots that are dirty after that get an ordinary update. */
function configOf({ spec, updateStatus }: Service): UpdateConfig {
  const isRollback = updateStatus?.state === 'rollback_started' || updateStatus?.state === 'rollback_paused';
  return (isRollback ? spec.rollback : spec.update) ?? DEFAULTS;
}

function nameOf({ spec }: Service): string {
  return `service ${spec.annotations.name}`;
}

/** Compares specs, ignoring the client's JSON spelling. */
function equal(a: ServiceSpec, b: ServiceSpec | null): boolean {
  return a === b || (b !== null && JSON.stringify(a) === JSON.stringify(b));
}
