/**
 * The orchestrator of replicated services: keeps as many slots (numbered replica positions, see `../slot.ts`) filled as
 * replicas are asked for. It restarts tasks first, then scales and updates services, in write turns of about 200
 * changes. Source: `swarmkit: manager/orchestrator/replicated/`.
 */

import type { EventId } from '../../../../protocol/events.ts';
import type { TaskReason } from '../../../../protocol/reasons.ts';
import type { Node, Service, Task } from '../../../store/objects.ts';
import { TaskState } from '../../../store/objects.ts';
import type { StoreEvent, Transaction } from '../../../store/store.ts';
import type { LeaderContext } from '../../subsystem.ts';
import { endedReason } from '../ended-reason.ts';
import { initialOrchestrator, Orchestrator, type OrchestratorState, workOff, workOffInTurn } from '../orchestrator.ts';
import { CHANGES_PER_TURN, isReplicated, removeServiceTasks } from '../service.ts';
import { numberedSlots } from '../slot.ts';
import {
  createTask,
  inOrderOfCreation,
  isInvalidNode,
  isTerminal,
  newTask,
  setDesiredState,
  taskRefs,
} from '../task.ts';
import { slotsToKeepFirst } from './scale-down.ts';

interface ReplicatedState extends OrchestratorState {
  /** The tasks to restart. */
  restart: Map<string, { cause: EventId; why: TaskReason }>;
}

/** A service whose missing replicas take several turns. */
interface Filling {
  serviceId: string;
  /** By number, the slots that had a task when it began. */
  running: readonly unknown[];
  /** How many tasks remain to be created, and the first slot to try. */
  missing: number;
  from: number;
}

export class ReplicatedOrchestrator extends Orchestrator<ReplicatedState> {
  readonly isRelated = isReplicated;
  /**
   * A cache that saves each turn of a large scale-up from rescanning all tasks. It is cleared whenever a rescan could
   * differ, so it is not state: the result is the same without it.
   */
  private filling: Filling | null = null;

  constructor(context: LeaderContext, state?: ReplicatedState) {
    super('replicated', context, state ?? { ...initialOrchestrator(), restart: new Map() });
  }

  protected override hasWork(): boolean {
    return super.hasWork() || this.state.restart.size > 0;
  }

  protected work(transaction: Transaction): boolean {
    return (
      this.updateAndRestart(transaction) &&
      workOffInTurn(transaction, this.state.reconcile, (id, cause) => this.reconcile(transaction, id, cause)) &&
      workOff(this.state.removed, (id, cause) => removeServiceTasks(this.context, transaction, id, cause))
    );
  }

  /**
   * When a task of an update fails, a random draw decides whether it is restarted or evaluated first, because two
   * goroutines race in SwarmKit. If the update then rolls back, the replacement either has the failed spec and is
   * replaced in turn, or has the old spec and waits for the restart delay.
   */
  private updateAndRestart(transaction: Transaction): boolean {
    const isRestartFirst =
      this.state.restart.size > 0 && this.updates.hasFailures() && this.context.random('updater.race').chance(0.5);
    return isRestartFirst
      ? this.restartTasks(transaction) && this.updates.write(transaction)
      : this.updates.write(transaction) && this.restartTasks(transaction);
  }

  // ---- store events

  protected follow(event: StoreEvent): void {
    if (event.kind === 'task') this.taskChanged(event);
    else if (event.kind === 'node') this.nodeChanged(event);
    else if (event.kind === 'service' && this.filling?.serviceId === event.id) this.filling = null;
  }

  private taskChanged({ action, object: task }: StoreEvent<'task'>): void {
    if (this.filling?.serviceId === task.serviceId && (action === 'remove' || task.desiredState > TaskState.running))
      this.filling = null;
    if (action !== 'remove') return this.fixTask(task);
    this.state.restart.delete(task.id);
    if (task.desiredState > TaskState.running) return;
    if (isReplicated(this.context.store.get('service', task.serviceId))) this.reconcileSoon(task.serviceId);
  }

  private nodeChanged({ action, object: node }: StoreEvent<'node'>): void {
    // Whether a task is out of date depends on its node, too.
    this.filling = null;
    if (action !== 'remove' && !isInvalidNode(node)) return;
    for (const task of inOrderOfCreation(this.context.store.tasksOfNode(node.id)))
      if (this.mayRestart(task)) this.restartSoon(task);
  }

  /** Queues a restart for a task that should be running but has stopped or lost its node. */
  fixTask(task: Task): void {
    if (!isTerminal(task) && task.nodeId === '') return;
    if (!this.mayRestart(task)) return;
    if (isTerminal(task) || isInvalidNode(this.context.store.get('node', task.nodeId))) this.restartSoon(task);
  }

  /** Records the reason now, because a lost node may be back by the time of the turn. */
  private restartSoon(task: Task): void {
    const { store, cause } = this.context;
    this.state.restart.set(task.id, { cause, why: whyRestart(task, store.get('node', task.nodeId)) });
  }

  private mayRestart(task: Task): boolean {
    return task.desiredState <= TaskState.running && isReplicated(this.context.store.get('service', task.serviceId));
  }

  // ---- tasks

  private restartTasks(transaction: Transaction): boolean {
    return workOffInTurn(transaction, this.state.restart, (id, { cause, why }) => {
      const task = transaction.get('task', id);
      if (!task || task.desiredState > TaskState.running) return true;
      const service = transaction.get('service', task.serviceId);
      if (service && isReplicated(service)) this.restarts.restart(transaction, service, task, why, cause);
      return true;
    });
  }

  // ---- services

  /** Scales a service to its replica count and starts a rolling update if needed. False if it needs another turn. */
  private reconcile(transaction: Transaction, id: string, cause: EventId): boolean {
    const service = transaction.get('service', id);
    if (service?.spec.mode.kind !== 'replicated') return true;
    const { filling } = this;
    this.filling = null;
    // Resumes a scale-up that the previous turn could not finish.
    if (filling?.serviceId === service.id && transaction.size === 0)
      return this.addTasks(transaction, service, filling, new Set(), cause);
    const wanted = service.spec.mode.replicas;
    // Sorts the slots into those that count as replicas (`running`, by slot number) and the tasks of dead ones.
    const running: (readonly Task[])[] = [];
    const dead: Task[] = [];
    for (const tasks of numberedSlots(transaction.tasksOfService(service.id))) {
      const updatable = this.restarts.updatableTasks(tasks, service);
      if (updatable.length > 0) running[tasks[0]!.slot] = updatable;
      else dead.push(...tasks);
    }
    const ordered = running.filter((tasks) => tasks !== undefined);
    const kept = wanted < ordered.length ? slotsToKeepFirst(ordered) : ordered;
    this.updates.update(transaction, service, kept.slice(0, wanted), cause);
    const surplus = kept.slice(wanted).flat();
    const added = new Set<number>();
    const missing = { serviceId: service.id, running, missing: wanted - ordered.length, from: 1 };
    const done =
      this.addTasks(transaction, service, missing, added, cause) &&
      this.removeSurplus(transaction, surplus, cause) &&
      this.deleteDead(transaction, dead, added);
    // Slots with only finished tasks are evaluated every time, because whether they count also depends on the clock.
    const isLive = (tasks: readonly Task[]): boolean => tasks[0]!.desiredState <= TaskState.running;
    if (this.filling && (dead.length > 0 || !ordered.every(isLive))) this.filling = null;
    return done;
  }

  /** Creates tasks in the lowest free slots. */
  private addTasks(
    transaction: Transaction,
    service: Service,
    filling: Filling,
    added: Set<number>,
    cause: EventId,
  ): boolean {
    for (let slot = filling.from; added.size < filling.missing; slot++) {
      if (filling.running[slot]) continue;
      if (transaction.size >= CHANGES_PER_TURN) {
        this.filling = { ...filling, missing: filling.missing - added.size, from: slot };
        return false;
      }
      added.add(slot);
      const task = newTask(this.context, service, slot, '');
      createTask(this.context, transaction, task, { code: 'replica-missing' }, cause);
    }
    return true;
  }

  private removeSurplus(transaction: Transaction, surplus: readonly Task[], cause: EventId): boolean {
    for (const task of surplus) {
      if (transaction.size >= CHANGES_PER_TURN) return false;
      setDesiredState(this.context, transaction, task, TaskState.remove, { code: 'scaled-down' }, cause);
    }
    return true;
  }

  /** Deletes the history of unused slots. A reused slot keeps its history. */
  private deleteDead(transaction: Transaction, dead: readonly Task[], added: ReadonlySet<number>): boolean {
    for (const task of dead) {
      if (added.has(task.slot)) continue;
      if (transaction.size >= CHANGES_PER_TURN) return false;
      transaction.remove('task', task.id);
      this.context.emit('task.reaped', taskRefs(task), { reasonCode: { code: 'slot-unused' } });
    }
    return true;
  }
}

/** Returns why a task has to be replaced. */
function whyRestart(task: Task, node: Node | undefined): TaskReason {
  if (isTerminal(task)) return endedReason(task);
  const name = node?.description?.hostname ?? task.nodeId;
  if (!node) return { code: 'node-removed', node: name };
  return { code: node.status.state === 'down' ? 'node-down' : 'node-drained', node: name };
}
