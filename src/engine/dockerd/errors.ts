/**
 * API errors and their HTTP status codes. Source: `moby: daemon/cluster/errors.go`,
 * `daemon/server/httpstatus/status.go`.
 */
import type { ControlCode, ControlError } from '../manager/controlapi/control-request.ts';
import type { RuntimeError } from '../runtime/runtime-host.ts';
import type { Outcome, SwarmStatus } from './host.ts';

/** An error response for the client. */
export interface Failure {
  readonly status: number;
  readonly message: string;
}

/** Ends a call with an error response. Any handler of a route may throw it. */
export class ApiError extends Error {
  readonly status: number;

  constructor({ status, message }: Failure) {
    super(message);
    this.status = status;
  }
}

// These are the classes of `moby: errdefs`.
export const invalidParameter = (message: string): ApiError => new ApiError({ status: 400, message });
export const unauthorized = (message: string): ApiError => new ApiError({ status: 401, message });
export const forbidden = (message: string): ApiError => new ApiError({ status: 403, message });
export const notFound = (message: string): ApiError => new ApiError({ status: 404, message });
export const conflict = (message: string): ApiError => new ApiError({ status: 409, message });
export const serverError = (message: string): ApiError => new ApiError({ status: 500, message });
export const notImplemented = (message: string): ApiError => new ApiError({ status: 501, message });
export const unavailable = (message: string): ApiError => new ApiError({ status: 503, message });

/** Returns the value of `work`, or the `ApiError` that it throws as a failure. */
export function attempt<T>(work: () => T): Outcome<T> {
  try {
    return { ok: true, value: work() };
  } catch (error) {
    if (!(error instanceof ApiError)) throw error;
    return { ok: false, status: error.status, message: error.message };
  }
}

const STATUS: Record<ControlCode, number> = {
  Canceled: 500,
  NotFound: 404,
  InvalidArgument: 400,
  FailedPrecondition: 400,
  AlreadyExists: 409,
  PermissionDenied: 403,
  Unimplemented: 501,
  Unknown: 500,
  ResourceExhausted: 500,
  Unavailable: 503,
  DeadlineExceeded: 500,
  Internal: 500,
};

/** Converts a control API error for the client. A manager's message is prefixed with its gRPC code. */
export function controlFailure({ code, message, wrapped }: ControlError): Failure {
  return { status: STATUS[code], message: wrapped ? `rpc error: code = ${code} desc = ${message}` : message };
}

const RUNTIME_STATUS: Record<RuntimeError['kind'], number> = {
  'not-found': 404,
  conflict: 409,
  invalid: 400,
  'no-space': 500,
};

export function runtimeFailure({ kind, message }: RuntimeError): Failure {
  return { status: RUNTIME_STATUS[kind], message };
}

export const SWARM_EXISTS =
  'This node is already part of a swarm. Use "docker swarm leave" to leave this swarm and join another one.';
export const NO_SWARM = 'This node is not part of a swarm';
export const SWARM_LOCKED =
  'Swarm is encrypted and needs to be unlocked before it can be used. Please use "docker swarm unlock" to unlock it.';
export const NOT_LOCKED = 'swarm is not locked';
export const CERTIFICATES_EXPIRED = 'Swarm certificates have expired. To replace them, leave the swarm and join again.';
export const LEAVE_LOCKED =
  'Swarm is encrypted and locked. Please unlock it first or use `--force` to ignore this message.';

const NOT_MANAGER = 'This node is not a swarm manager. ';
export const WORKER_NODE = `${NOT_MANAGER}Worker nodes can't be used to view or modify cluster state. Please run this command on a manager node or promote the current node to a manager.`;

/** Throws if the swarm cannot be managed from this node. */
export function requireManager(swarm: SwarmStatus): void {
  if (!swarm.controlAvailable) throw unavailable(noManagerMessage(swarm));
}

function noManagerMessage({ localState, isManager, error }: SwarmStatus): string {
  if (localState === 'locked') return SWARM_LOCKED;
  if (localState === 'error' && error === CERTIFICATES_EXPIRED) return CERTIFICATES_EXPIRED;
  if (localState === 'inactive')
    return `${NOT_MANAGER}Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again.`;
  if (isManager) return `${NOT_MANAGER}Manager is being prepared or has trouble connecting to the cluster.`;
  return WORKER_NODE;
}
