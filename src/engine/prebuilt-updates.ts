/**
 * For a scenario copied from another swarm, puts a service into the state that its last rolling update left: previous
 * spec, update status, and the slots (replicas) that the update has reached. Replaying the update would not do, because
 * its order is random and its images are stand-ins. `form-cluster.ts` calls `storedSpec` and `defineFailure`, then
 * writes the results of `withSpecs` and of `withStatus` to the store.
 *
 * Simplified: the update has no past in the trace, and its times are those of the copy.
 */
import { decode } from '../docker/go-types/decode.ts';
import { serviceSpec } from '../docker/go-types/swarm.ts';
import type { StartUpdate } from '../protocol/start.ts';
import type { Cluster } from './cluster.ts';
import { type GivenServiceSpec, serviceSpecFrom } from './dockerd/convert/service-from.ts';
import { attempt } from './dockerd/errors.ts';
import { swarmId } from './kernel/ids.ts';
import { checkFiles, checkNetworks, checkPorts } from './manager/controlapi/validate-references.ts';
import { validateServiceSpec } from './manager/controlapi/validate-service.ts';
import { isPerNode } from './manager/orchestrator/service.ts';
import { newTask } from './manager/orchestrator/task.ts';
import { familiarName, parseReference } from './runtime/registry.ts';
import { type Service, type ServiceSpec, type Task, TaskState } from './store/objects.ts';
import type { StoreReader } from './store/store.ts';

export interface PendingUpdate {
  readonly update: StartUpdate;
  readonly spec: ServiceSpec;
  readonly previousSpec: ServiceSpec | null;
}

/** Converts and checks a request's body as the daemon and the manager do. Returns their error message if it is invalid. */
export function storedSpec(store: StoreReader, body: unknown): ServiceSpec | string {
  const decoded = decode(serviceSpec, body);
  if (!decoded.ok) return decoded.message;
  const converted = attempt(() => serviceSpecFrom((decoded.value ?? {}) as GivenServiceSpec, ''));
  if (!converted.ok) return converted.message;
  const { task } = converted.value;
  const networks = task.networks.map((one) => ({
    ...one,
    target: store.byName('network', one.target)?.id ?? one.target,
  }));
  const spec = { ...converted.value, task: { ...task, networks } };
  const failure =
    validateServiceSpec(spec) ?? checkNetworks(store, spec) ?? checkPorts(store, spec) ?? checkFiles(store, spec);
  return failure ? failure.error.message : spec;
}

/**
 * Makes tasks with the update's spec fail as they did in the original swarm. The failure is stored in the simulated
 * registry and not in the spec, so that an update to another spec cures it.
 */
export function defineFailure(cluster: Cluster, { spec: { task }, update: { failure } }: PendingUpdate): void {
  if (!failure) return;
  const { registry } = cluster.machines[0]!.runtime.state;
  if (failure.is === 'missing-image') {
    const reference = parseReference(task.container.image);
    if (reference) registry.own[familiarName(reference)] = true;
    return;
  }
  const labels: Record<string, string> =
    failure.is === 'exit'
      ? { 'swarmscope.crash_after': '1s', 'swarmscope.exit_code': String(failure.code) }
      : { 'swarmscope.unhealthy': 'true' };
  registry.failing = [...(registry.failing ?? []), { task, labels }];
}

/** Returns the service with its specs, and the tasks of the reached slots. The update is held as paused until `withStatus`. */
export function withSpecs(
  cluster: Cluster,
  store: StoreReader,
  { update, spec, previousSpec }: PendingUpdate,
): (Service | Task)[] {
  const created = store.byName('service', spec.annotations.name);
  if (!created) return [];
  const wallClock = cluster.hardware.wallClock(cluster.start.hosts[0]!.name);
  const { version } = created.meta;
  const { outdated, status } = update;
  const service: Service = {
    ...created,
    // The tasks have version 0. Each of the other two specs needs a version of its own.
    ...(outdated && { spec, specVersion: version }),
    previousSpec,
    previousSpecVersion: previousSpec && version - 1,
    updateStatus: status ? { state: 'paused', message: status.message, startedAt: wallClock, completedAt: null } : null,
  };
  const random = cluster.kernel.random('copied-updates');
  const context = { wallClock, newId: () => swarmId(random) };
  const live = store
    .tasksOfService(service.id)
    .filter(({ desiredState }) => desiredState <= TaskState.running)
    .sort((a, b) => a.slot - b.slot);
  const tasks = live.flatMap((task, index): Task[] => {
    const host = store.get('node', task.nodeId)?.description?.hostname;
    const reached = outdated?.reached.find(({ slot }) => slot === index + 1 || slot === host);
    if (!reached) return [];
    const successor = newTask(context, service, task.slot, isPerNode(service) ? task.nodeId : '');
    return reached.keepsOld ? [successor] : [{ ...task, desiredState: TaskState.shutdown }, successor];
  });
  return [service, ...tasks];
}

/** Returns the service with its real update status. An update in progress then resumes, as under a new leader. */
export function withStatus(store: StoreReader, { update: { status }, spec }: PendingUpdate): Service[] {
  const service = store.byName('service', spec.annotations.name);
  if (!status || !service?.updateStatus) return [];
  const { startedAt } = service.updateStatus;
  const completedAt = status.state.endsWith('completed') ? startedAt : null;
  return [{ ...service, updateStatus: { ...status, startedAt, completedAt } }];
}
