/**
 * The shape of an Engine API route. A handler never waits: `start` begins an operation under a stage name, as in
 * `daemon.control(call, 'node', ...)`, and returns. `stages.node` then gets the result, or `failed.node` the error.
 * State between stages goes in `call.partial`. Any handler may throw an `ApiError`.
 */
import type { GoType } from '../../lib/go-template/go-value.ts';
import type { Daemon } from './daemon.ts';
import type { Failure } from './errors.ts';
import type { Call } from './state.ts';

export interface Route {
  /** Rejects the call at once on a node without a control API. */
  readonly needsManager?: boolean;
  /** The type that the body is decoded into. Without it the body is ignored. */
  readonly body?: GoType | 'archive';
  readonly start: (daemon: Daemon, call: Call) => void;
  /** Continuations by stage name. `value` is the result of the operation. */
  readonly stages?: Readonly<Record<string, (daemon: Daemon, call: Call, value: never) => void>>;
  /** Error handlers by stage name. Without one, the error goes to the client. */
  readonly failed?: Readonly<Record<string, (daemon: Daemon, call: Call, failure: Failure) => void>>;
}
