/**
 * The restart supervisor replaces a task that has stopped or lost its node, if the policy allows. It starts the
 * replacement once the delay is over and the old task is gone. Source: `swarmkit:
 * manager/orchestrator/restart/restart.go`.
 *
 * A replacement is created at once, in the same slot, with desired state READY, so it is scheduled and its image is
 * pulled during the delay. SwarmKit has a goroutine per delay; here a delay is a record that timers and commits make
 * due (`isDue`), and the owning orchestrator's next write turn carries it out.
 */

import { cached } from '../../../../lib/cached.ts';
import type { EventId, Micros } from '../../../../protocol/events.ts';
import type { TaskReason } from '../../../../protocol/reasons.ts';
import { type Setting, settingOf } from '../../../../protocol/settings.ts';
import type { Wait } from '../../../../protocol/wait.ts';
import type { DecisionReport } from '../../../kernel/journal.ts';
import { seconds } from '../../../kernel/time.ts';
import { aboutTasks, decisionOnTasks, defeating, durationSetting, serviceSetting } from '../../../store/concerned.ts';
import type { Service, Task } from '../../../store/objects.ts';
import { TaskState, taskStateName } from '../../../store/objects.ts';
import type { StoreEvent, StoreReader, Transaction } from '../../../store/store.ts';
import type { LeaderContext } from '../../subsystem.ts';
import { DEFAULT_STOP_GRACE, isJob, isPerNode } from '../service.ts';
import { slotKey } from '../slot.ts';
import { createTask, isTerminal, newTask, setDesiredState, taskRefs, taskTimestamp } from '../task.ts';

/** How long a replacement waits for the old task to stop. */
const OLD_TASK_TIMEOUT: Micros = seconds(60);

/** A replacement (or updated task) that must not start yet. */
interface DelayedStart {
  readonly since: Micros;
  readonly delay: Micros;
  /** True once the restart delay has passed. */
  delayed: boolean;
  /** The task that has to stop first, and its node. */
  waitsFor: { readonly taskId: string; readonly nodeId: string } | null;
  readonly timers: number[];
  /** Set if the waiting task has itself failed or lost its node: the reason for its own restart after this delay. */
  restartAfter: TaskReason | null;
  /** The cause of its start: the last event that it waited for. */
  cause: EventId;
}

/** Restarts of one slot under one version of the spec. */
interface SlotHistory {
  specVersion: number;
  total: number;
  /** The restart times, kept only if the policy has a window. */
  restartedAt: Micros[];
}

export interface RestartState {
  /** By id of the task to be started. */
  delays: Map<string, DelayedStart>;
  /** By service and slot. */
  history: Map<string, Map<string, SlotHistory>>;
}

export function initialRestarts(): RestartState {
  return { delays: new Map(), history: new Map() };
}

/** The data of its timers. */
interface TimerData {
  readonly taskId: string;
}

export class RestartSupervisor {
  readonly state: RestartState;
  private readonly context: LeaderContext;
  /** The subsystem whose turns and timers it uses. */
  private readonly owner: string;

  constructor(context: LeaderContext, owner: string, state: RestartState) {
    this.context = context;
    this.owner = owner;
    this.state = state;
  }

  /** Shuts a task down and replaces it if its restart policy says so. */
  restart(transaction: Transaction, service: Service, task: Task, why: TaskReason, cause: EventId): void {
    const delay = this.state.delays.get(task.id);
    if (delay) {
      delay.restartAfter ??= isTerminal(task) ? { code: 'failed-during-delay' } : why;
      return;
    }
    if (task.desiredState > TaskState.complete) return;
    setDesiredState(this.context, transaction, task, TaskState.shutdown, why, cause);
    const node = transaction.get('node', task.nodeId);
    if (node?.spec.availability === 'drain' && !isTerminal(task)) {
      const setting = settingOf('availability', node.description?.hostname ?? node.id, 'drain');
      this.context.decided(decisionOnTasks('evicted', [task], transaction, setting));
    }
    if (!this.shouldRestart(task, service)) {
      const { condition, maxAttempts } = task.spec.restart;
      if (!isJob(service) || task.jobIteration === service.jobIteration)
        this.context.decided(decisionOnTasks('not-restarted', [task], transaction, refusingSetting(task)));
      const payload = { service: service.spec.annotations.name, slot: task.slot, condition, maxAttempts };
      this.context.emit('task.left', taskRefs(task), { ...payload, state: taskStateName(task.status.state) }, cause);
      return;
    }

    this.context.decided(this.restartDecision(transaction, service, task));
    const fresh = newTask(this.context, service, task.slot, isPerNode(service) ? task.nodeId : '');
    const replacement: Task = {
      ...fresh,
      desiredState: TaskState.ready,
      jobIteration: isJob(service) ? service.jobIteration : null,
    };
    createTask(this.context, transaction, replacement, { code: 'replaces', task: task.id, because: why }, cause);
    this.recordRestart(service, replacement);
    const mustWaitForStop = node?.status.state !== 'down' && task.status.state <= TaskState.running;
    // The tasks of a drained node skip the delay, because they did not fail.
    const restartDelay = node?.spec.availability === 'drain' ? 0 : task.spec.restart.delay;
    if (restartDelay > 0)
      this.context.decided(
        decisionOnTasks('delayed', [task], transaction, durationSetting(task, 'restart-delay', restartDelay)),
      );
    this.delayStart(transaction, mustWaitForStop ? task : null, replacement.id, restartDelay);
  }

  /** A task whose slot has used up its attempts is replaced only because some of them lie outside the window. */
  private restartDecision(reader: StoreReader, service: Service, task: Task): DecisionReport {
    const { condition, maxAttempts, window } = task.spec.restart;
    const history = this.state.history.get(task.serviceId)?.get(slotKey(service, task));
    const isBeyondLimit = maxAttempts > 0 && history?.specVersion === task.specVersion && history.total >= maxAttempts;
    return isBeyondLimit
      ? defeating(
          decisionOnTasks('attempts-not-counted', [task], reader, durationSetting(task, 'restart-window', window)),
        )
      : decisionOnTasks('restarted', [task], reader, serviceSetting(task, 'restart-condition', condition));
  }

  /** Returns true if the task's restart policy allows a replacement. */
  shouldRestart(task: Task, service: Service): boolean {
    const { condition, maxAttempts, window } = task.spec.restart;
    if (condition === 'none') return false;
    const finished = task.status.state === TaskState.complete;
    if (finished && (condition === 'on-failure' || isJob(service))) return false;
    // Simplified: a task of a job's earlier iteration is not replaced, because the new iteration has its own task for
    // each slot. SwarmKit replaces it, which makes one too many.
    if (isJob(service) && task.jobIteration !== service.jobIteration) return false;
    if (maxAttempts === 0) return true;
    const history = this.state.history.get(task.serviceId)?.get(slotKey(service, task));
    if (!history || history.specVersion !== task.specVersion) return true;
    if (window === 0) return history.total < maxAttempts;
    // Counts only the restarts within the window before this failure, not those at or after it.
    const failedAt = taskTimestamp(task);
    history.restartedAt = history.restartedAt.filter((at) => at > failedAt - window);
    return history.restartedAt.filter((at) => at < failedAt).length < maxAttempts;
  }

  /**
   * Returns the tasks of a slot that an update considers: those that should be running, or else the newest if it must
   * not be restarted (so that an update can still replace it). An empty result means that the slot is dead. A rollback
   * skips finished tasks, so that it ends with running ones.
   */
  updatableTasks(slot: readonly Task[], service: Service): readonly Task[] {
    const live = slot.filter((task) => task.desiredState <= TaskState.running);
    if (live.length > 0 || slot.length === 0) return live;
    if (service.updateStatus?.state === 'rollback_started') return [];
    // Simplified: a slot that is being scaled away does not count. SwarmKit counts it if it must not be restarted, and
    // then removes another slot instead.
    if (slot.every((task) => task.desiredState >= TaskState.remove)) return [];
    const newest = slot.reduce((a, b) => (taskTimestamp(a) < taskTimestamp(b) ? b : a));
    return this.shouldRestart(newest, service) ? [] : [newest];
  }

  /** Counts a replacement against its slot if attempts are limited. */
  recordRestart(service: Service, replacement: Task): void {
    const { maxAttempts, window } = replacement.spec.restart;
    if (maxAttempts === 0) return;
    const ofService = cached(this.state.history, service.id, () => new Map<string, SlotHistory>());
    const key = slotKey(service, replacement);
    let ofSlot = ofService.get(key);
    if (ofSlot?.specVersion !== replacement.specVersion)
      ofService.set(key, (ofSlot = { specVersion: replacement.specVersion, total: 0, restartedAt: [] }));
    ofSlot.total++;
    if (window !== 0) ofSlot.restartedAt.push(replacement.meta.createdAt);
  }

  /**
   * Holds a task at desired state READY until a delay has passed and another task has stopped. Replaces any earlier
   * wait.
   */
  delayStart(reader: StoreReader, old: Task | null, taskId: string, delay: Micros): void {
    this.cancel(taskId);
    const { context, owner } = this;
    const stopped = old === null || this.hasStopped(reader, old.id, old.nodeId);
    const data: TimerData = { taskId };
    const start: DelayedStart = {
      since: context.now,
      delay,
      delayed: delay === 0,
      waitsFor: stopped ? null : { taskId: old.id, nodeId: old.nodeId },
      timers: [],
      restartAfter: null,
      cause: context.cause,
    };
    if (delay !== 0) start.timers.push(context.schedule(owner, delay, 'restart.delay', data));
    if (!stopped) start.timers.push(context.schedule(owner, OLD_TASK_TIMEOUT, 'restart.timeout', data));
    this.state.delays.set(taskId, start);
    if (isDue(start)) context.requestWrite(owner);
  }

  /** Returns true if the task's start is still delayed. */
  isWaiting(taskId: string): boolean {
    return this.state.delays.has(taskId);
  }

  /** Reports the starts that are held back, by service. */
  waits(): Wait[] {
    const { store } = this.context;
    const held = [...this.state.delays].flatMap(([id, start]) => {
      const task = store.get('task', id);
      return task && !isDue(start) ? { task, start } : [];
    });
    const groups = Map.groupBy(held, ({ task, start }) => `${task.serviceId} ${start.delayed}`);
    return [...groups.values()].map((group): Wait => {
      const { task, start } = group[0]!;
      const { since, delay, delayed, waitsFor } = start;
      const tasks = group.map((one) => one.task);
      const base = { ...aboutTasks(tasks, store), count: tasks.length, since };
      if (!delayed) {
        // A new leader waits only for the rest of the delay.
        const setting = durationSetting(task, 'restart-delay', Math.max(delay, task.spec.restart.delay));
        return { ...base, reason: 'restart-delay', until: since + delay, setting };
      }
      const old = waitsFor && store.get('task', waitsFor.taskId);
      return { ...base, reason: 'old-task', until: since + OLD_TASK_TIMEOUT, setting: graceSetting(old ?? task) };
    });
  }

  /** Cancels a delayed start. */
  cancel(taskId: string): void {
    const start = this.state.delays.get(taskId);
    if (!start) return;
    for (const timer of start.timers) this.context.cancel(timer);
    this.state.delays.delete(taskId);
  }

  forgetService(serviceId: string): void {
    this.state.history.delete(serviceId);
  }

  // ---- store events

  /** Notes which old tasks have stopped. */
  onCommit(events: readonly StoreEvent[]): void {
    const { delays } = this.state;
    if (delays.size === 0) return;
    const gone = new Set<string>();
    for (const event of events) {
      if (event.kind === 'task' && (event.action === 'remove' || isTerminal(event.object))) gone.add(event.id);
      if (event.kind === 'node' && (event.action === 'remove' || event.object.status.state === 'down'))
        gone.add(event.id);
      if (event.kind === 'task' && event.action === 'remove') this.cancel(event.id);
    }
    if (gone.size === 0) return;
    for (const start of delays.values())
      if (start.waitsFor && (gone.has(start.waitsFor.taskId) || gone.has(start.waitsFor.nodeId)))
        this.stopWaiting(start);
  }

  /** Handles a timer of the owning orchestrator if this supervisor set it. */
  timer(kind: string, data: unknown): boolean {
    if (kind !== 'restart.delay' && kind !== 'restart.timeout') return false;
    const start = this.state.delays.get((data as TimerData).taskId);
    if (!start) return true;
    if (kind === 'restart.timeout') {
      const { store } = this.context;
      const old = start.delayed && start.waitsFor && store.get('task', start.waitsFor.taskId);
      if (old && graceOf(old) >= OLD_TASK_TIMEOUT)
        this.context.decided(defeating(decisionOnTasks('started-beside-old', [old], store, graceSetting(old, '50s'))));
      this.stopWaiting(start);
    } else {
      start.delayed = true;
      this.wake(start);
    }
    return true;
  }

  /** Starts the tasks that are due. */
  write(transaction: Transaction): void {
    for (const [taskId, start] of this.state.delays) {
      if (!isDue(start)) continue;
      this.cancel(taskId);
      this.startNow(transaction, taskId, start.cause);
      if (start.restartAfter) this.restartAfterDelay(transaction, taskId, start.restartAfter, start.cause);
    }
  }

  /** Starts a task that is waiting at desired state READY. */
  startNow(transaction: Transaction, taskId: string, cause: EventId): void {
    const task = transaction.get('task', taskId);
    if (!task || task.desiredState >= TaskState.running) return;
    // The service was just removed, and its tasks are about to follow.
    if (!transaction.get('service', task.serviceId)) return;
    const wanted = task.jobIteration === null ? TaskState.running : TaskState.complete;
    setDesiredState(this.context, transaction, task, wanted, { code: 'delay-over' }, cause);
  }

  private restartAfterDelay(transaction: Transaction, taskId: string, why: TaskReason, cause: EventId): void {
    const task = transaction.get('task', taskId);
    if (!task || task.desiredState > TaskState.complete) return;
    const service = transaction.get('service', task.serviceId);
    if (service) this.restart(transaction, service, task, why, cause);
  }

  private stopWaiting(start: DelayedStart): void {
    start.waitsFor = null;
    this.wake(start);
  }

  private wake(start: DelayedStart): void {
    start.cause = this.context.cause;
    if (isDue(start)) this.context.requestWrite(this.owner);
  }

  /** Returns true if the task has stopped, or if no node is left to report on it. */
  private hasStopped(reader: StoreReader, taskId: string, nodeId: string): boolean {
    const task = reader.get('task', taskId);
    if (!task || isTerminal(task)) return true;
    const node = reader.get('node', nodeId);
    return nodeId !== '' && (node === undefined || node.status.state === 'down');
  }
}

/** Returns the part of the restart policy that allows no replacement for this task. */
export function refusingSetting(task: Task): Setting {
  const { condition, maxAttempts } = task.spec.restart;
  const isByCondition =
    condition === 'none' || (condition === 'on-failure' && task.status.state === TaskState.complete);
  return isByCondition
    ? serviceSetting(task, 'restart-condition', condition)
    : serviceSetting(task, 'restart-max-attempts', maxAttempts);
}

const graceOf = (task: Task): Micros => task.spec.container.stopGracePeriod ?? DEFAULT_STOP_GRACE;

const graceSetting = (task: Task, instead?: string): Setting =>
  durationSetting(task, 'stop-grace-period', graceOf(task), instead);

function isDue(start: DelayedStart): boolean {
  return start.delayed && start.waitsFor === null;
}
