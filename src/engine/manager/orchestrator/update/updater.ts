/**
 * Rolling updates: replaces the dirty slots of a service a few at a time, watches the new tasks, and pauses or rolls back
 * when too many fail. Source: `swarmkit: manager/orchestrator/update/updater.go`.
 *
 * Where swarmkit has a goroutine per worker, an update here is a record that `write` moves on as far as the store allows:
 * each worker changes one slot, waits until the new task runs, sleeps the delay, and takes the next slot.
 *
 * A slot is one replica's position (`../slot.ts`). It is dirty if its task has an outdated spec, or if it has several
 * tasks. A worker is one of the update's `parallelism` lanes, not a worker node.
 */

import { deepEqual } from '../../../../lib/deep-equal.ts';
import type { EventId, Micros } from '../../../../protocol/events.ts';
import type { TaskReason } from '../../../../protocol/reasons.ts';
import type { Wait } from '../../../../protocol/wait.ts';
import { seconds } from '../../../kernel/time.ts';
import { aboutService, aboutTasks, decisionOnTasks, defeating } from '../../../store/concerned.ts';
import type { Service, ServiceSpec, Task, UpdateConfig, UpdateState, UpdateStatus } from '../../../store/objects.ts';
import { TaskState } from '../../../store/objects.ts';
import type { StoreEvent, StoreReader, Transaction } from '../../../store/store.ts';
import type { LeaderContext } from '../../subsystem.ts';
import type { RestartSupervisor } from '../restart/restart.ts';
import { CHANGES_PER_TURN, DEFAULT_UPDATE, isPerNode } from '../service.ts';
import { slotKey, slotTasks } from '../slot.ts';
import { createTask, isTaskDirty, isTerminal, newTask, setDesiredState, taskTimestamp } from '../task.ts';
import { decisionsAtStart, failureLeftAlone, tasksNotMoved, updateSetting } from './update-decisions.ts';

/** A worker that is not idle. */
type Work =
  /** The new task is held at desired state READY. With `andRun`, the worker then waits for it to run. */
  | { readonly step: 'starting'; readonly slot: string; readonly taskId: string; readonly andRun: boolean }
  /** Waits for the new task to run. With start-first, the old ones are stopped then. */
  | { readonly step: 'running'; readonly slot: string; readonly taskId: string; readonly since: Micros }
  | { readonly step: 'delaying'; readonly slot: string; readonly since: Micros };

interface Update {
  readonly serviceId: string;
  /** The target spec. */
  readonly spec: ServiceSpec;
  readonly rollback: boolean;
  readonly config: UpdateConfig;
  /** The number of dirty slots at the start, which is the denominator of the failure ratio. */
  readonly dirtySlots: number;
  /** Slots that no worker has taken yet. */
  queue: string[];
  /** The slots that had a task with the new spec from the start. */
  readonly begun: ReadonlySet<string>;
  workers: (Work | null)[];
  /**
   * `slots`: workers take slots from the queue. `draining`: the queue is empty and the last workers finish.
   * `monitoring`: the new tasks are watched for one more period, until `monitored`. `stopping`: paused or rolled back.
   */
  phase: 'slots' | 'draining' | 'monitoring' | 'monitored' | 'stopping';
  /** When it began, or its last monitor period did. */
  since: Micros;
  /** Tasks made by this update, with the time they were first seen running (or past it); null before. */
  updatedTasks: Map<string, Micros | null>;
  /** The tasks that failed while monitored, and those whose failure has not been evaluated yet. */
  failed: Set<string>;
  unevaluated: string[];
  timers: number[];
  cause: EventId;
}

export interface UpdateSupervisorState {
  /** By service. */
  updates: Map<string, Update>;
  /** The updates that can make progress. */
  awake: Set<string>;
}

export function initialUpdates(): UpdateSupervisorState {
  return { updates: new Map(), awake: new Set() };
}

interface TimerData {
  readonly serviceId: string;
  readonly worker: number;
}

export class UpdateSupervisor {
  readonly state: UpdateSupervisorState;
  private readonly context: LeaderContext;
  private readonly owner: string;
  private readonly restarts: RestartSupervisor;

  constructor(context: LeaderContext, owner: string, restarts: RestartSupervisor, state: UpdateSupervisorState) {
    this.context = context;
    this.owner = owner;
    this.restarts = restarts;
    this.state = state;
  }

  /**
   * Starts updating these slots to the service's spec. Does nothing if an update to that spec is running, and cancels
   * an update to another. `slots` has each slot's updatable tasks.
   */
  update(transaction: Transaction, service: Service, slots: readonly (readonly Task[])[], cause: EventId): void {
    const running = this.state.updates.get(service.id);
    if (running) {
      if (deepEqual(running.spec, service.spec)) return;
      this.cancel(service.id);
    }
    const status = service.updateStatus?.state;
    if (status === 'paused' || status === 'rollback_paused') return;
    const dirty = slots.filter((tasks) => this.isSlotDirty(transaction, service, tasks));
    if (dirty.length === 0) {
      for (const report of tasksNotMoved(transaction, service, () => slots.flat())) this.context.decided(report);
      if (status === 'updating' || status === 'rollback_started') this.complete(transaction, service.id, cause);
      return;
    }
    if (!status)
      this.setStatus(transaction, service.id, 'service.update.started', cause, () => ({
        state: 'updating',
        message: 'update in progress',
        startedAt: this.context.wallClock,
        completedAt: null,
      }));
    const rollback = status === 'rollback_started';
    const config = (rollback ? service.spec.rollback : service.spec.update) ?? DEFAULT_UPDATE;
    for (const report of decisionsAtStart(service, { rollback, config }, dirty.length)) this.context.decided(report);
    const workers = config.parallelism === 0 ? dirty.length : Math.min(config.parallelism, dirty.length);
    const keyOf = (tasks: readonly Task[]): string => slotKey(service, tasks[0]!);
    const begun = dirty.filter((tasks) => tasks.some((task) => !this.isDirty(transaction, service, task)));
    this.state.updates.set(service.id, {
      serviceId: service.id,
      spec: service.spec,
      rollback,
      config,
      dirtySlots: dirty.length,
      // Slots are updated in random order, because SwarmKit iterates over an unordered map.
      queue: this.context.random('updater.order', service.spec.annotations.name).shuffle(dirty.map(keyOf)),
      begun: new Set(begun.map(keyOf)),
      workers: new Array<null>(workers).fill(null),
      phase: 'slots',
      since: this.context.now,
      updatedTasks: new Map(),
      failed: new Set(),
      unevaluated: [],
      timers: [],
      cause,
    });
    this.wake(service.id);
  }

  /** Cancels an update at once. Tasks that it has started keep running. */
  cancel(serviceId: string): void {
    const update = this.state.updates.get(serviceId);
    if (!update) return;
    for (const timer of update.timers) this.context.cancel(timer);
    this.state.updates.delete(serviceId);
    this.state.awake.delete(serviceId);
  }

  // ---- store events

  onCommit(events: readonly StoreEvent[]): void {
    if (this.state.updates.size === 0) return;
    const awaited = this.awaitedTasks();
    for (const { kind, action, object: task } of events) {
      if (kind !== 'task') continue;
      const update = this.state.updates.get(task.serviceId);
      if (update) this.taskChanged(update, task, action === 'remove', awaited.has(task.id));
    }
  }

  /** Handles a timer of the owning orchestrator if this supervisor set it. */
  timer(kind: string, data: unknown): boolean {
    if (kind !== 'update.delay' && kind !== 'update.monitor') return false;
    const { serviceId, worker } = data as TimerData;
    const update = this.state.updates.get(serviceId);
    if (!update) return true;
    update.cause = this.context.cause;
    if (kind === 'update.delay') update.workers[worker] = null;
    else update.phase = 'monitored';
    this.wake(serviceId);
    return true;
  }

  /** Returns true if an update has a task failure that is not evaluated yet. */
  hasFailures(): boolean {
    return [...this.state.updates.values()].some(({ unevaluated }) => unevaluated.length > 0);
  }

  /** Advances the updates. Returns false if one turn was not enough. */
  write(transaction: Transaction): boolean {
    for (const [serviceId, update] of this.state.updates) {
      const mayGoOn = update.workers.some((work) => work?.step === 'starting' && !this.restarts.isWaiting(work.taskId));
      if (!mayGoOn && !this.state.awake.has(serviceId)) continue;
      if (transaction.size >= CHANGES_PER_TURN) {
        this.context.requestWrite(this.owner);
        return false;
      }
      this.state.awake.delete(serviceId);
      this.advance(transaction, update);
    }
    return true;
  }

  /** Reports what each update is waiting for. */
  waits(): Wait[] {
    return [...this.state.updates.values()].flatMap((update) => {
      const service = this.context.store.get('service', update.serviceId);
      return service && update.phase !== 'stopping' ? this.waitsOf(service, update) : [];
    });
  }

  private waitsOf(service: Service, update: Update): Wait[] {
    const { store } = this.context;
    const { config, workers, queue, since } = update;
    const base = { ...aboutService(service), isRollback: update.rollback, count: 1, since, until: null };
    if (update.phase === 'monitoring') {
      const setting = updateSetting(service, update, config.delay >= config.monitor ? 'delay' : 'monitor');
      return [{ ...base, reason: 'update-monitor', until: since + this.monitorPeriod(update), setting }];
    }
    const waits: Wait[] = [];
    const sleeping = workers.find((work) => work?.step === 'delaying');
    if (sleeping) {
      const times = { since: sleeping.since, until: sleeping.since + config.delay };
      waits.push({ ...base, ...times, reason: 'update-delay', setting: updateSetting(service, update, 'delay') });
    }
    const awaiting = workers.filter((work) => work?.step === 'running');
    const tasks = awaiting.flatMap(({ taskId }) => store.get('task', taskId) ?? []);
    if (tasks.length > 0) {
      const awaited = { ...aboutTasks(tasks, store), count: tasks.length, since: awaiting[0]!.since };
      waits.push({ ...base, ...awaited, reason: 'new-task', setting: updateSetting(service, update, 'order') });
    }
    if (queue.length > 0) {
      const setting = updateSetting(service, update, 'parallelism', String(config.parallelism * 2));
      waits.push({ ...base, reason: 'update-turn', count: queue.length, setting });
    }
    return waits;
  }

  /** Returns the ids of the tasks that workers are waiting for to run. */
  private awaitedTasks(): Set<string> {
    const ids = new Set<string>();
    for (const { workers } of this.state.updates.values())
      for (const work of workers) if (work?.step === 'running') ids.add(work.taskId);
    return ids;
  }

  private taskChanged(update: Update, task: Task, removed: boolean, awaited: boolean): void {
    const startedAt = update.updatedTasks.get(task.id);
    if (startedAt === undefined) return;
    const { now } = this.context;
    if (task.status.state >= TaskState.running && startedAt === null) update.updatedTasks.set(task.id, now);
    const isNewFailure = update.config.failureAction !== 'continue' && isTerminal(task) && !update.failed.has(task.id);
    const isMonitored = startedAt === null || now - startedAt <= this.monitorPeriod(update);
    if (isNewFailure && isMonitored && !update.unevaluated.includes(task.id)) update.unevaluated.push(task.id);
    if (!removed && !awaited && update.unevaluated.length === 0) return;
    update.cause = this.context.cause;
    this.wake(update.serviceId);
  }

  private wake(serviceId: string): void {
    this.state.awake.add(serviceId);
    this.context.requestWrite(this.owner);
  }

  // ---- advancing an update

  private advance(transaction: Transaction, update: Update): void {
    const service = transaction.get('service', update.serviceId);
    if (!service) {
      this.cancel(update.serviceId);
      return;
    }
    // The spec has changed again, so the orchestrator is about to start another update instead.
    if (!deepEqual(service.spec, update.spec)) return;
    // The last workers finish before failures are evaluated again.
    if (update.phase !== 'draining') this.evaluateFailures(transaction, update);
    for (let worker = 0; worker < update.workers.length; worker++)
      this.advanceWorker(transaction, service, update, worker);
    if (update.phase === 'slots' && update.queue.length === 0) update.phase = 'draining';
    const idle = update.workers.every((work) => work === null);
    if (update.phase === 'draining' && idle) this.startMonitoring(transaction, update);
    if (update.phase === 'monitored') {
      this.cancel(update.serviceId);
      this.complete(transaction, update.serviceId, update.cause);
    }
    if (update.phase === 'stopping' && idle) this.cancel(update.serviceId);
  }

  private startMonitoring(transaction: Transaction, update: Update): void {
    update.phase = 'monitoring';
    update.since = this.context.now;
    this.evaluateFailures(transaction, update);
    if (update.phase !== 'monitoring') return;
    const data: TimerData = { serviceId: update.serviceId, worker: 0 };
    update.timers.push(this.context.schedule(this.owner, this.monitorPeriod(update), 'update.monitor', data));
  }

  /** If the delay is at least as long as the monitor period, tasks are monitored until after the delay. */
  private monitorPeriod({ config, phase }: Update): Micros {
    const isEnding = phase === 'draining' || phase === 'monitoring';
    return isEnding && config.delay >= config.monitor ? config.delay + seconds(1) : config.monitor;
  }

  private advanceWorker(transaction: Transaction, service: Service, update: Update, worker: number): void {
    for (;;) {
      const work = update.workers[worker]!;
      const next = work
        ? this.step(transaction, service, update, worker, work)
        : this.take(transaction, service, update, worker);
      if (next === 'wait') return;
      update.workers[worker] = next;
      if (next === null && update.phase !== 'slots') return;
    }
  }

  /** Advances a busy worker by one step, or leaves it waiting. */
  private step(
    transaction: Transaction,
    service: Service,
    update: Update,
    worker: number,
    work: Work,
  ): Work | null | 'wait' {
    if (work.step === 'delaying') return 'wait';
    if (work.step === 'starting') {
      if (this.restarts.isWaiting(work.taskId)) return 'wait';
      return work.andRun
        ? { step: 'running', slot: work.slot, taskId: work.taskId, since: this.context.now }
        : this.pauseAfter(update, worker, work.slot);
    }
    const task = transaction.get('task', work.taskId);
    if (task && task.status.state < TaskState.running) return 'wait';
    if (task?.status.state === TaskState.running && update.config.order === 'start-first') {
      const others = this.tasksInSlot(transaction, service, work.slot).filter(({ id }) => id !== task.id);
      // Its node was drained as it started, so its replacement is kept.
      const isReplaced = task.desiredState > TaskState.running;
      const old = isReplaced ? others.filter((other) => this.isDirty(transaction, service, other)) : others;
      this.stopOld(transaction, old, { code: 'successor-running', task: task.id }, update.cause);
    }
    return this.pauseAfter(update, worker, work.slot);
  }

  private pauseAfter(update: Update, worker: number, slot: string): Work | null {
    if (update.config.delay === 0) return null;
    const data: TimerData = { serviceId: update.serviceId, worker };
    update.timers.push(this.context.schedule(this.owner, update.config.delay, 'update.delay', data));
    return { step: 'delaying', slot, since: this.context.now };
  }

  /** An idle worker takes the next slot. */
  private take(transaction: Transaction, service: Service, update: Update, worker: number): Work | null | 'wait' {
    if (update.phase !== 'slots') return 'wait';
    const slot = update.queue.shift();
    if (slot === undefined) return 'wait';
    // The slot as it is now: a restart may have changed it since the update began.
    const tasks = this.tasksInSlot(transaction, service, slot);
    if (tasks.length === 0) return null;
    if (!this.isSlotDirty(transaction, service, tasks)) {
      // SwarmKit goes by the slot as it was at the start, so a slot that a drain or restart has renewed still takes its
      // turn. Stop-first fails to stop the old task and only sleeps the delay; start-first starts one more task.
      // Simplified: the renewed task stops as soon as that one runs. In SwarmKit both run until the update is over.
      const startsAnother = update.config.order === 'start-first' && !update.begun.has(slot);
      return startsAnother
        ? this.replace(transaction, service, update, slot, tasks)
        : this.pauseAfter(update, worker, slot);
    }
    const clean = tasks.filter((task) => !this.isDirty(transaction, service, task));
    const existing =
      clean.find((task) => task.desiredState === TaskState.running) ??
      clean.find((task) => task.desiredState < TaskState.running);
    return existing
      ? this.keepExisting(transaction, update, worker, slot, existing, tasks)
      : this.replace(transaction, service, update, slot, tasks);
  }

  /** Keeps a task that already has the new spec, and shuts down the slot's others. */
  private keepExisting(
    transaction: Transaction,
    update: Update,
    worker: number,
    slot: string,
    existing: Task,
    tasks: readonly Task[],
  ): Work | null {
    const others = tasks.filter(({ id }) => id !== existing.id);
    const stopped = this.stopOld(transaction, others, { code: 'successor-exists', task: existing.id }, update.cause);
    if (existing.desiredState >= TaskState.running) return this.pauseAfter(update, worker, slot);
    this.restarts.delayStart(transaction, stopped, existing.id, 0);
    return { step: 'starting', slot, taskId: existing.id, andRun: false };
  }

  private replace(
    transaction: Transaction,
    service: Service,
    update: Update,
    slot: string,
    tasks: readonly Task[],
  ): Work {
    const [first] = tasks;
    const successor = newTask(this.context, service, first!.slot, isPerNode(service) ? first!.nodeId : '');
    const why: TaskReason = update.rollback ? { code: 'rollback' } : { code: 'update' };
    createTask(this.context, transaction, { ...successor, desiredState: TaskState.ready }, why, update.cause);
    update.updatedTasks.set(successor.id, null);
    const startFirst = update.config.order === 'start-first';
    // Simplified: if an interrupted update left several tasks, only one stays until the new task runs. SwarmKit keeps
    // them all.
    const kept = startFirst ? (tasks.find((task) => task.status.state === TaskState.running) ?? first) : undefined;
    const others = tasks.filter((task) => task !== kept);
    const replaced: TaskReason = { code: 'replaced-by', task: successor.id, because: why };
    const stopped = this.stopOld(transaction, others, replaced, update.cause);
    this.restarts.delayStart(transaction, startFirst ? null : stopped, successor.id, 0);
    return { step: 'starting', slot, taskId: successor.id, andRun: true };
  }

  /** Shuts down the tasks that should be running, and returns the last of them. */
  private stopOld(transaction: Transaction, tasks: readonly Task[], why: TaskReason, cause: EventId): Task | null {
    let stopped: Task | null = null;
    for (const task of tasks) {
      if (task.desiredState > TaskState.running) continue;
      setDesiredState(this.context, transaction, task, TaskState.shutdown, why, cause);
      stopped = task;
    }
    return stopped;
  }

  // ---- failures

  private evaluateFailures(transaction: Transaction, update: Update): void {
    for (const taskId of update.unevaluated.splice(0)) {
      if (update.phase === 'stopping' || update.failed.has(taskId)) continue;
      update.failed.add(taskId);
      // SwarmKit compares in single precision.
      const ratio = Math.fround(update.failed.size / update.dirtySlots);
      const isTooMany = ratio > Math.fround(update.config.maxFailureRatio);
      this.explainFailure(transaction, update, taskId, isTooMany);
      if (isTooMany) this.takeAction(transaction, update, taskId);
    }
  }

  private explainFailure(reader: StoreReader, update: Update, taskId: string, isTooMany: boolean): void {
    const [service, task] = [reader.get('service', update.serviceId), reader.get('task', taskId)];
    if (!service || !task) return;
    const action = update.rollback || update.config.failureAction === 'pause' ? 'paused' : 'rolled-back';
    const setting = updateSetting(service, update, isTooMany ? 'failureAction' : 'maxFailureRatio');
    const report = decisionOnTasks(isTooMany ? action : 'failure-tolerated', [task], reader, setting);
    this.context.decided(isTooMany ? report : defeating(report));
  }

  /** Reports it if a task's end is not held against the update. `old` is the task before it ended. */
  explainEnd(service: Service, task: Task, old: Task): void {
    const { store, wallClock: now } = this.context;
    const update = this.state.updates.get(service.id);
    const ranFor = old.status.state === TaskState.running ? now - taskTimestamp(old) : null;
    const report = failureLeftAlone(store, service, task, {
      now,
      ranFor,
      monitor: update && this.monitorPeriod(update),
    });
    if (report) this.context.decided(report);
  }

  private takeAction(transaction: Transaction, update: Update, taskId: string): void {
    update.phase = 'stopping';
    update.queue = [];
    const reason = `due to failure or early termination of task ${taskId}`;
    if (update.config.failureAction === 'pause') this.pause(transaction, update, `update paused ${reason}`);
    else if (update.rollback) this.pause(transaction, update, `rollback paused ${reason}`);
    else this.rollBack(transaction, update, `update rolled back ${reason}`);
  }

  private pause(transaction: Transaction, { serviceId, cause }: Update, message: string): void {
    this.setStatus(transaction, serviceId, 'service.update.paused', cause, (status) => {
      const state = status?.state === 'rollback_started' ? 'rollback_paused' : 'paused';
      return status && { ...status, state, message };
    });
  }

  private rollBack(transaction: Transaction, { serviceId, cause }: Update, message: string): void {
    const service = transaction.get('service', serviceId);
    if (!service?.updateStatus || !service.previousSpec) return;
    transaction.update({
      ...service,
      spec: service.previousSpec,
      specVersion: service.previousSpecVersion ?? service.specVersion,
      previousSpec: null,
      previousSpecVersion: null,
      updateStatus: { ...service.updateStatus, state: 'rollback_started', message },
    });
    this.context.begin('service.update.rolled-back', [`service:${serviceId}`], { message }, cause);
  }

  private complete(transaction: Transaction, serviceId: string, cause: EventId): void {
    this.setStatus(transaction, serviceId, 'service.update.completed', cause, (status) => {
      if (!status) return null;
      const rollback = status.state === 'rollback_started';
      const state: UpdateState = rollback ? 'rollback_completed' : 'completed';
      const message = rollback ? 'rollback completed' : 'update completed';
      return { ...status, state, message, completedAt: this.context.wallClock };
    });
  }

  /** Changes the update status, unless it is null because a spec change has reset it in the meantime. */
  private setStatus(
    transaction: Transaction,
    serviceId: string,
    kind: `service.update.${'started' | 'paused' | 'completed'}`,
    cause: EventId,
    change: (status: UpdateStatus | null) => UpdateStatus | null,
  ): void {
    const service = transaction.get('service', serviceId);
    if (!service) return;
    const updateStatus = change(service.updateStatus);
    if (!updateStatus) return;
    transaction.update({ ...service, updateStatus });
    const { state, message } = updateStatus;
    this.context.begin(kind, [`service:${serviceId}`], { name: service.spec.annotations.name, state, message }, cause);
  }

  // ---- slots

  private tasksInSlot(reader: StoreReader, service: Service, slot: string): readonly Task[] {
    return this.restarts.updatableTasks(slotTasks(reader, service, slot), service);
  }

  private isSlotDirty(reader: StoreReader, service: Service, tasks: readonly Task[]): boolean {
    return tasks.length > 1 || (tasks.length === 1 && this.isDirty(reader, service, tasks[0]!));
  }

  private isDirty(reader: StoreReader, service: Service, task: Task): boolean {
    return isTaskDirty(service, task, task.nodeId ? reader.get('node', task.nodeId) : undefined);
  }
}
