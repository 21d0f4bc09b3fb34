/**
 * S3 and S4 for jobs. A replicated job never runs more than `--max-concurrent` tasks, and starts none in a completed
 * slot or a slot beyond its number of completions. A global job runs one task per node.
 * Source: `docker service create --help` (mode replicated-job, max-concurrent), `design/orchestrators.md`.
 */
import type { Service, Task } from '../../engine/store/objects.ts';
import type { CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { taskViolation } from './task-checker.ts';

const RUNNING = 512;
const COMPLETE = 576;

export class JobChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  /**
   * Jobs in which a completed task later failed because its agent had not persisted the result. It is restarted in
   * addition to the others.
   */
  private readonly undone = new Set<string>();

  constructor(history: CommittedHistory) {
    this.history = history;
  }

  after({ changes }: CommittedEntry): void {
    for (const { kind, action, object, old } of changes) {
      const task = object as Task;
      if (kind === 'task' && (old as Task | undefined)?.status.state === COMPLETE && task.status.state > COMPLETE)
        this.undone.add(task.serviceId);
      if (kind !== 'task' || action !== 'create' || task.jobIteration === null) continue;
      const service = this.history.tables.service.get(task.serviceId);
      if (service?.jobIteration === task.jobIteration) this.checkNew(service, task);
    }
  }

  private checkNew(service: Service, task: Task): void {
    const { mode } = service.spec;
    const tasks = [...this.history.tasksOfService(service.id)].filter(
      ({ jobIteration }) => jobIteration === task.jobIteration,
    );
    const inPlace = tasks.filter((one) =>
      mode.kind === 'global-job' ? one.nodeId === task.nodeId : one.slot === task.slot,
    );
    // A task whose node was lost at that time runs again, even if it had completed.
    if (inPlace.some(({ status, desiredState }) => status.state === COMPLETE && desiredState <= COMPLETE))
      throw taskViolation('S4 jobs', task, 'is made where a task has completed already');
    if (mode.kind !== 'replicated-job') return;
    if (task.slot >= mode.totalCompletions)
      throw taskViolation('S4 jobs', task, `is made for a job of ${mode.totalCompletions} completions`);
    const busy = tasks.filter(({ desiredState, status }) => desiredState <= COMPLETE && status.state <= RUNNING).length;
    if (busy > mode.maxConcurrent && !this.undone.has(service.id))
      throw taskViolation('S4 jobs', task, `is one of ${busy} at a time, ${mode.maxConcurrent} are allowed`);
  }
}
