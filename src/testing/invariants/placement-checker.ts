/**
 * S6, S7, S9: a task is assigned only to a ready, active node that it fits, and a node's reservations never exceed its
 * resources. A pending task's message gives the true reasons. The rules use the committed state just before the
 * assignment, because no other write comes in between.
 */
import type { Node, Task } from '../../engine/store/objects.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { isInUnequalGroup } from './convergence-checker.ts';
import { amount, explanationOf, hasItem, notReady, occupants, unsatisfied, whyUnfit } from './placement-rules.ts';
import { taskViolation } from './task-checker.ts';

const PENDING = 64;
const ASSIGNED = 192;
const RUNNING = 512;
const COMPLETE = 576;

const EXPLAINED = 'S13 who waits is told why';

export class PlacementChecker implements HistoryListener {
  private readonly history: CommittedHistory;

  constructor(history: CommittedHistory) {
    this.history = history;
  }

  before(entry: CommittedEntry): void {
    for (const task of assigned(entry)) {
      const node = this.nodeOf(task);
      const why = notReady(node);
      if (why) throw taskViolation('S6 S9 only ready nodes get tasks', task, `is assigned although ${why}`);
      if (task.status.err !== '')
        throw taskViolation(EXPLAINED, task, `is assigned, and still says: ${task.status.err}`);
    }
    // In a batch with assignments, the scheduler counts only the nodes that it filtered since the last success.
    const isExact = entry.writer === 'scheduler' && assigned(entry).next().done;
    for (const { action, object } of entry.changes) {
      if (object.kind !== 'task') continue;
      if (action === 'create') this.checkPreassigned(object);
      else if (isExact && object.status.state === PENDING) this.checkExplanation(object);
    }
  }

  /** A global service starts tasks only on eligible nodes. Delayed replacements are not checked here. */
  private checkPreassigned(task: Task): void {
    if (task.nodeId === '' || task.desiredState < RUNNING) return;
    const why = unsatisfied(task.spec.placement.constraints, this.nodeOf(task));
    if (why) throw taskViolation('S5 global services', task, `is made although ${why}`);
  }

  private checkExplanation(task: Task): void {
    const { history } = this;
    if (task.desiredState > COMPLETE || isInUnequalGroup(history, task)) return;
    const isPreassigned = task.nodeId !== '';
    const reasons = explanationOf(
      history,
      task,
      isPreassigned ? [this.nodeOf(task)] : [...history.tables.node.values()],
    );
    const wanted = isPreassigned ? reasons : `no suitable node${reasons && ` (${reasons})`}`;
    if (task.status.err !== wanted)
      throw taskViolation(EXPLAINED, task, `is told "${task.status.err}", not "${wanted}"`);
  }

  /** Checks the limits that several tasks of one entry share, once the entry is applied. */
  after(entry: CommittedEntry): void {
    for (const task of assigned(entry)) {
      const node = this.nodeOf(task);
      const why = whyUnfit(this.history, task, node);
      if (why) throw taskViolation('S7 tasks fit their node', task, `is assigned although ${why}`);
      this.checkGeneric(task);
    }
  }

  /**
   * A task gets as many generic resources as it asked for, and no named resource that another task on its node holds.
   */
  private checkGeneric(task: Task): void {
    for (const { kind, value } of task.spec.reservations.generic)
      if (amount(task.assignedGeneric, kind) !== value)
        throw taskViolation('S7 tasks fit their node', task, `asked for ${value} of ${kind}, and was given others`);
    for (const item of task.assignedGeneric)
      if (typeof item.value === 'string' && !hasItem(this.nodeOf(task), item))
        throw taskViolation(
          'S7 tasks fit their node',
          task,
          `is given ${item.kind} ${item.value}, which its node has not`,
        );
    for (const other of occupants(this.history, task.nodeId, task.id))
      for (const { kind, value } of other.assignedGeneric)
        if (typeof value === 'string' && task.assignedGeneric.some((one) => one.kind === kind && one.value === value))
          throw taskViolation('S7 tasks fit their node', task, `is given ${kind} ${value}, which ${other.id} has`);
  }

  private nodeOf(task: Task): Node {
    const node = this.history.tables.node.get(task.nodeId);
    if (!node)
      throw taskViolation(
        'S6 S9 only ready nodes get tasks',
        task,
        `is assigned to ${task.nodeId}, which is not there`,
      );
    return node;
  }
}

function* assigned({ writer, changes }: CommittedEntry): Generator<Task> {
  if (writer !== 'scheduler') return;
  for (const { kind, object, old } of changes) {
    const task = object as Task;
    if (kind === 'task' && task.status.state === ASSIGNED && (old as Task | undefined)?.status.state === PENDING)
      yield task;
  }
}
