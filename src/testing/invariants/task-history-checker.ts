/**
 * S10 where history is cut: the oldest reports of a slot go first, and just so many that the limit is met.
 * Source: `docker swarm update --help` (task-history-limit), `design/task_model.md`.
 */
import type { Service, Task } from '../../engine/store/objects.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { heardOfAt } from './slot-ledger.ts';
import { broken } from './task-checker.ts';

const RUNNING = 512;
const REMOVE = 800;

export class HistoryChecker implements HistoryListener {
  private readonly history: CommittedHistory;

  constructor(history: CommittedHistory) {
    this.history = history;
  }

  after({ writer, changes }: CommittedEntry): void {
    if (writer !== 'task-reaper') return;
    for (const { action, object } of changes)
      if (object.kind === 'task' && action === 'remove' && object.desiredState !== REMOVE) this.checkDeleted(object);
  }

  private checkDeleted(task: Task): void {
    const { history } = this;
    const service = history.tables.service.get(task.serviceId);
    if (!service) return;
    const kept = [...history.tasksOfSlot(service, task)];
    const ended = kept.filter(({ status }) => status.state > RUNNING);
    const older = history.hasTrueClocks && ended.find((other) => heardOfAt(other) < heardOfAt(task));
    if (older) throw broken('S10 the oldest history goes first', task, `is deleted, and the older ${older.id} is kept`);
    const limit = historyLimitOf(history, service);
    if (kept.length < limit || (kept.length > limit && ended.length > 0))
      throw broken('S10 history', task, `is deleted, and ${kept.length} are kept where the limit is ${limit}`);
  }
}

/** Tasks that a slot keeps, the running one included; infinite where all are kept. Attempts that are limited override the swarm's. */
export function historyLimitOf({ tables }: CommittedHistory, { spec }: Service): number {
  const [cluster] = tables.cluster.values();
  const { maxAttempts } = spec.task.restart;
  const limit = maxAttempts > 0 ? maxAttempts + 1 : cluster!.spec.taskHistoryLimit;
  return limit < 0 || spec.mode.kind.endsWith('job') ? Number.POSITIVE_INFINITY : limit;
}
