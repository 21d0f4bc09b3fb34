/**
 * Size limits: a change must fit in one Raft message, and the simulation can hold only so many tasks and endpoints.
 * Source: `swarmkit: manager/state/store/memory.go`, `state/raft/raft.go ErrRequestTooLarge`.
 */
import type { ServiceMode, ServiceSpec } from '../../store/objects.ts';
import type { StoreReader } from '../../store/store.ts';
import { type ControlFailure, refuse } from './control-errors.ts';
import type { ControlRequest } from './control-request.ts';
import { needsIngress } from './validate-references.ts';

/** `MaxTransactionBytes` */
const MAX_MESSAGE_BYTES = 1.5 * 1024 * 1024;

/** The most tasks that a browser tab can hold. */
const MAX_TASKS = 50_000;

/** The most copies of endpoints that a browser tab can hold. Every node on a network knows all of its endpoints. */
const MAX_ENDPOINT_COPIES = 2_000_000;

/**
 * Checks that the request fits in one Raft message. Simplified: it is measured as JSON, without the spec that it
 * replaces.
 */
export function checkSize(request: ControlRequest): ControlFailure | null {
  if (!('spec' in request) || JSON.stringify(request.spec).length <= MAX_MESSAGE_BYTES) return null;
  return refuse('Unknown', "raft: raft message is too large and can't be sent");
}

/**
 * Checks that the desired tasks of all services, including this `spec`, stay within the limit. `serviceId` names
 * the service whose spec it replaces, if any.
 * Simplified: a real swarm accepts any number and runs out of memory.
 */
export function checkTaskLimit(reader: StoreReader, spec: ServiceSpec, serviceId = ''): ControlFailure | null {
  let wanted = desiredTaskCount(spec.mode);
  for (const service of reader.all('service'))
    if (service.id !== serviceId) wanted += desiredTaskCount(service.spec.mode);
  if (wanted <= MAX_TASKS) return null;
  return refuse('ResourceExhausted', `this simulated swarm has room for ${MAX_TASKS} tasks, not for ${wanted}`);
}

/**
 * Checks that nodes times endpoints, summed over the overlay networks, stay within the limit. A change that adds none
 * is always accepted. The `shared` endpoints of a prebuilt scenario do not count, and other scenarios have no limit.
 * `serviceId` names the service whose spec is replaced, if any.
 * Simplified: in a real swarm, every node holds its copy in its own memory.
 */
export function checkEndpointLimit(
  reader: StoreReader,
  shared: number | undefined,
  spec: ServiceSpec,
  serviceId = '',
): ControlFailure | null {
  if (shared === undefined) return null;
  const services = [...reader.all('service')];
  const others = services.filter(({ id }) => id !== serviceId).map((service) => service.spec);
  const wanted = endpointCopies(reader, [...others, spec], shared);
  if (wanted <= MAX_ENDPOINT_COPIES) return null;
  const current = services.map((service) => service.spec);
  if (wanted <= endpointCopies(reader, current, shared)) return null;
  return refuse(
    'ResourceExhausted',
    `this simulated swarm has room for ${MAX_ENDPOINT_COPIES} network entries (nodes x tasks on ingress and overlay networks), not for ${wanted}: publish ports and attach networks on services with fewer replicas`,
  );
}

/** Every node is on the ingress network. Another overlay reaches only the nodes that run one of its tasks. */
function endpointCopies(reader: StoreReader, specs: readonly ServiceSpec[], shared: number): number {
  const nodes = reader.count('node');
  const overlays = new Map<string, number>();
  let copies = -nodes * shared;
  for (const spec of specs) {
    const tasks = spec.mode.kind.startsWith('global') ? nodes : desiredTaskCount(spec.mode);
    if (needsIngress(spec)) copies += nodes * tasks;
    for (const { target } of spec.task.networks)
      if (isOverlay(reader, target)) overlays.set(target, (overlays.get(target) ?? 0) + tasks);
  }
  for (const tasks of overlays.values()) copies += Math.min(nodes, tasks) * tasks;
  return copies;
}

/** A network without a driver is an overlay. */
function isOverlay(reader: StoreReader, id: string): boolean {
  return (reader.get('network', id)?.spec.driver || 'overlay') === 'overlay';
}

/** Global services are not counted: they have one task per node, and nodes are few. */
function desiredTaskCount(mode: ServiceMode): number {
  if (mode.kind === 'replicated') return mode.replicas;
  return mode.kind === 'replicated-job' ? Math.min(mode.maxConcurrent, mode.totalCompletions) : 0;
}
