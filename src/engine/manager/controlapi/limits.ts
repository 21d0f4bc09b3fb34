/**
 * Size limits: a change must fit in one Raft message, and the simulation can hold only so many tasks.
 * Source: `swarmkit: manager/state/store/memory.go`, `state/raft/raft.go ErrRequestTooLarge`.
 */
import type { ServiceMode, ServiceSpec } from '../../store/objects.ts';
import type { StoreReader } from '../../store/store.ts';
import { type ControlFailure, refuse } from './control-errors.ts';
import type { ControlRequest } from './control-request.ts';

/** `MaxTransactionBytes` */
const MAX_MESSAGE_BYTES = 1.5 * 1024 * 1024;

/** The most tasks that a browser tab can hold. */
const MAX_TASKS = 50_000;

/**
 * Checks that the request fits in one Raft message. Simplified: it is measured as JSON, without the spec that it
 * replaces.
 */
export function checkSize(request: ControlRequest): ControlFailure | null {
  if (!('spec' in request) || JSON.stringify(request.spec).length <= MAX_MESSAGE_BYTES) return null;
  return refuse('Unknown', "raft: raft message is too large and can't be sent");
}

/**
 * Checks that the desired tasks of all services, including this `spec`, stay within the limit. `own` is the service's
 * id if it exists.
 * Simplified: a real swarm accepts any number and runs out of memory.
 */
export function checkTaskLimit(reader: StoreReader, spec: ServiceSpec, own = ''): ControlFailure | null {
  let wanted = desiredTaskCount(spec.mode);
  for (const service of reader.all('service')) if (service.id !== own) wanted += desiredTaskCount(service.spec.mode);
  if (wanted <= MAX_TASKS) return null;
  return refuse('ResourceExhausted', `this simulated swarm has room for ${MAX_TASKS} tasks, not for ${wanted}`);
}

/** Global services are not counted: they have one task per node, and nodes are few. */
function desiredTaskCount(mode: ServiceMode): number {
  if (mode.kind === 'replicated') return mode.replicas;
  return mode.kind === 'replicated-job' ? Math.min(mode.maxConcurrent, mode.totalCompletions) : 0;
}
