/** The daemon as the route handlers see it. `Dockerd` implements it, so that the routes need not import their caller. */
import type { Micros } from '../../protocol/events.ts';
import type { ControlRequest } from '../manager/controlapi/control-request.ts';
import type { RuntimeResult } from '../runtime/runtime-host.ts';
import type { NewEvent } from './event-log.ts';
import type { DockerdHost } from './host.ts';
import type { Call, DockerdState } from './state.ts';

/** The format of a streamed response: JSON messages, multiplexed stdout and stderr, or raw terminal output. */
export type StreamForm = 'json' | 'streams' | 'terminal';

export interface Daemon {
  readonly host: DockerdHost;
  readonly state: DockerdState;
  /** Sends a request to the control API. The route's `stage` continues with the result. */
  control(call: Call, stage: string, request: ControlRequest): void;
  /** Returns a token for an asynchronous operation. The route's `stage` continues with its result. */
  token(call: Call, stage: string): string;
  /** Continues with `stage` after `delay`. */
  later(call: Call, stage: string, delay: Micros): void;
  /** Sends the final response and forgets the call. */
  reply(call: Call, body: unknown, status?: number, headers?: Readonly<Record<string, string>>): void;
  /** Sends an empty response but keeps the call, until `reply` or `endStream`, which then send nothing. */
  detach(call: Call): void;
  /** Sends the headers of a streamed response. The host's `chunk` and then `endStream` follow. */
  stream(call: Call, form?: StreamForm): void;
  endStream(call: Call, error?: string): void;
  /** Completes a `POST /containers/{id}/wait`. */
  endWait(id: number, exitCode: number): void;
  /** Returns the decoded request body. As in Go, any field may be missing. */
  body<T extends object>(call: Call): Partial<T>;
  /** Formats a virtual time as a Docker timestamp. */
  time(at: Micros): string;
  /** Logs an event and sends it to the clients of `GET /events`. */
  event(event: NewEvent): void;
  /** Resumes the call that waits for the runtime operation with this token. */
  runtimeDone(token: string, result: RuntimeResult<unknown>): void;
}
