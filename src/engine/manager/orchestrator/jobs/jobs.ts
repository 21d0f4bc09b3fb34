/**
 * The orchestrator of jobs, whose tasks run to completion: a total number of them (replicated) or one per node
 * (global).
 * Source: `swarmkit: manager/orchestrator/jobs/`. It reconciles a job when its service changes or one of its tasks
 * ends, and ignores node events. Changing the service starts a new iteration, which removes the previous iteration's
 * tasks.
 */

import type { EventId, Micros } from '../../../../protocol/events.ts';
import type { TaskReason } from '../../../../protocol/reasons.ts';
import type { Wait } from '../../../../protocol/wait.ts';
import { aboutService, decisionOnTasks, defeating, serviceSetting } from '../../../store/concerned.ts';
import type { Node, Service, Task } from '../../../store/objects.ts';
import { TaskState } from '../../../store/objects.ts';
import type { StoreEvent, Transaction } from '../../../store/store.ts';
import type { LeaderContext } from '../../subsystem.ts';
import { endedReason } from '../ended-reason.ts';
import { initialOrchestrator, Orchestrator, type OrchestratorState, workOff } from '../orchestrator.ts';
import { refusingSetting } from '../restart/restart.ts';
import { CHANGES_PER_TURN, isGlobalJob, isJob, removeServiceTasks } from '../service.ts';
import { createTask, fitsNode, isInvalidNode, isTerminal, newTask, setDesiredState } from '../task.ts';

interface JobsState extends OrchestratorState {
  /** By job: how many tasks are held back by its concurrency, and since when that many have been. */
  queued: Map<string, { count: number; since: Micros }>;
}

export class JobsOrchestrator extends Orchestrator<JobsState> {
  readonly isRelated = isJob;

  constructor(context: LeaderContext, state: JobsState = { ...initialOrchestrator(), queued: new Map() }) {
    super('jobs', context, state);
  }

  protected work(transaction: Transaction): boolean {
    return (
      workOff(this.state.reconcile, (id, cause) => this.reconcile(transaction, id, cause)) &&
      workOff(this.state.removed, (id, cause) => removeServiceTasks(this.context, transaction, id, cause))
    );
  }

  override waits(): Wait[] {
    const queued = [...this.state.queued].flatMap(([id, times]): Wait | [] => {
      const job = this.context.store.get('service', id);
      if (job?.spec.mode.kind !== 'replicated-job') return [];
      const { maxConcurrent, totalCompletions } = job.spec.mode;
      const setting = serviceSetting(job, 'max-concurrent', maxConcurrent, String(totalCompletions));
      return { ...aboutService(job), ...times, reason: 'job-turn', until: null, setting };
    });
    return [...super.waits(), ...queued];
  }

  // ---- store events

  protected follow({ kind, action, id, object: task }: StoreEvent): void {
    if (kind === 'service') this.state.queued.delete(id);
    if (kind !== 'task' || action !== 'update') return;
    if (!isTerminal(task) || task.desiredState > TaskState.complete) return;
    if (isJob(this.context.store.get('service', task.serviceId))) this.reconcileSoon(task.serviceId);
  }

  /** Stops a global job's task on a lost node. Failed tasks are restarted when the job is reconciled. */
  fixTask(task: Task, transaction: Transaction): void {
    if (task.desiredState > TaskState.complete) return;
    if (!isGlobalJob(transaction.get('service', task.serviceId))) return;
    if (isInvalidNode(transaction.get('node', task.nodeId)))
      this.shutDown(transaction, [task], { code: 'node-unavailable' }, this.context.cause);
  }

  // ---- jobs

  private reconcile(transaction: Transaction, id: string, cause: EventId): boolean {
    const service = transaction.get('service', id);
    if (!service) return true;
    const tasks = transaction.tasksOfService(service.id);
    const current = tasks.filter((task) => task.jobIteration === service.jobIteration);
    const older = tasks.filter((task) => task.jobIteration !== null && task.jobIteration !== service.jobIteration);
    const { mode } = service.spec;
    const added =
      mode.kind === 'replicated-job'
        ? this.addReplicas(transaction, service, mode, current, cause)
        : this.addPerNode(transaction, service, current, cause);
    return (
      added &&
      this.restartFailed(transaction, service, current, cause) &&
      this.removeOlder(transaction, service, older, cause)
    );
  }

  /**
   * Creates as many tasks as the concurrency and the remaining completions allow, each in its own slot, numbered from
   * 0.
   */
  private addReplicas(
    transaction: Transaction,
    service: Service,
    mode: { readonly maxConcurrent: number; readonly totalCompletions: number },
    current: readonly Task[],
    cause: EventId,
  ): boolean {
    const completed = current.filter((task) => task.status.state === TaskState.complete);
    const running = current.filter(isUnderWay);
    const used = new Set([...completed, ...running].map((task) => task.slot));
    const missing = mode.totalCompletions - completed.length - running.length;
    let wanted = Math.min(mode.maxConcurrent - running.length, missing);
    const { queued } = this.state;
    const count = missing - wanted;
    if (count <= 0) queued.delete(service.id);
    else if (queued.get(service.id)?.count !== count) queued.set(service.id, { count, since: this.context.now });
    // A slot that has failed and is unused has been given up by the restart policy.
    const failed = new Map(
      current.filter((task) => task.status.state >= TaskState.failed).map((task) => [task.slot, task]),
    );
    for (let slot = 0; wanted > 0 && slot < mode.totalCompletions; slot++) {
      if (used.has(slot)) continue;
      if (transaction.size >= CHANGES_PER_TURN) return false;
      const givenUp = failed.get(slot);
      if (givenUp && (givenUp.spec.restart.condition === 'none' || givenUp.spec.restart.maxAttempts > 0))
        this.context.decided(
          defeating(decisionOnTasks('job-retried', [givenUp], transaction, refusingSetting(givenUp))),
        );
      this.addTask(transaction, service, slot, '', { code: 'job-incomplete' }, cause);
      wanted--;
    }
    return true;
  }

  /** Creates one task on every node that is ready, active and eligible, and stops the tasks on lost nodes. */
  private addPerNode(transaction: Transaction, service: Service, current: readonly Task[], cause: EventId): boolean {
    const byNode = new Map(
      current.filter((task) => task.desiredState <= TaskState.complete).map((task) => [task.nodeId, task]),
    );
    for (const node of transaction.all('node')) {
      if (!fitsNode(service, node)) continue;
      if (transaction.size >= CHANGES_PER_TURN) return false;
      const task = byNode.get(node.id);
      if (isInvalidNode(node)) {
        if (task && !isTerminal(task)) this.shutDown(transaction, [task], { code: 'node-unavailable' }, cause);
      } else if (!task && isCandidate(node)) {
        this.addTask(transaction, service, 0, node.id, { code: 'job-not-run-on-node' }, cause);
      }
    }
    return true;
  }

  private addTask(
    transaction: Transaction,
    service: Service,
    slot: number,
    nodeId: string,
    why: TaskReason,
    cause: EventId,
  ): void {
    const task = newTask(this.context, service, slot, nodeId);
    const jobIteration = service.jobIteration;
    createTask(this.context, transaction, { ...task, desiredState: TaskState.complete, jobIteration }, why, cause);
  }

  private restartFailed(transaction: Transaction, service: Service, current: readonly Task[], cause: EventId): boolean {
    for (const { id } of current) {
      const task = transaction.get('task', id)!;
      if (task.status.state <= TaskState.complete || task.desiredState > TaskState.complete) continue;
      if (transaction.size >= CHANGES_PER_TURN) return false;
      const why: TaskReason = task.status.err ? endedReason(task) : { code: 'failed' };
      this.restarts.restart(transaction, service, task, why, cause);
    }
    return true;
  }

  /** A replicated job keeps the finished tasks of earlier iterations as history. */
  private removeOlder(transaction: Transaction, service: Service, older: readonly Task[], cause: EventId): boolean {
    for (const task of older) {
      if (!isGlobalJob(service) && isTerminal(task)) continue;
      if (transaction.size >= CHANGES_PER_TURN) return false;
      setDesiredState(this.context, transaction, task, TaskState.remove, { code: 'job-rerun' }, cause);
    }
    return true;
  }
}

/** Returns true if the task counts towards the concurrency limit, as does a failed task that will be restarted. */
function isUnderWay(task: Task): boolean {
  return task.status.state !== TaskState.complete && task.desiredState <= TaskState.complete;
}

function isCandidate(node: Node): boolean {
  return node.status.state === 'ready' && node.spec.availability === 'active';
}
