/**
 * S9 for tasks that managers declare ended, of which no agent has said so. The constraint enforcer rejects a task only on an active node
 * that its service no longer goes to, or that has too little for all that is there. The dispatcher gives up the tasks of a node only
 * when that has been down for a day. Source: `design/task_model.md`, `docker node update --help` (availability).
 */
import type { Node, Resources, Task } from '../../engine/store/objects.ts';
import type { Micros } from '../../protocol/events.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { unsatisfied } from './placement-rules.ts';
import { broken } from './task-checker.ts';

const RUNNING = 512;
const COMPLETE = 576;
const ORPHANED = 832;
const DAY: Micros = 24 * 3600 * 1_000_000;

export class VerdictChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  /** When each node last went down, by the clock of the leader that wrote it. */
  private readonly downSince = new Map<string, Micros>();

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

  private checkRejected(task: Task): void {
    const { tables } = this.history;
    const node = tables.node.get(task.nodeId)!;
    const wrong = (why: string) => broken('S9 healthy tasks go on', task, `is rejected, though ${why}`);
    if (node.spec.availability !== 'active') throw wrong(`its node is on ${node.spec.availability}`);
    const { placement } = tables.service.get(task.serviceId)?.spec.task ?? task.spec;
    // Which generic resources are gone is not judged.
    if (unsatisfied(placement.constraints, node) !== null || task.assignedGeneric.length > 0) return;
    if (!this.lacks(node, 'nanoCpus') && !this.lacks(node, 'memoryBytes')) throw wrong('it fits its node');
  }

  /** Do the tasks that are meant to be on a node ask for more than it has. */
  private lacks({ id, description }: Node, what: Exclude<keyof Resources, 'generic'>): boolean {
    let asked = 0;
    for (const { spec, status, desiredState } of this.history.tasksOfNode(id))
      if (status.state <= RUNNING && desiredState <= COMPLETE) asked += spec.reservations[what];
    return asked > (description?.resources[what] ?? 0);
  }

  private checkOrphaned(task: Task): void {
    if (!this.history.hasTrueClocks) return;
    const isDown = this.history.tables.node.get(task.nodeId)?.status.state === 'down';
    const down = isDown ? task.meta.updatedAt - this.downSince.get(task.nodeId)! : 0;
    if (down < DAY)
      throw broken('S9 healthy tasks go on', task, `is orphaned, its node has been down for ${down / 1e6} s`);
  }
}
