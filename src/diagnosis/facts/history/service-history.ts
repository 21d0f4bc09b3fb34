/**
 * Remembers the latest changes of each service, and the last six tasks of each slot (a replica number, or a node for a
 * global service). The rules and story detectors read these records. A "watched" swarm is a real one, which
 * reports fewer events than the simulator.
 */
import { cached } from '../../../lib/cached.ts';
import type { SpecChanges, UpdateStateName } from '../../../protocol/event-payloads.ts';
import type { EventId, EventOf, Micros, TraceEvent } from '../../../protocol/events.ts';
import { imageChange } from '../../../protocol/image-change.ts';
import type { AllocationFailure } from '../../../protocol/reasons.ts';
import type { QuietEnd, ServiceChange } from '../../../protocol/story.ts';
import { imageMeantIn } from '../similar-image.ts';
import { appendBounded, type EventRef, isAfter, latest, objectId, refOf } from './event-ref.ts';
import type { NodeHistory } from './node-history.ts';
import type { Proposals } from './proposals.ts';
import {
  DEPENDENT_EXIT_WITHIN,
  type Displacement,
  type Failure,
  failureOf,
  hasCurrentSpec,
  TaskRecord,
  unreportedEndOf,
} from './task-record.ts';

export class ServiceRecord {
  id: string;
  created: EventRef | null = null;
  /**
   * When a task first ran, and when the first start was first disturbed: by a failure, or after that run by an exit, a
   * new template or scaling. A new template before any task has run begins the first start again.
   */
  firstStart: { running: EventRef | null; interrupted: EventRef | null } = { running: null, interrupted: null };
  /** Its creation or latest change of replicas. Scaling up again before the new tasks run extends the change. */
  scaled: ReplicaChange | null = null;
  /** Its creation or latest change of any kind. */
  changed: (EventRef & { changes: SpecChanges | null }) | null = null;
  /** The latest change of its task template. */
  specChanged: EventRef | null = null;
  /** The latest update of its task template that a command made, with the image that it replaced. */
  updated: Pick<KeptUpdate, 'imageBefore'> | null = null;
  /** The update that was in effect before the latest change, and that a rollback therefore keeps. */
  previousUpdate: KeptUpdate | null = null;
  /** The latest rollback that a command asked for. */
  rollback: Rollback | null = null;
  /** The latest change to no replicas. */
  emptied: EventRef | null = null;
  /** The latest request to remove it. */
  removed: EventRef | null = null;
  update: ServiceUpdate | null = null;
  /** The update that paused last. The store still shows that pause while a rollback is being committed. */
  paused: ServiceUpdate | null = null;
  /** When the scheduler last found no node for one of its tasks. It outlasts the task's own record. */
  unfit: EventRef | null = null;
  unallocated: AllocationFailure | null = null;
  /** Its published ports, and when they last changed. */
  published: (EventRef & { ports: string }) | null = null;
  /** The latest event about it or its tasks. */
  lastEvent: EventRef;
  slots: Map<string, TaskRecord[]> = new Map();
  /** The slots whose recent tasks include a failure, or one that was not restarted. */
  failedSlots: Set<TaskRecord[]> = new Set();
  /** For each slot, the first task that ran on each node, if that is no longer among its recent ones. */
  earlier: Map<TaskRecord[], TaskRecord[]> = new Map();
  /** The creation of the newest task that opened a slot, and is no longer among its recent ones. */
  forgotten: EventRef | null = null;

  constructor(id: string, lastEvent: EventRef) {
    this.id = id;
    this.lastEvent = lastEvent;
  }

  /** The recent tasks of all its slots. */
  get tasks(): TaskRecord[] {
    return [...this.slots.values()].flat();
  }
}

/** A change of a service's replicas. `extended` is the latest scale-up that was merged into it. */
export type ReplicaChange = EventRef & ServiceChange & { extended: EventRef };

export interface KeptUpdate {
  imageBefore: string | undefined;
  hadFailed: boolean;
}

export interface Rollback extends EventRef {
  changes: SpecChanges;
  /** The change that it undid was a rollback too. */
  undoesRollback: boolean;
  /** The update that it leaves in effect, because another change had followed that. */
  keptUpdate: KeptUpdate | null;
}

/** A rolling update or a rollback. It begins with the change of the spec. */
export interface ServiceUpdate extends EventRef {
  changes: SpecChanges;
  isManualRollback: boolean;
  state: UpdateStateName;
  stateSet: EventRef;
  /** Its duration by Docker's own clock, once a watched (real) swarm has completed it. */
  took?: Micros | undefined;
  /** The unfinished update or rollback to the same template that it continues. */
  resumes?: EventRef | undefined;
  /** The failure that paused it or rolled it back, or else the first of a task that it created. */
  failure: Failure | null;
  /** Another command had followed it, so its automatic rollback undoes that one instead. */
  isKept?: boolean;
  /** The `failure` of its automatic rollback. */
  rollbackFailure?: Failure;
  /** A task that it created was stopped because its node had changed, which Swarm counts as a failure too. */
  displaced?: Displacement | undefined;
  /** Like `displaced`, for the task that paused its rollback. */
  rollbackDisplaced?: Displacement | undefined;
  /** A task that it still waited for when newer tasks pushed that one out of the slot's history. */
  outlived?: TaskRecord;
}

/** Returns true for the state of an update or a rollback that has neither completed nor paused. */
export const isUnderWay = (state: string | undefined): boolean => state === 'updating' || state === 'rollback_started';

/** Returns how the update's first lost task ended, for the cases that Docker's error does not explain. */
export function updateFailureEnd(
  update: ServiceUpdate | null | undefined,
  failure = update?.failure,
): { end?: QuietEnd } {
  return !failure && update?.displaced ? { end: update.displaced } : unreportedEndOf(failure);
}

/** A command asks for these changes, and the leader traces them before it commits them. */
const REQUESTED_CHANGES: ReadonlySet<string> = new Set([
  'service.created',
  'service.updated',
  'service.rolled-back',
  'service.removed',
]);
const TASKS_PER_SLOT = 6;
/**
 * How many removed services keep their task records, and how many are kept at all. A manager with an outdated store
 * still lists a removed service.
 */
const REMOVED_WITH_TASKS = 4;
const REMOVED_KEPT = 64;
/** The constraint enforcer's error. Such a task has not failed; its node has changed. */
const EVICTED = 'assigned node no longer meets constraints';

export class ServiceHistory {
  /** By id. */
  readonly services = new Map<string, ServiceRecord>();
  readonly tasks = new Map<string, TaskRecord>();
  readonly #byNode = new Map<string | null, Set<TaskRecord>>();
  /** By node: the latest stop of a task that had not failed, and is no longer in its slot's history. */
  readonly forgottenStops = new Map<string, EventRef | null>();
  readonly #removed = new Set<string>();
  /** The latest exit of a container that the leader, a command or a fault had asked for. */
  #lastStop: { at: Micros; serviceId: string } | null = null;
  /**
   * The ids of tasks whose events are ignored, because they would count as those of the slot's newest task: stopped
   * tasks that left the slot's history before they ended, and tasks of another swarm.
   */
  readonly #outlived = new Set<string>();
  readonly #nodes: NodeHistory;
  readonly #proposals: Proposals;

  constructor(nodes: NodeHistory, proposals: Proposals) {
    this.#proposals = proposals;
    this.#nodes = nodes;
  }

  /** The recent tasks that were assigned to a node. */
  tasksOn(nodeId: string): TaskRecord[] {
    return [...(this.#byNode.get(nodeId) ?? [])];
  }

  /** `isRequested`: a command or fault caused the event directly. */
  note(event: TraceEvent, isRequested: boolean): void {
    const taskId = objectId(event, 'task');
    if (taskId !== undefined && this.#outlived.has(taskId) && !event.kind.startsWith('service.')) {
      if (event.kind === 'task.removed') this.#outlived.delete(taskId);
      return;
    }
    if (event.kind === 'container.exited') return this.#noteExit(event, isRequested);
    const serviceId = objectId(event, 'service');
    if (event.kind === 'service.removed') this.#noteRemoval(serviceId ?? '');
    if (serviceId !== undefined && event.kind.startsWith('service.')) {
      const service = this.#service(serviceId, event);
      const change = (): void => noteService(service, event);
      return REQUESTED_CHANGES.has(event.kind) ? this.#proposals.propose(event, service, change) : change();
    }
    if (taskId !== undefined) return this.#noteTask(event, taskId, serviceId);
    if (event.kind === 'allocator.waiting' && serviceId)
      this.#service(serviceId, event).unallocated = event.data.reasonCode;
  }

  /** Ignores the tasks of another swarm. One that was split off uses the same service ids and slots. */
  noteOtherSwarm(event: TraceEvent): void {
    if (event.kind === 'task.created') this.#outlived.add(objectId(event, 'task') ?? '');
  }

  /** Forgets the tasks created or stopped after this event, at which the log of a forced new cluster ends. */
  forgetDecisionsAfter(last: EventId): void {
    for (const task of [...this.tasks.values()]) {
      if (task.stopped && task.stopped.id > last) task.stopped = null;
      if (!task.created || task.created.id <= last) continue;
      task.slot.splice(task.slot.indexOf(task), 1);
      this.#drop(task);
      this.#outlived.add(task.id);
    }
  }

  #noteTask(event: TraceEvent, id: string, serviceId: string | undefined): void {
    const namesSlot = event.kind === 'task.created' || event.kind === 'task.desired' || event.kind === 'task.state';
    // The tasks of a removed service are still being stopped, and have no service name.
    const service = serviceId && namesSlot && event.data.service ? this.#service(serviceId, event) : undefined;
    const nodeId = objectId(event, 'node');
    // A job that runs again removes all its old tasks. Those that their slot has forgotten must not return as its
    // newest.
    if (event.kind === 'task.desired' && event.data.from === 'shutdown' && !this.tasks.has(id)) return;
    // A slot's key is its number, or the node's id for a global service, whose tasks have no number.
    const task =
      this.tasks.get(id) ??
      (service && namesSlot && this.#addTask(service, id, String(event.data.slot || (nodeId ?? 0))));
    if (!task) return;
    const ref = refOf(event);
    if (nodeId && namesSlot && !task.nodeId) {
      task.nodeId = nodeId;
      cached(this.#byNode, nodeId, () => new Set<TaskRecord>()).add(task);
    }
    switch (event.kind) {
      case 'task.created':
        task.created = ref;
        task.isOfUpdate = event.data.reasonCode?.code === 'update' || event.data.reasonCode?.code === 'rollback';
        task.opensSlot = opensSlot(task, event.data.reasonCode?.code);
        return;
      case 'task.desired':
        if (event.data.to === 'shutdown') task.stopped ??= { ...ref, isRemoved: false };
        if (event.data.to === 'remove') task.stopped = { ...ref, isRemoved: true };
        return;
      case 'task.state':
        return service && this.#noteState(service, task, event);
      case 'task.removed':
        task.ended ??= ref;
        return;
      case 'task.left':
        task.left = { ...ref, condition: event.data.condition, maxAttempts: event.data.maxAttempts };
        return void this.services.get(serviceId ?? '')?.failedSlots.add(task.slot);
      case 'scheduler.unfit':
        this.#noteUnfit(task, ref);
        task.unfit = { ...(task.unfit ?? ref), last: ref, detail: event.data.refused ? event.data : null };
        return;
      case 'allocator.waiting':
        task.unallocated = { ...ref, reason: event.data.reasonCode };
        return;
      case 'agent.task':
        task.wasOnFullDisk = this.#nodes.machines.get(event.machine ?? '')?.faults.has('disk-full') === true;
        return;
      case 'image.refused':
        task.pullRefusal = event.data.reason;
        return;
      case 'container.health':
        if (event.data.status === 'unhealthy') task.wasUnhealthy = true;
        return;
      case 'container.out-of-memory':
        if (event.data.isExec) return;
        task.exitReason = {
          is: 'out-of-memory',
          limitBytes: event.data.limitBytes,
          neededBytes: event.data.neededBytes,
        };
        return;
      case 'container.wrong-platform':
        task.exitReason = {
          is: 'wrong-platform',
          platform: event.data.platform,
          architecture: event.data.architecture,
        };
    }
  }

  /** Records a task's new state. An end counts as a failure unless the swarm asked for it or the node was lost. */
  #noteState(service: ServiceRecord, task: TaskRecord, event: EventOf<'task.state'>): void {
    const { state, err: error, exitCode, hostname } = event.data;
    const ref = refOf(event);
    task.node = hostname ?? task.node;
    if (state === 'assigned') task.assigned ??= ref;
    if (state === 'running') {
      task.running ??= ref;
      service.firstStart.running ??= ref;
    }
    if (state === 'pending' && error) {
      this.#noteUnfit(task, ref);
      task.unfit ??= { ...ref, last: ref, detail: null };
    }
    if (!['complete', 'shutdown', 'failed', 'rejected', 'orphaned'].includes(state)) return;
    task.ended ??= ref;
    if (task.failure) task.failure.error = error;
    const { update } = service;
    const displaced = error === EVICTED ? 'evicted' : this.#displacementOf(task);
    if (displaced) task.displaced ??= displaced;
    if (error === EVICTED && update && !update.state.endsWith('completed') && isAfter(task.created, update))
      update.displaced ??= 'evicted';
    // Record a failure, unless there is one already or the task did not end by itself.
    if (task.failure || state === 'shutdown' || state === 'orphaned' || error === EVICTED) return;
    // A watched swarm may report the end of a task and the decision to replace it at the same time.
    if ((task.stopped && task.stopped.at < ref.at) || this.#wasLostWithNode(task)) return;
    const hasRun = state !== 'rejected' && !error.startsWith('starting container failed');
    const exitKind = error.includes('unhealthy container') ? 'unhealthy' : 'exited';
    const kind = hasRun ? exitKind : 'rejected';
    const wasDiskFull =
      task.wasOnFullDisk && !hasRun && /No such image|no space left/.test(error) && !imageMeantIn(error);
    this.#fail(service, task, ref, {
      kind,
      exitCode: hasRun ? exitCode : null,
      error,
      log: [],
      checkOutput: '',
      wasDiskFull,
    });
  }

  #noteUnfit({ serviceId, unfit }: TaskRecord, ref: EventRef): void {
    const service = this.services.get(serviceId);
    if (service && !unfit) service.unfit = ref;
  }

  /** Records a container's exit, which its host sees before the leader does. An unwanted one is a failure. */
  #noteExit(event: EventOf<'container.exited'>, isRequested: boolean): void {
    const { name, serviceId, exitCode, log = [], failedCheck } = event.data;
    const id = objectId(event, 'task');
    if (!serviceId || !id) return;
    const service = this.#service(serviceId, event);
    // A task's container is named SERVICE.SLOT.TASK.
    const task = this.tasks.get(id) ?? this.#addTask(service, id, name.split('.').at(-2) ?? '');
    task.node = event.machine ?? null;
    task.exited ??= refOf(event);
    if (service.firstStart.running) service.firstStart.interrupted ??= task.exited;
    if (task.stopped || isRequested) this.#lastStop = { at: event.at, serviceId };
    const machine = this.#nodes.machines.get(task.node ?? '');
    if (task.stopped || task.failure || machine?.hasDeparted || machine?.conditions.daemon) return;
    const kindIfHealthy = isRequested ? 'killed' : 'exited';
    const kind = failedCheck !== undefined || task.wasUnhealthy ? 'unhealthy' : kindIfHealthy;
    this.#fail(service, task, refOf(event), { kind, exitCode, error: '', log, checkOutput: failedCheck ?? '' });
  }

  /** Returns why an update's task was stopped, if its node was drained or marked Down after its creation. */
  #displacementOf({ nodeId, created, stopped, isOfUpdate }: TaskRecord): Displacement | undefined {
    const { drainAsked, givenUp, down } = this.#nodes.nodes.get(nodeId ?? '') ?? {};
    const wasStoppedBy = (change: EventRef | null | undefined): boolean =>
      isOfUpdate && isAfter(change, created) && isAfter(stopped, change);
    if (wasStoppedBy(drainAsked)) return 'drained';
    return wasStoppedBy(givenUp ?? down) ? 'down' : undefined;
  }

  /** Returns true if the task died with its node, which reports that only when it returns. */
  #wasLostWithNode({ node, nodeId, running, created }: TaskRecord): boolean {
    const began = running ?? created;
    const { halted = null } = this.#nodes.machines.get(node ?? '') ?? {};
    const { down = null } = this.#nodes.nodes.get(nodeId ?? '') ?? {};
    return isAfter(halted, began) || isAfter(down, began);
  }

  #fail(service: ServiceRecord, task: TaskRecord, ref: EventRef, details: Parameters<typeof failureOf>[2]): void {
    const stop = this.#lastStop;
    const followsStop = stop !== null && stop.serviceId !== service.id && ref.at - stop.at < DEPENDENT_EXIT_WITHIN;
    task.failure = failureOf(task, ref, details, service.specChanged, followsStop);
    service.failedSlots.add(task.slot);
    service.firstStart.interrupted ??= ref;
    const { update, specChanged } = service;
    if (!update || !isAfter(task.created, update)) return;
    update.failure ??= task.failure;
    if (update.state === 'rollback_started' && hasCurrentSpec(task, specChanged))
      update.rollbackFailure ??= task.failure;
  }

  #addTask(service: ServiceRecord, id: string, key: string): TaskRecord {
    const slot = cached(service.slots, key, (): TaskRecord[] => []);
    const task = new TaskRecord(id, service.id, Number(key) || 0, slot);
    // A full slot forgets its oldest task. The facts about it that rules still need are kept elsewhere.
    const oldest = slot.length >= TASKS_PER_SLOT ? slot[0] : undefined;
    if (oldest) this.#drop(oldest);
    const earlier = service.earlier.get(slot) ?? [];
    if (oldest?.running && !earlier.some(({ node }) => node === oldest.node))
      service.earlier.set(slot, [...earlier, oldest].slice(0, TASKS_PER_SLOT));
    if (oldest?.opensSlot) service.forgotten = latest([service.forgotten, oldest.created]);
    if (oldest?.nodeId && !oldest.failure)
      this.forgottenStops.set(oldest.nodeId, latest([this.forgottenStops.get(oldest.nodeId), oldest.stopped]));
    if (oldest?.stopped && !oldest.ended) this.#outlived.add(oldest.id);
    if (service.update && oldest?.isOfUpdate && !oldest.running && !oldest.ended) service.update.outlived = oldest;
    appendBounded(slot, task, TASKS_PER_SLOT);
    if (!slot.some(({ failure, left }) => failure || left)) service.failedSlots.delete(slot);
    this.tasks.set(id, task);
    return task;
  }

  #service(id: string, event: TraceEvent): ServiceRecord {
    const service = cached(this.services, id, () => new ServiceRecord(id, event));
    service.lastEvent = refOf(event);
    return service;
  }

  /** Bounds the records of removed services. The newest stay, because a removal may commit late or never. */
  #noteRemoval(id: string): void {
    // The request to remove one may have been lost.
    for (const other of this.#removed) if (this.services.get(other)?.removed === null) this.#removed.delete(other);
    this.#removed.add(id);
    const ids = [...this.#removed];
    const old = this.services.get(ids.at(-1 - REMOVED_WITH_TASKS) ?? '');
    for (const task of old?.tasks ?? []) this.#drop(task);
    old?.slots.clear();
    old?.failedSlots.clear();
    old?.earlier.clear();
    for (const oldest of ids.slice(0, -REMOVED_KEPT)) {
      this.#removed.delete(oldest);
      this.services.delete(oldest);
    }
  }

  #drop(task: TaskRecord): void {
    this.tasks.delete(task.id);
    this.#byNode.get(task.nodeId)?.delete(task);
  }
}

/** Returns true if the task is the first of a new slot. A watched swarm gives no reason, so earlier tasks decide. */
function opensSlot(task: TaskRecord, reason: string | undefined): boolean {
  const before = task.slot.at(-2);
  // A node that returns during an update gets this reason even if it has no task to replace.
  if (reason === 'global-task-outdated')
    return !before || (before.stopped?.at ?? Number.POSITIVE_INFINITY) < (task.created?.at ?? 0);
  if (reason) return reason === 'replica-missing' || reason === 'global-task-missing';
  return before === undefined || before.stopped?.isRemoved === true || (before.ended !== null && !before.stopped);
}

/** Updates a service's record from a `service.*` event, as after `docker service scale` or `docker service update`. */
function noteService(service: ServiceRecord, event: TraceEvent): void {
  const ref = refOf(event);
  switch (event.kind) {
    case 'service.created':
      service.scaled = { ...ref, name: event.data.name, from: null, to: event.data.replicas ?? null, extended: ref };
      service.created = ref;
      service.changed = { ...ref, changes: null };
      if (event.data.replicas === 0) service.emptied = ref;
      return;
    case 'service.allocated': {
      const ports = event.data.ports.join();
      if (ports === service.published?.ports) return;
      service.published = { ...ref, ports };
      // Other ports outdate every task, like a new template, and the allocator may report them after the updater has
      // started.
      const { update, changed } = service;
      if (update?.state === 'updating' && changed && isAfter(changed, update))
        service.update = {
          ...update,
          ...refOf(changed),
          changes: changed.changes ?? {},
          resumes: undefined,
          failure: null,
        };
      return;
    }
    case 'service.removed':
      service.removed = ref;
      return;
    case 'service.updated':
    case 'service.rolled-back': {
      const { name, ...changes } = event.data;
      noteSpecOrder(service, event, changes);
      service.changed = { ...ref, changes };
      if (changes.replicas)
        service.scaled = mergeScaling(service, { ...ref, name, ...changes.replicas, extended: ref });
      if (changes.replicas?.to === 0) service.emptied = ref;
      if (changes.newTemplate) service.specChanged = ref;
      if (service.firstStart.running && (changes.newTemplate || changes.replicas))
        service.firstStart.interrupted ??= ref;
      else if (changes.newTemplate) service.firstStart.interrupted = null;
      if (event.kind === 'service.rolled-back' || (changes.rollback && service.update?.state !== 'updating'))
        service.update = {
          ...ref,
          changes,
          isManualRollback: true,
          state: 'rollback_started',
          stateSet: ref,
          failure: null,
        };
      return;
    }
    case 'service.update.started':
      return beginUpdate(service, ref);
    case 'service.update-status': {
      const { state } = event.data;
      // A watched swarm shows only the status, and a short update can be over before it is read.
      const hasNewerTemplate = (): boolean => isAfter(service.specChanged, service.update);
      if (state === 'updating' || (hasNewerTemplate() && !state.startsWith('rollback'))) beginUpdate(service, ref);
      const { update } = service;
      if (!update) return;
      if (state === 'rollback_started' && !update.isManualRollback) {
        service.specChanged = ref;
        if (update.state === 'updating')
          update.isKept =
            Boolean(update.resumes) || (isAfter(service.changed, update) && !service.changed?.changes?.rollback);
      }
      // An update may tolerate some failures, so the first need not be the one that stopped it.
      const decisive = service.tasks.find(({ id }) => id === event.data.failedTask);
      if (decisive?.failure && update.state === 'updating') update.failure = decisive.failure;
      if (decisive && update.state === 'updating') update.displaced = decisive.displaced;
      if (state === 'rollback_paused' && !decisive?.failure) update.rollbackDisplaced = decisive?.displaced;
      update.state = state;
      update.stateSet = ref;
      update.took = event.data.took;
      if (state.endsWith('paused')) service.paused = update;
    }
  }
}

/** Keeps track of what a rollback restores: the spec from before the latest change, whatever that was. */
function noteSpecOrder(service: ServiceRecord, event: TraceEvent, changes: SpecChanges): void {
  const { changed, updated, update, rollback } = service;
  if (event.kind === 'service.rolled-back') {
    const undoesRollback = rollback !== null && rollback.id === changed?.id;
    service.rollback = { ...refOf(event), changes, undoesRollback, keptUpdate: service.previousUpdate };
    // Which update is in effect now is no longer known.
    service.updated = service.previousUpdate = null;
    return;
  }
  const isInEffect = updated !== null && !update?.state.startsWith('rollback');
  const hadFailed = Boolean(update?.failure) || service.failedSlots.size > 0;
  service.previousUpdate = isInEffect ? { imageBefore: updated.imageBefore, hadFailed } : null;
  if (changes.newTemplate) service.updated = { imageBefore: imageChange(changes)?.from.split('@')[0] };
}

/** A change of replicas interrupts an update, which then goes on. Only a new template begins another one. */
function beginUpdate(service: ServiceRecord, ref: EventRef): void {
  const { update, changed, specChanged } = service;
  if (update?.state === 'updating' && !isAfter(specChanged, update)) return;
  const change = changed && isAfter(changed, update) ? changed : { ...ref, changes: null };
  const continuesUnfinished =
    update &&
    !update.state.endsWith('completed') &&
    !isAfter(specChanged, update) &&
    !isAfter(service.published, update);
  service.update = {
    ...refOf(change),
    changes: change.changes ?? {},
    isManualRollback: false,
    resumes: continuesUnfinished ? (update.resumes ?? refOf(update)) : undefined,
    state: 'updating',
    stateSet: ref,
    failure: null,
  };
}

/** Merges two scale-ups, such as 2 to 4 and 4 to 6, into one if the tasks of the first are still starting. */
function mergeScaling({ scaled, tasks }: ServiceRecord, change: ReplicaChange): ReplicaChange {
  const grows = ({ from, to }: ServiceChange): boolean => from !== null && to !== null && to > from;
  if (!scaled || !grows(scaled) || !grows(change)) return change;
  const added = tasks.filter((task) => task.opensSlot && isAfter(task.created, scaled));
  const isStarting =
    added.length === 0 || added.some(({ running, unfit, ended, stopped }) => !running && !unfit && !ended && !stopped);
  return isStarting && scaled.to === change.from ? { ...scaled, to: change.to, extended: change.extended } : change;
}
