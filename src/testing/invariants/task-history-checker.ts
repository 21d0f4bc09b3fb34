/**
 * S10: the reaper deletes a slot's oldest tasks first, and only as many as the history limit requires.
 * Source: `docker swarm update --help` (task-history-limit), `design/task_model.md`.
 */
import type { Service, Task } from '../../engine/store/objects.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { lastReportAt } from './slot-ledger.ts';
import { taskViolation } from './task-checker.ts';

const RUNNING = 512;
const REMOVE = 800;

export class TaskHistoryChecker implements HistoryListener {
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
    const older = history.hasCorrectClocks && ended.find((other) => lastReportAt(other) < lastReportAt(task));
    if (older)
      throw taskViolation('S10 the oldest history goes first', task, `is deleted, and the older ${older.id} is kept`);
    const limit = historyLimitOf(history, service);
    if (kept.length < limit || (kept.length > limit && ended.length > 0))
      throw taskViolation('S10 history', task, `is deleted, and ${kept.length} are kept where the limit is ${limit}`);
  }
}

/**
 * Returns how many tasks a slot retains, including the running one, or infinity for no limit. A limit on restart
 * attempts overrides the swarm's setting.
 */
export function historyLimitOf({ tables }: CommittedHistory, { spec }: Service): number {
  const [cluster] = tables.cluster.values();
  const { maxAttempts } = spec.task.restart;
  const limit = maxAttempts > 0 ? maxAttempts + 1 : cluster!.spec.taskHistoryLimit;
  return limit < 0 || spec.mode.kind.endsWith('job') ? Number.POSITIVE_INFINITY : limit;
}
