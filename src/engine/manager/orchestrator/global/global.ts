/**
 * The orchestrator of global services: one task on every node that is neither down nor drained and satisfies the
 * constraints. Source: `swarmkit: manager/orchestrator/global/global.go`. Its tasks have their node from the start; the
 * scheduler only confirms it.
 */

import { deepEqual } from '../../../../lib/deep-equal.ts';
import type { EventId } from '../../../../protocol/events.ts';
import type { TaskReason } from '../../../../protocol/reasons.ts';
import type { Node, Service, Task } from '../../../store/objects.ts';
import { TaskState } from '../../../store/objects.ts';
import type { StoreEvent, Transaction } from '../../../store/store.ts';
import type { LeaderContext } from '../../subsystem.ts';
import { endedReason } from '../ended-reason.ts';
import { initialOrchestrator, Orchestrator, type OrchestratorState, workOffInTurn } from '../orchestrator.ts';
import { CHANGES_PER_TURN, isGlobal, removeServiceTasks } from '../service.ts';
import { bySlot, slotKey } from '../slot.ts';
import {
  createTask,
  fitsNode,
  inOrderOfCreation,
  isInvalidNode,
  isTaskDirty,
  isTerminal,
  newTask,
  taskRefs,
} from '../task.ts';

interface GlobalState extends OrchestratorState {
  /** The tasks to restart. */
  restart: Map<string, EventId>;
  /** The nodes to check, and those that were removed. */
  nodes: Map<string, EventId>;
  removedNodes: Map<string, EventId>;
}

export class GlobalOrchestrator extends Orchestrator<GlobalState> {
  readonly isRelated = isGlobal;

  constructor(context: LeaderContext, state?: GlobalState) {
    const lists = { restart: new Map(), nodes: new Map(), removedNodes: new Map() };
    super('global', context, state ?? { ...initialOrchestrator(), ...lists });
  }

  protected override hasWork(): boolean {
    const { restart, nodes, removedNodes } = this.state;
    return super.hasWork() || restart.size + nodes.size + removedNodes.size > 0;
  }

  protected work(transaction: Transaction): boolean {
    const { removedNodes, nodes, restart, reconcile, removed } = this.state;
    return (
      workOffInTurn(transaction, removedNodes, (id) => this.deleteTasksOfNode(transaction, id)) &&
      workOffInTurn(transaction, nodes, (id, cause) => this.reconcileNode(transaction, id, cause)) &&
      workOffInTurn(transaction, restart, (id, cause) => this.restartTask(transaction, id, cause)) &&
      this.updates.write(transaction) &&
      workOffInTurn(transaction, reconcile, (id, cause) => this.reconcileService(transaction, id, cause)) &&
      workOffInTurn(transaction, removed, (id, cause) => removeServiceTasks(this.context, transaction, id, cause))
    );
  }

  // ---- store events

  protected follow(event: StoreEvent): void {
    if (event.kind === 'task' && event.action === 'update') this.checkTask(event.object);
    else if (event.kind === 'node') this.nodeChanged(event);
  }

  private checkTask(task: Task): void {
    if (task.desiredState > TaskState.running || !isTerminal(task)) return;
    if (isGlobal(this.context.store.get('service', task.serviceId)))
      this.state.restart.set(task.id, this.context.cause);
  }

  private nodeChanged({ action, object: node, old }: StoreEvent<'node'>): void {
    if (action === 'remove') {
      this.state.nodes.delete(node.id);
      this.state.removedNodes.set(node.id, this.context.cause);
    } else if (!old || affectsPlacement(old, node)) this.state.nodes.set(node.id, this.context.cause);
  }

  /** Catches up on the task events that the previous leader would have handled. */
  fixTask(task: Task, transaction: Transaction): void {
    if (task.desiredState > TaskState.running) return;
    if (isInvalidNode(transaction.get('node', task.nodeId)))
      this.shutDown(transaction, [task], { code: 'node-unavailable' }, this.context.cause);
    else this.checkTask(task);
  }

  // ---- tasks

  private restartTask(transaction: Transaction, id: string, cause: EventId): true {
    const task = transaction.get('task', id);
    const service = task && transaction.get('service', task.serviceId);
    const node = task && transaction.get('node', task.nodeId);
    if (!task || task.desiredState > TaskState.running || !service || !node || isInvalidNode(node)) return true;
    if (node.spec.availability === 'pause')
      this.shutDown(transaction, [task], { code: 'stopped-on-paused-node' }, cause);
    else if (!fitsNode(service, node)) this.shutDown(transaction, [task], { code: 'node-ineligible' }, cause);
    else this.restarts.restart(transaction, service, task, endedReason(task), cause);
    return true;
  }

  // ---- services

  private reconcileService(transaction: Transaction, id: string, cause: EventId): boolean {
    const service = transaction.get('service', id);
    if (!service) return true;
    const slots = bySlot(service, transaction.tasksOfService(id));
    const toUpdate: (readonly Task[])[] = [];
    for (const node of transaction.all('node')) {
      if (transaction.size >= CHANGES_PER_TURN) return false;
      if (isInvalidNode(node)) continue;
      const key = slotKey(service, { slot: 0, nodeId: node.id });
      const tasks = this.restarts.updatableTasks(slots.get(key) ?? [], service);
      slots.delete(key);
      if (!fitsNode(service, node)) this.shutDown(transaction, tasks, { code: 'constraints-unmet' }, cause);
      else if (node.spec.availability === 'pause') continue;
      else if (tasks.length === 0) this.addTask(transaction, service, node, { code: 'global-task-missing' }, cause);
      else toUpdate.push(tasks);
    }
    // The remaining tasks are on nodes that are down, drained or removed.
    for (const tasks of slots.values()) {
      if (transaction.size >= CHANGES_PER_TURN) return false;
      this.shutDown(transaction, tasks, { code: 'node-unavailable' }, cause);
    }
    if (toUpdate.length > 0) this.updates.update(transaction, service, toUpdate, cause);
    return true;
  }

  private addTask(transaction: Transaction, service: Service, node: Node, why: TaskReason, cause: EventId): void {
    createTask(this.context, transaction, newTask(this.context, service, 0, node.id), why, cause);
  }

  // ---- nodes

  private reconcileNode(transaction: Transaction, id: string, cause: EventId): boolean {
    const node = transaction.get('node', id);
    if (!node) return true;
    const tasks = inOrderOfCreation(transaction.tasksOfNode(id));
    if (isInvalidNode(node)) {
      const why: TaskReason = node.spec.availability === 'drain' ? { code: 'node-drained' } : { code: 'node-down' };
      const globalTasks = tasks.filter((task) => isGlobal(transaction.get('service', task.serviceId)));
      this.shutDown(transaction, globalTasks, why, cause);
      return true;
    }
    if (node.spec.availability === 'pause') return true;
    for (const service of transaction.all('service')) {
      if (!isGlobal(service) || !fitsNode(service, node)) continue;
      if (transaction.size >= CHANGES_PER_TURN) return false;
      const serviceTasks = tasks.filter((task) => task.serviceId === service.id);
      this.reconcileOne(transaction, service, node, serviceTasks, cause);
    }
    return true;
  }

  /** Reconciles one node without a rolling update: a node that returns gets its missing task at once. */
  private reconcileOne(
    transaction: Transaction,
    service: Service,
    node: Node,
    tasks: readonly Task[],
    cause: EventId,
  ): void {
    const updatable = this.restarts.updatableTasks(tasks, service);
    const clean = updatable.filter((task) => !isTaskDirty(service, task, node));
    if (clean.length === 0) this.addTask(transaction, service, node, { code: 'global-task-outdated' }, cause);
    const surplus = updatable.filter((task) => task !== clean[0]);
    this.shutDown(transaction, surplus, { code: 'global-task-superseded' }, cause);
  }

  private deleteTasksOfNode(transaction: Transaction, nodeId: string): true {
    for (const task of inOrderOfCreation(transaction.tasksOfNode(nodeId))) {
      if (!isGlobal(transaction.get('service', task.serviceId))) continue;
      transaction.remove('task', task.id);
      this.context.emit('task.reaped', taskRefs(task), { reasonCode: { code: 'node-removed' } });
    }
    return true;
  }
}

/**
 * Returns true if the node changed in a way that affects which tasks may run on it.
 * Simplified: SwarmKit checks the node after every change, even to addresses from its own allocator.
 */
function affectsPlacement(old: Node, node: Node): boolean {
  return (
    old.status.state !== node.status.state ||
    old.status.address !== node.status.address ||
    old.role !== node.role ||
    !deepEqual(old.spec, node.spec) ||
    !deepEqual(old.description, node.description)
  );
}
