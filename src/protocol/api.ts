/**
 * Docker Engine API requests and responses as data. Commands enter the simulation only this way: the command line,
 * buttons and scripts send `ApiRequest`s, and a simulated daemon answers. `docker/engine-api.ts` has the JSON bodies.
 */

import type { CommandFact, CommandReporter } from './command-report.ts';

/** HTTP methods the Engine API uses. */
export type ApiMethod = 'GET' | 'HEAD' | 'POST' | 'PUT' | 'DELETE';

/** One Engine API request. `path` has no version prefix and no query, e.g. `/services/create`. */
export interface ApiRequest {
  method: ApiMethod;
  path: string;
  query?: Record<string, string>;
  headers?: Record<string, string>;
  /** JSON body, already parsed. */
  body?: unknown;
}

/**
 * The head (or, for plain requests, the whole) of an answer.
 * Errors have `status >= 400` and the body `{ message }`, in Docker's words.
 * For a streamed answer (`/events`, `logs?follow=1`, `attach`, `exec`) `body` is null and chunks follow.
 */
export interface ApiResponse {
  status: number;
  headers: Record<string, string>;
  body: unknown;
  streaming?: boolean;
}

/** The answer to a read that was served from the current state, without advancing the simulation. */
export interface Peeked {
  /** Null: no daemon answers on that host. */
  response: ApiResponse | null;
  /** How long the client waits for it, in microseconds. */
  takes: number;
}

/** A piece of a streamed answer: log output with its stream, or one JSON message. */
export type ApiChunk = { stream: 'stdout' | 'stderr'; text: string; fact?: CommandFact } | { json: unknown };

/** A daemon's reply. `response` comes first, then `chunk`s and one `end` if it streams. */
export type ApiReply =
  | { type: 'response'; id: number; response: ApiResponse }
  | { type: 'chunk'; id: number; chunk: ApiChunk }
  | { type: 'end'; id: number; error?: string }
  /** No daemon answers on that host; nothing else comes. */
  | { type: 'refused'; id: number };

/** A client's connection to one host's daemon, in virtual time. */
export interface ApiClient {
  /** Resolves with the answer; rejects with `ConnectionError` when the host has no power or the daemon is stopped. */
  request(request: ApiRequest): Promise<ApiResponse>;
  /**
   * Opens a streaming request. `onChunk` is called in order; `done` resolves at the end of the stream, and rejects with
   * `StreamError` if the daemon reports an error at that end, or `ConnectionError` if the connection breaks. `cancel`
   * closes the connection (Ctrl-C). `send` writes to it (`attach`, `exec`); null: nothing more will be written.
   */
  stream(
    request: ApiRequest,
    onChunk: (chunk: ApiChunk) => void,
  ): { response: Promise<ApiResponse>; done: Promise<void>; cancel(): void; send(text: string | null): void };
  /** Receives the commands' errors and waits for the page to explain. Absent where there is no such page. */
  readonly reporter?: CommandReporter | undefined;
}

/** The daemon's socket does not answer: no power, or the daemon is stopped. */
export class ConnectionError extends Error {
  override name = 'ConnectionError';
  /** Where the daemon was looked for, if not at its host's own socket: `tcp://192.168.99.102:2376`. */
  endpoint: string | undefined;

  constructor(message: string, endpoint?: string) {
    super(message);
    this.endpoint = endpoint;
  }
}

/** The daemon ended a stream with an error. The stream's `done` rejects with this. */
export class StreamError extends Error {
  override name = 'StreamError';
}

/** The clock that commands see. It shows virtual time, never wall time. */
export interface VirtualClock {
  /** Milliseconds since the Unix epoch, in the simulated world. */
  now(): number;
  /** Resolves after `ms` of virtual time, or as soon as `signal` is aborted. Check `signal.aborted` afterwards. */
  sleep(ms: number, signal?: CancelSignal): Promise<void>;
  /**
   * Holds virtual time until real asynchronous `work`, such as loading code, is done. Absent where time does not run by
   * itself.
   */
  standStillFor?<T>(work: Promise<T>): Promise<T>;
}

/** The part of the platform's `AbortSignal` that commands use: Ctrl-C has been pressed. */
export interface CancelSignal {
  readonly aborted: boolean;
  /** True for SIGTERM (`kill`, `timeout`) instead of Ctrl-C. Some programs print a message only on Ctrl-C. */
  readonly isTermination?: boolean;
  addEventListener(type: 'abort', listener: () => void): void;
  removeEventListener(type: 'abort', listener: () => void): void;
}
