/**
 * How much a swarm can hold: one change is one raft message, and a simulation has only so much room for tasks.
 * Source: `swarmkit: manager/state/store/memory.go`, `state/raft/raft.go ErrRequestTooLarge`.
 */
import type { ServiceMode, ServiceSpec } from '../../store/objects.ts';
import type { StoreReader } from '../../store/store.ts';
import { type ControlFailure, refuse } from './control-errors.ts';
import type { ControlRequest } from './control-request.ts';

/** `MaxTransactionBytes` */
const MAX_MESSAGE_BYTES = 1.5 * 1024 * 1024;

/** What a browser's tab has room for. */
const MAX_TASKS = 50_000;

/** Does what is asked for fit into one raft message? Simplified: measured in JSON, without the spec that it replaces. */
export function checkSize(request: ControlRequest): ControlFailure | null {
  if (!('spec' in request) || JSON.stringify(request.spec).length <= MAX_MESSAGE_BYTES) return null;
  return refuse('Unknown', "raft: raft message is too large and can't be sent");
}

/**
 * Is there room for the tasks that all services want, with this one as `spec` says? `own` is its id, if it exists.
 * Simplified: a real swarm takes any number, and runs out of memory.
 */
export function checkTaskLimit(reader: StoreReader, spec: ServiceSpec, own = ''): ControlFailure | null {
  let wanted = desiredTaskCount(spec.mode);
  for (const service of reader.all('service')) if (service.id !== own) wanted += desiredTaskCount(service.spec.mode);
  if (wanted <= MAX_TASKS) return null;
  return refuse('ResourceExhausted', `this simulated swarm has room for ${MAX_TASKS} tasks, not for ${wanted}`);
}

/** Those of global services are as many as nodes, and nodes are few. */
function desiredTaskCount(mode: ServiceMode): number {
  if (mode.kind === 'replicated') return mode.replicas;
  return mode.kind === 'replicated-job' ? Math.min(mode.maxConcurrent, mode.totalCompletions) : 0;
}
