/**
 * Services: list with task counts, create, update, rollback, remove. `swarmkit: manager/controlapi/service.go`
 *
 * The spec that an update replaces is kept as `previousSpec`, so that a rollback can swap the two. `specVersion` is the
 * version the client had read; it names the version of the spec, and tasks copy it. It is not the object's own version.
 */

import { deepEqual } from '../../../lib/deep-equal.ts';
import { decisionOnService, serviceSetting } from '../../store/concerned.ts';
import { NO_META, type Service, type ServiceSpec, type Task, TaskState } from '../../store/objects.ts';
import { withRegistryAuth } from '../../store/registry-auth.ts';
import type { StoreReader } from '../../store/store.ts';
import { type ControlFailure, outOfSequence, refuse } from './control-errors.ts';
import type { ControlRequest, ControlResult, Filters, ServiceWithCounts } from './control-request.ts';
import { checkEndpointLimit, checkTaskLimit } from './limits.ts';
import { among, hasLabels, startsWith } from './list-filters.ts';
import { specChanges } from './spec-changes.ts';
import { checkFiles, checkIngress, checkNetworks, checkPorts } from './validate-references.ts';
import { isJob, validateServiceSpec } from './validate-service.ts';
import type { WriteContext } from './write-context.ts';

type Update = Extract<ControlRequest, { op: 'service.update' }>;

export function listServices(reader: StoreReader, filters: Filters): ServiceWithCounts[] {
  const services = [...reader.all('service')].filter(
    ({ id, spec: { annotations, mode } }) =>
      startsWith(filters, 'name', annotations.name) &&
      startsWith(filters, 'id', id) &&
      hasLabels(filters, 'label', annotations.labels) &&
      among(filters, 'mode', mode.kind) &&
      among(filters, 'runtime', 'container'),
  );
  return services.map((service) => withCounts(reader, service));
}

/** The service with its running, desired and completed tasks. `ListServiceStatuses` */
export function withCounts(reader: StoreReader, service: Service): ServiceWithCounts {
  const { mode } = service.spec;
  const job = isJob(mode);
  const tasks = reader.tasksOfService(service.id).filter((task) => !job || task.jobIteration === service.jobIteration);
  return {
    service,
    runningTasks: tasks.filter((task) => task.status.state === TaskState.running).length,
    desiredTasks: desiredTasks(service, tasks),
    completedTasks: job ? tasks.filter((task) => task.status.state === TaskState.complete).length : 0,
  };
}

/** Global services have no replica count, so this counts their tasks by desired state. */
function desiredTasks({ spec: { mode } }: Service, tasks: readonly Task[]): number {
  if (mode.kind === 'replicated') return mode.replicas;
  if (mode.kind === 'replicated-job') return mode.maxConcurrent;
  return tasks.filter(
    ({ desiredState, status }) =>
      desiredState === TaskState.running ||
      (desiredState === TaskState.complete && status.state !== TaskState.complete),
  ).length;
}

export function createService({ tx, leader }: WriteContext, spec: ServiceSpec): ControlResult {
  const error =
    validateServiceSpec(spec) ??
    checkNetworks(tx, spec) ??
    checkPorts(tx, spec) ??
    checkIngress(tx, spec) ??
    checkFiles(tx, spec) ??
    checkTaskLimit(tx, spec) ??
    checkEndpointLimit(tx, leader.sharedEndpoints, spec);
  if (error) return error;
  const { name } = spec.annotations;
  if (tx.byName('service', name))
    return refuse('AlreadyExists', `name conflicts with an existing object: service ${name} already exists`);
  const id = leader.newId(`service ${name}`);
  leader.begin('service.created', [`service:${id}`], {
    name,
    mode: spec.mode.kind,
    image: spec.task.container.image,
    ...(spec.mode.kind === 'replicated' ? { replicas: spec.mode.replicas } : {}),
  });
  tx.create({
    kind: 'service',
    id,
    meta: NO_META,
    spec,
    specVersion: 0,
    previousSpec: null,
    previousSpecVersion: null,
    endpoint: null,
    updateStatus: null,
    jobIteration: 0,
    lastExecution: isJob(spec.mode) ? leader.wallClock : null,
  });
  return { ok: true, value: { id } };
}

export function updateService(context: WriteContext, old: Service, request: Update): ControlResult {
  const { tx, leader } = context;
  const { spec } = request;
  const error =
    validateServiceSpec(spec) ??
    checkNetworks(tx, spec) ??
    (spec.endpoint && !deepEqual(spec.endpoint, old.spec.endpoint) ? checkPorts(tx, spec, old.id) : null) ??
    checkFiles(tx, spec) ??
    checkIdentity(old, spec);
  if (error) return error;
  // A spec without a registry login inherits the stored one.
  const storedAuth = (request.keepsPreviousAuth ? old.previousSpec : old.spec)?.task.container.registryAuth;
  const specWithAuth = withRegistryAuth(spec, spec.task.container.registryAuth ?? storedAuth);
  const changed = request.rollback ? rolledBack(context, old) : withSpec(old, specWithAuth, request.version);
  if ('error' in changed) return changed;
  // These checks run on the resulting spec, which in a rollback is not the request's.
  const resultError =
    checkIngress(tx, changed.spec) ??
    checkTaskLimit(tx, changed.spec, old.id) ??
    checkEndpointLimit(tx, leader.sharedEndpoints, changed.spec, old.id);
  if (resultError) return resultError;
  if (request.version !== old.meta.version) return outOfSequence();
  const { name } = spec.annotations;
  leader.begin(request.rollback ? 'service.rolled-back' : 'service.updated', [`service:${old.id}`], {
    name,
    ...specChanges(tx, old.spec, changed.spec),
  });
  if (!isJob(spec.mode) && deepEqual(old.spec, changed.spec))
    leader.decided(decisionOnService('nothing-to-update', changed, serviceSetting(changed, 'force', '')));
  tx.update(nextIteration(changed, leader.wallClock));
  return { ok: true, value: null };
}

/** An update changes neither a service's mode nor its name. */
function checkIdentity(old: Service, spec: ServiceSpec): ControlFailure | null {
  if (old.spec.mode.kind !== spec.mode.kind) return refuse('Unimplemented', 'service mode change is not allowed');
  if (old.spec.annotations.name !== spec.annotations.name)
    return refuse('Unimplemented', 'renaming services is not supported');
  return null;
}

function withSpec(old: Service, spec: ServiceSpec, version: number): Service {
  return {
    ...old,
    previousSpec: old.spec,
    previousSpecVersion: old.specVersion,
    spec,
    specVersion: version,
    updateStatus: null,
  };
}

/** Swaps the spec with the one before it. */
function rolledBack({ leader }: WriteContext, old: Service): Service | ControlFailure {
  if (!old.previousSpec) return refuse('FailedPrecondition', `service ${old.id} does not have a previous spec`);
  return {
    ...old,
    spec: old.previousSpec,
    specVersion: old.previousSpecVersion ?? 0,
    previousSpec: old.spec,
    previousSpecVersion: old.specVersion,
    updateStatus: {
      state: 'rollback_started',
      startedAt: leader.wallClock,
      completedAt: null,
      message: 'manually requested rollback',
    },
  };
}

/** Every update of a job runs it again. */
function nextIteration(service: Service, now: number): Service {
  if (service.lastExecution === null) return service;
  return { ...service, jobIteration: service.jobIteration + 1, lastExecution: now };
}

export function removeService({ tx, leader }: WriteContext, { id, spec }: Service): ControlResult {
  leader.begin('service.removed', [`service:${id}`], { name: spec.annotations.name });
  tx.remove('service', id);
  return { ok: true, value: null };
}
