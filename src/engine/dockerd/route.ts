/** What a row of the route table does: starts, and goes on with each answer that it asked for. */
import type { GoType } from '../../lib/go-template/go-value.ts';
import type { Daemon } from './daemon.ts';
import type { Failure } from './errors.ts';
import type { Call } from './state.ts';

export interface Route {
  /** Refused at once where there is no control API. */
  readonly needsManager?: boolean;
  /** What its body is read into, or an archive; without one, it has none. */
  readonly body?: GoType | 'archive';
  readonly start: (daemon: Daemon, call: Call) => void;
  /** By the name that was given when asking; `value` is what was asked for. */
  readonly stages?: Readonly<Record<string, (daemon: Daemon, call: Call, value: never) => void>>;
  /** What to do when a stage's question was refused; without one, the refusal goes to the client. */
  readonly failed?: Readonly<Record<string, (daemon: Daemon, call: Call, failure: Failure) => void>>;
}
