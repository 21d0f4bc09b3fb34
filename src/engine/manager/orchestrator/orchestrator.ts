/**
 * The base class of the replicated, global and jobs orchestrators, which make a service's tasks match its spec.
 *
 * `onCommit` only notes what needs attention, in maps from an object's id to the trace event that caused the work.
 * `write` then does that work in write turns (see `../subsystem.ts`) of about `CHANGES_PER_TURN` changes each. Every
 * orchestrator has its own restart and update supervisors, which share its turns and timers.
 */

import type { EventId } from '../../../protocol/events.ts';
import type { TaskReason } from '../../../protocol/reasons.ts';
import type { Wait } from '../../../protocol/wait.ts';
import { type Service, type Task, TaskState } from '../../store/objects.ts';
import type { StoreEvent, Transaction } from '../../store/store.ts';
import type { LeaderContext, Subsystem } from '../subsystem.ts';
import { initialRestarts, type RestartState, RestartSupervisor } from './restart/restart.ts';
import { CHANGES_PER_TURN } from './service.ts';
import { isTerminal, setDesiredState } from './task.ts';
import { type InitHandler, takeOverTasks } from './taskinit/task-init.ts';
import { initialUpdates, UpdateSupervisor, type UpdateSupervisorState } from './update/updater.ts';

export interface OrchestratorState {
  /** True once the previous leader's tasks have been taken over. */
  initialized: boolean;
  /** The services to reconcile, and those that were removed. */
  reconcile: Map<string, EventId>;
  removed: Map<string, EventId>;
  restarts: RestartState;
  updates: UpdateSupervisorState;
}

export function initialOrchestrator(): OrchestratorState {
  return {
    initialized: false,
    reconcile: new Map(),
    removed: new Map(),
    restarts: initialRestarts(),
    updates: initialUpdates(),
  };
}

export abstract class Orchestrator<State extends OrchestratorState> implements Subsystem<State>, InitHandler {
  readonly name: string;
  readonly state: State;
  protected readonly context: LeaderContext;
  protected readonly restarts: RestartSupervisor;
  protected readonly updates: UpdateSupervisor;

  constructor(name: string, context: LeaderContext, state: State) {
    this.name = name;
    this.context = context;
    this.state = state;
    this.restarts = new RestartSupervisor(context, name, state.restarts);
    this.updates = new UpdateSupervisor(context, name, this.restarts, state.updates);
  }

  abstract isRelated(service: Service): boolean;
  abstract fixTask(task: Task, transaction: Transaction): void;
  /** Notes the work that a store event causes, apart from reconciling or removing a changed service. */
  protected abstract follow(event: StoreEvent): void;
  /** Works off the lists. Returns false if one turn was not enough. */
  protected abstract work(transaction: Transaction): boolean;

  protected hasWork(): boolean {
    return this.state.reconcile.size + this.state.removed.size > 0;
  }

  start(): void {
    for (const service of this.context.store.all('service'))
      if (this.isRelated(service)) this.reconcileSoon(service.id);
    this.context.requestWrite(this.name);
  }

  onCommit(events: readonly StoreEvent[]): void {
    for (const event of events) {
      this.follow(event);
      if (event.kind === 'task') this.noteEnd(event);
      if (event.kind === 'service' && this.isRelated(event.object)) this.serviceChanged(event);
    }
    this.restarts.onCommit(events);
    this.updates.onCommit(events);
    if (this.hasWork()) this.context.requestWrite(this.name);
  }

  timer(kind: string, data: unknown): void {
    if (!this.restarts.timer(kind, data)) this.updates.timer(kind, data);
  }

  write(transaction: Transaction): void {
    if (!this.state.initialized) {
      this.state.initialized = true;
      takeOverTasks(this.context, transaction, this, this.restarts);
    }
    this.restarts.write(transaction);
    if (!this.work(transaction)) this.context.requestWrite(this.name);
  }

  waits(): Wait[] {
    return [...this.restarts.waits(), ...this.updates.waits()];
  }

  /** Shows the updater a task that has just ended by itself. */
  private noteEnd({ object: task, old }: StoreEvent<'task'>): void {
    if (!old || isTerminal(old) || !isTerminal(task) || task.desiredState > TaskState.running) return;
    const service = this.context.store.get('service', task.serviceId);
    if (service && this.isRelated(service)) this.updates.explainEnd(service, task, old);
  }

  protected reconcileSoon(serviceId: string): void {
    this.state.reconcile.set(serviceId, this.context.cause);
  }

  protected shutDown(transaction: Transaction, tasks: readonly Task[], why: TaskReason, cause: EventId): void {
    for (const task of tasks) setDesiredState(this.context, transaction, task, TaskState.shutdown, why, cause);
  }

  private serviceChanged({ action, id }: StoreEvent): void {
    if (action !== 'remove') return this.reconcileSoon(id);
    this.state.reconcile.delete(id);
    this.state.removed.set(id, this.context.cause);
    this.restarts.forgetService(id);
    this.updates.cancel(id);
  }
}

/** Handles the items of a list, and returns true if none is left. `handle` returns false if its item needs another turn. */
export function workOff<Item>(list: Map<string, Item>, handle: (id: string, item: Item) => boolean): boolean {
  for (const [id, item] of list) {
    if (!handle(id, item)) return false;
    list.delete(id);
  }
  return true;
}

/** Like `workOff`, but starts no item once the turn is full. */
export function workOffInTurn<Item>(
  transaction: Transaction,
  list: Map<string, Item>,
  handle: (id: string, item: Item) => boolean,
): boolean {
  return workOff(list, (id, item) => transaction.size < CHANGES_PER_TURN && handle(id, item));
}
