/**
 * S9 for tasks that a manager ends without an agent's report. The constraint enforcer rejects a task only on an active
 * node that no longer meets the service's constraints or lacks resources for its tasks, and must do so when such a node
 * is written (S7). The dispatcher orphans a node's tasks only after the node has been down for a day.
 * Source: `design/task_model.md`, `docker node update --help` (availability).
 */
import type { Node, Task } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { amount, hasItem, unsatisfied } from './placement-rules.ts';
import { taskViolation } from './task-checker.ts';

const RUNNING = 512;
const COMPLETE = 576;
const ORPHANED = 832;
const DAY: Micros = 24 * 3600 * 1_000_000;

export class RejectionChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  /** When each node last went down, by the clock of the leader that wrote it. */
  private readonly downSince = new Map<string, Micros>();
  /**
   * For each node that had a misplaced task when it was last written: its tasks at that time, with their services'
   * versions.
   */
  private readonly suspects = new Map<string, ReadonlyMap<string, number>>();

  constructor(history: CommittedHistory) {
    this.history = history;
  }

  before({ writer, changes }: CommittedEntry): void {
    for (const { action, object, old } of changes) {
      if (object.kind === 'node' && (old as Node | undefined)?.status.state !== 'down')
        this.downSince.set(object.id, object.meta.updatedAt);
      if (object.kind !== 'task' || action !== 'update') continue;
      if (writer === 'constraint-enforcer') this.checkRejected(old as Task);
      if (writer === 'dispatcher' && object.status.state === ORPHANED) this.checkOrphaned(object);
    }
  }

  after({ changes }: CommittedEntry): void {
    for (const { action, object } of changes) {
      if (object.kind !== 'node') continue;
      const tasks = action === 'update' ? this.liveOn(object) : [];
      if (tasks.some((task) => this.whyMisplaced(task, object, tasks)))
        this.suspects.set(object.id, new Map(tasks.map((task) => [task.id, this.versionOfService(task)])));
      else this.suspects.delete(object.id);
    }
  }

  /** Returns why one of the tasks that a node had at its last write must still be rejected, or null. */
  pendingRejectionOn(node: Node): string | null {
    const suspects = this.suspects.get(node.id);
    if (!suspects) return null;
    // Later changes to a service are handled by its update, not by the enforcer.
    const tasks = this.liveOn(node).filter((task) => suspects.get(task.id) === this.versionOfService(task));
    for (const task of tasks) {
      const why = this.whyMisplaced(task, node, tasks);
      if (why) return `keeps task ${task.id}, though ${why}`;
    }
    return null;
  }

  private checkRejected(task: Task): void {
    const node = this.history.tables.node.get(task.nodeId)!;
    const wrong = (why: string) => taskViolation('S9 healthy tasks go on', task, `is rejected, though ${why}`);
    if (node.spec.availability !== 'active') throw wrong(`its node is on ${node.spec.availability}`);
    if (!isLive(task)) throw wrong('it has ended, or is to');
    if (!this.whyMisplaced(task, node, this.liveOn(node))) throw wrong('it fits its node');
  }

  private versionOfService({ serviceId }: Task): number {
    return this.history.tables.service.get(serviceId)?.specVersion ?? 0;
  }

  private liveOn({ id }: Node): Task[] {
    return [...this.history.tasksOfNode(id)].filter(isLive);
  }

  /**
   * Returns why a task on an active node may be rejected. If the node lacks a resource for `all`, any task that
   * reserves it may be.
   */
  private whyMisplaced(task: Task, node: Node, all: readonly Task[]): string | null {
    if (node.spec.availability !== 'active') return null;
    const { placement } = this.history.tables.service.get(task.serviceId)?.spec.task ?? task.spec;
    if (unsatisfied(placement.constraints, node) !== null) return 'its service does not go there';
    const has = node.description?.resources;
    const isShort = (share: (of: Task) => number, most = 0): boolean =>
      share(task) > 0 && all.reduce((sum, one) => sum + share(one), 0) > most;
    for (const what of ['nanoCpus', 'memoryBytes'] as const)
      if (isShort(({ spec }) => spec.reservations[what], has?.[what])) return `there are too few ${what}`;
    for (const held of task.assignedGeneric) {
      const { kind, value } = held;
      if (typeof value === 'string' && !hasItem(node, held)) return `its ${kind} ${value} is gone`;
      const count = ({ assignedGeneric }: Task): number => amount(assignedGeneric, kind);
      if (typeof value === 'number' && isShort(count, amount(has?.generic ?? [], kind)))
        return `there is too little of ${kind}`;
    }
    return null;
  }

  private checkOrphaned(task: Task): void {
    if (!this.history.hasCorrectClocks) return;
    const isDown = this.history.tables.node.get(task.nodeId)?.status.state === 'down';
    const down = isDown ? task.meta.updatedAt - this.downSince.get(task.nodeId)! : 0;
    if (down < DAY)
      throw taskViolation('S9 healthy tasks go on', task, `is orphaned, its node has been down for ${down / 1e6} s`);
  }
}

function isLive({ status, desiredState }: Task): boolean {
  return status.state <= RUNNING && desiredState <= COMPLETE;
}
