/**
 * The control API's expected errors, as values. The user sees a manager's error after `rpc error: code = CODE desc = `,
 * and a daemon's failed lookup without that prefix (`moby: daemon/cluster/helpers.go`).
 */
import type { ControlCode, ControlError } from './control-request.ts';

export interface ControlFailure {
  readonly ok: false;
  readonly error: ControlError;
}

/** An error from the manager's control API. */
export function refuse(code: ControlCode, message: string): ControlFailure {
  return { ok: false, error: { code, message, wrapped: true } };
}

/** An `InvalidArgument` error, by far the most frequent code. */
export function invalid(message: string): ControlFailure {
  return refuse('InvalidArgument', message);
}

/** An error from the daemon itself, without the gRPC prefix. */
export function refuseBare(code: ControlCode, message: string): ControlFailure {
  return { ok: false, error: { code, message, wrapped: false } };
}

/** The error for an update based on an outdated object version. `swarmkit: manager/state/store/memory.go` */
export function outOfSequence(): ControlFailure {
  return refuse('Unknown', 'update out of sequence');
}

export const NO_LEADER: ControlError = {
  code: 'Unknown',
  message:
    "The swarm does not have a leader. It's possible that too few managers are online. Make sure more than half of the managers are online.",
  wrapped: true,
};

export const LOST_LEADERSHIP: ControlError = {
  code: 'Unknown',
  message: 'raft: failed to process the request: node lost leader status',
  wrapped: true,
};

export const DEADLINE: ControlError = { code: 'DeadlineExceeded', message: 'context deadline exceeded', wrapped: true };
