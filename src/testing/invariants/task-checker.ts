/**
 * S1, S2: checks each task's lifecycle in the committed history. Its state and desired state only advance, each
 * transition is made by the responsible subsystem, and an assigned task has a node and keeps it.
 * Source: SwarmKit's TLA+ model (`design/tla`: `TransitionsOK`, `Inv`), `design/task_model.md`.
 */
import { isDeepStrictEqual } from 'node:util';
import { PREBUILT_WRITER } from '../../engine/manager/manager.ts';
import type { StoreObject, Task } from '../../engine/store/objects.ts';
import type { Change, CommittedEntry, CommittedHistory, HistoryListener } from './committed-history.ts';
import { Violation } from './violation.ts';

const NEW = 0;
const PENDING = 64;
const ASSIGNED = 192;
const RUNNING = 512;
const COMPLETE = 576;
const SHUTDOWN = 640;
const REJECTED = 768;
const REMOVE = 800;
const ORPHANED = 832;

/** The subsystems that write on behalf of users or nodes. */
const ASKED: readonly string[] = ['controlapi', 'dispatcher', 'ca', 'resourceapi'];
const ORCHESTRATORS: readonly string[] = ['replicated', 'global', 'jobs'];
/** The orchestrator responsible for each service mode. */
const ORCHESTRATOR_OF = {
  replicated: 'replicated',
  global: 'global',
  'replicated-job': 'jobs',
  'global-job': 'jobs',
} as const;

export class TaskChecker implements HistoryListener {
  private readonly history: CommittedHistory;
  /** Every task id seen so far, to detect reuse. */
  private readonly known = new Set<string>();

  constructor(history: CommittedHistory) {
    this.history = history;
  }

  before(entry: CommittedEntry): void {
    checkNotRedundant(entry);
    for (const change of entry.changes) {
      if (change.kind !== 'task') continue;
      const task = change.object as Task;
      if (change.action === 'create') this.checkNew(entry, task);
      else if (change.action === 'remove') this.checkRemoval(entry, task);
      else this.checkStep(entry, change, task, change.old as Task);
    }
  }

  private checkNew({ writer }: CommittedEntry, task: Task): void {
    const { id, serviceId, status } = task;
    if (this.known.has(id)) throw new Violation('S2 tasks are unique', `there was a task ${id} before`);
    this.known.add(id);
    // A scenario's copied tasks are running from the start.
    if (writer === PREBUILT_WRITER && status.state === RUNNING && task.nodeId) return;
    if (status.state !== NEW) throw taskViolation('S1 task states', task, `begins in state ${status.state}`);
    if (writer === 'resourceapi' && task.spec.attachment) return;
    const service = this.history.tables.service.get(serviceId);
    if (!service)
      throw taskViolation('S2 tasks have a service', task, `is made by ${writer} for a service that is not there`);
    const own = ORCHESTRATOR_OF[service.spec.mode.kind];
    if (writer !== own) throw taskViolation('S1 task states', task, `is made by ${writer}, not by ${own}`);
  }

  /** The reaper deletes only tasks that have stopped or were never assigned. */
  private checkRemoval({ writer }: CommittedEntry, task: Task): void {
    if (writer === 'resourceapi' && task.spec.attachment) return;
    if (writer !== 'task-reaper' && !ORCHESTRATORS.includes(writer))
      throw taskViolation('S1 task states', task, `is deleted by ${writer}`);
    const { state } = task.status;
    if (writer === 'task-reaper' && state >= ASSIGNED && state <= RUNNING)
      throw taskViolation('S2 running tasks are known', task, `is deleted in state ${state}, before it has stopped`);
    const gone = !this.history.tables.service.has(task.serviceId) || !this.history.tables.node.has(task.nodeId);
    if (state >= ASSIGNED && state <= RUNNING && task.desiredState <= COMPLETE && !gone)
      throw taskViolation(
        'S2 running tasks are known',
        task,
        `is deleted by ${writer} in state ${state}, and is meant to run`,
      );
  }

  private checkStep({ writer }: CommittedEntry, { old }: Change, task: Task, before: Task): void {
    const { state } = task.status;
    const was = before.status.state;
    if (state < was) throw taskViolation('S1 task states', task, `goes from state ${was} back to ${state}`);
    if (task.desiredState < before.desiredState)
      throw taskViolation('S1 task states', task, `was wanted ${before.desiredState}, and now ${task.desiredState}`);
    if (state === REMOVE) throw taskViolation('S2 REMOVE is only wanted', task, 'is in state REMOVE');
    if (before.nodeId && task.nodeId !== before.nodeId)
      throw taskViolation('S2 tasks stay on their node', task, `moves from ${before.nodeId} to ${task.nodeId}`);
    if (state >= ASSIGNED && state <= RUNNING && !task.nodeId)
      throw taskViolation('S2 assigned tasks have a node', task, `is in state ${state} without one`);
    if (before.serviceId !== task.serviceId || before.slot !== task.slot || before.specVersion !== task.specVersion)
      throw taskViolation('S2 tasks keep what they are', task, 'changes its service, slot or spec');
    if (state !== was) this.checkAuthor(writer, task, was);
    if (task.desiredState !== before.desiredState) this.checkDesiredState(writer, task);
    if (task.nodeId !== before.nodeId && writer !== 'scheduler')
      throw taskViolation('S1 task states', task, `gets its node from ${writer}`);
    if ((task.networks !== before.networks || task.endpoint !== before.endpoint) && writer !== 'allocator' && old)
      if (!isDeepStrictEqual(task.networks, before.networks) || !isDeepStrictEqual(task.endpoint, before.endpoint))
        throw taskViolation('S1 task states', task, `gets its addresses from ${writer}`);
  }

  /** Checks that the writer may make this transition. */
  private checkAuthor(writer: string, task: Task, was: number): void {
    const { state, appliedBy } = task.status;
    const wrong = (): Violation => taskViolation('S1 task states', task, `is put from ${was} to ${state} by ${writer}`);
    if (state === ORPHANED) {
      if (writer !== 'controlapi' && writer !== 'dispatcher') throw wrong();
    } else if (was === NEW) {
      // Tasks of global services have their node from the start.
      if ((state !== PENDING || writer !== 'allocator') && !isEnforced(writer, state)) throw wrong();
    } else if (was === PENDING) {
      const dropped = state === SHUTDOWN && task.desiredState >= SHUTDOWN;
      if (!((state === ASSIGNED || dropped) && writer === 'scheduler') && !isEnforced(writer, state)) throw wrong();
    } else if (!isEnforced(writer, state) && (writer !== 'dispatcher' || appliedBy === '')) throw wrong();
  }

  private checkDesiredState(writer: string, task: Task): void {
    const service = this.history.tables.service.get(task.serviceId);
    const own = service ? ORCHESTRATOR_OF[service.spec.mode.kind] : null;
    if (own ? writer !== own : !ORCHESTRATORS.includes(writer))
      throw taskViolation('S1 task states', task, `is wanted ${task.desiredState} by ${writer}`);
    if (task.desiredState <= COMPLETE && !service)
      throw taskViolation('S2 tasks have a service', task, 'is to start, and its service is gone');
  }
}

/** Users and nodes may cause writes that change nothing. A manager's own subsystems never do. */
function checkNotRedundant({ writer, changes }: CommittedEntry): void {
  if (ASKED.includes(writer)) return;
  for (const { kind, id, action, object, old } of changes)
    if (action === 'update' && old && isSame(object, old))
      throw new Violation('S13 writes change something', `${writer} writes ${kind} ${id} as it was`);
}

function isSame(a: StoreObject, b: StoreObject): boolean {
  if (
    a.kind === 'task' &&
    b.kind === 'task' &&
    (a.status.state !== b.status.state || a.desiredState !== b.desiredState)
  )
    return false;
  return isDeepStrictEqual({ ...a, meta: null }, { ...b, meta: null });
}

function isEnforced(writer: string, state: number): boolean {
  return writer === 'constraint-enforcer' && state === REJECTED;
}

/** Builds a violation that names the task: `task ID (web.3) ...`. */
export function taskViolation(invariant: string, task: Task, what: string): Violation {
  const { id, serviceAnnotations, slot } = task;
  return new Violation(invariant, `task ${id} (${serviceAnnotations.name}.${slot}) ${what}`);
}
