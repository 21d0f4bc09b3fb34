/**
 * Task functions that all orchestrators share: creating a task from a service, and checking whether it is out of date
 * or its node is invalid. Source: `swarmkit: manager/orchestrator/task.go`. States and desired states only move
 * forward.
 */

import { acceptedConstraints, nodeMatches } from '../../../docker/constraints.ts';
import { cached } from '../../../lib/cached.ts';
import { deepEqual } from '../../../lib/deep-equal.ts';
import type { EventId, Micros, ObjectRef } from '../../../protocol/events.ts';
import type { TaskReason } from '../../../protocol/reasons.ts';
import type {
  Annotations,
  EndpointSpec,
  Node,
  Service,
  Task,
  TaskSpec,
  TaskStateValue,
  TaskStatus,
} from '../../store/objects.ts';
import { TaskState, taskStateName } from '../../store/objects.ts';
import { taskWithRegistryAuth } from '../../store/registry-auth.ts';
import type { Transaction } from '../../store/store.ts';
import type { LeaderContext } from '../subsystem.ts';

/** The endpoint spec of a service that sets none. */
export const DEFAULT_ENDPOINT: EndpointSpec = { mode: 'vip', ports: [] };

/** Returns a status that a manager sets, without any of the details that only an agent reports. */
export function plainStatus(timestamp: Micros, state: TaskStateValue, message: string): TaskStatus {
  return { timestamp, state, message, err: '', container: null, ports: [], appliedBy: '', appliedAt: null };
}

const NO_ANNOTATIONS: Annotations = { name: '', labels: {} };

/** Returns a NEW task with desired state RUNNING that belongs to no service and no node. */
export function bareTask(id: string, spec: TaskSpec, now: Micros): Task {
  return {
    kind: 'task',
    id,
    meta: { version: 0, createdAt: now, updatedAt: now },
    spec,
    specVersion: 0,
    serviceId: '',
    serviceAnnotations: NO_ANNOTATIONS,
    slot: 0,
    nodeId: '',
    annotations: NO_ANNOTATIONS,
    status: plainStatus(now, TaskState.new, 'created'),
    desiredState: TaskState.running,
    networks: [],
    endpoint: null,
    logDriver: spec.logDriver,
    assignedGeneric: [],
    jobIteration: null,
  };
}

/**
 * Returns a task for the service's current spec: NEW, with desired state RUNNING, and without a node unless `nodeId` is
 * given (global services).
 */
export function newTask(
  context: Pick<LeaderContext, 'wallClock' | 'newId'>,
  service: Service,
  slot: number,
  nodeId: string,
): Task {
  const { spec } = service;
  const id = context.newId(`${spec.annotations.name}.${slot || nodeId.slice(0, 4)}`);
  return {
    ...bareTask(id, spec.task, context.wallClock),
    specVersion: service.specVersion,
    serviceId: service.id,
    serviceAnnotations: spec.annotations,
    slot,
    nodeId,
    endpoint: { spec: spec.endpoint ?? DEFAULT_ENDPOINT, ports: [], virtualIps: [] },
  };
}

/** Adds a task to the store and traces it. Returns the trace event. */
export function createTask(
  context: LeaderContext,
  transaction: Transaction,
  task: Task,
  why: TaskReason,
  cause: EventId,
): EventId {
  transaction.create(task);
  const payload = {
    service: task.serviceAnnotations.name,
    slot: task.slot,
    desired: taskStateName(task.desiredState),
    reasonCode: why,
  };
  return context.begin('task.created', taskRefs(task), payload, cause);
}

/** Raises a task's desired state and traces the change. Does nothing if the task is already past that state. */
export function setDesiredState(
  context: LeaderContext,
  transaction: Transaction,
  task: Task,
  desiredState: TaskStateValue,
  why: TaskReason,
  cause: EventId,
): void {
  if (task.desiredState >= desiredState) return;
  transaction.update({ ...task, desiredState });
  const payload = {
    service: task.serviceAnnotations.name,
    slot: task.slot,
    from: taskStateName(task.desiredState),
    to: taskStateName(desiredState),
    reasonCode: why,
  };
  context.begin('task.desired', taskRefs(task), payload, cause);
}

/** Returns the objects that a trace event about this task refers to. */
export function taskRefs(task: Task): ObjectRef[] {
  const refs: ObjectRef[] = [`task:${task.id}`];
  if (task.serviceId) refs.push(`service:${task.serviceId}`);
  if (task.nodeId) refs.push(`node:${task.nodeId}`);
  return refs;
}

/**
 * Returns true if the task differs from its service's current spec. It is not dirty if only the placement changed and
 * its node still satisfies it.
 * A new registry login matters only to a task that has not pulled its image.
 */
export function isTaskDirty(service: Service, task: Task, node: Node | undefined): boolean {
  if (service.specVersion === task.specVersion) return false;
  const difference = specDifference(service.spec.task, task.spec);
  if (difference.placementAlone && node && fitsNode(service, node)) return false;
  const { state } = task.status;
  const hasImage = task.desiredState <= TaskState.running && state >= TaskState.ready && state <= TaskState.running;
  return (
    (hasImage ? difference.besidesLogin : difference.any) ||
    (task.endpoint !== null && !deepEqual(service.spec.endpoint ?? DEFAULT_ENDPOINT, task.endpoint.spec))
  );
}

/** Returns true if the node satisfies the service's current placement constraints. */
export function fitsNode(service: Service, node: Node): boolean {
  return nodeMatches(acceptedConstraints(service.spec.task.placement.constraints), node);
}

/** Returns true if the node is removed, down or drained, so that its tasks must be replaced. */
export function isInvalidNode(node: Node | undefined): boolean {
  return node === undefined || node.status.state === 'down' || node.spec.availability === 'drain';
}

/** Returns true if the task has stopped or will never start. */
export function isTerminal(task: Task): boolean {
  return task.status.state > TaskState.running;
}

/**
 * Returns the time of the task's last status, preferring the clock of the manager that applied it to that of the task's
 * machine.
 */
export function taskTimestamp({ status }: Task): Micros {
  return status.appliedAt ?? status.timestamp;
}

/** Sorts tasks by creation. The lists by node come in order of assignment. */
export function inOrderOfCreation(tasks: readonly Task[]): Task[] {
  return tasks.toSorted((a, b) => a.meta.createdAt - b.meta.createdAt || a.slot - b.slot || (a.id < b.id ? -1 : 1));
}

/** How a task's spec differs from its service's. */
interface SpecDifference {
  readonly any: boolean;
  readonly besidesLogin: boolean;
  readonly placementAlone: boolean;
}

/** By wanted and actual spec. Specs are immutable and shared by all tasks of a version, so each pair is compared once. */
const differences = new WeakMap<TaskSpec, WeakMap<TaskSpec, SpecDifference>>();

function specDifference(wanted: TaskSpec, actual: TaskSpec): SpecDifference {
  const ofWanted = cached(differences, wanted, () => new WeakMap<TaskSpec, SpecDifference>());
  return cached(ofWanted, actual, () => ({
    any: !sameTaskSpec(wanted, actual),
    besidesLogin: !sameTaskSpec(taskWithRegistryAuth(wanted, actual.container.registryAuth), actual),
    placementAlone: placementAloneChanged(wanted, actual),
  }));
}

function placementAloneChanged(wanted: TaskSpec, actual: TaskSpec): boolean {
  return (
    !deepEqual(wanted.placement, actual.placement) && sameTaskSpec({ ...wanted, placement: actual.placement }, actual)
  );
}

/** `present` only records which optional fields the client sent. */
function sameTaskSpec(a: TaskSpec, b: TaskSpec): boolean {
  return a === b || deepEqual({ ...a, present: [] }, { ...b, present: [] });
}
