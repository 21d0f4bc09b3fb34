/**
 * The Engine API client that the commands use. It throws `ApiError` for error responses, and the root of the command
 * tree prints them.
 * Source: `moby: client/request.go, client/errors.go`.
 */

import type { ApiChunk, ApiClient, ApiMethod, ApiRequest, ApiResponse, CancelSignal } from '../../protocol/api.ts';
import { ConnectionError, StreamError } from '../../protocol/api.ts';
import type { ParseResult } from '../flags/flag.ts';
import type { Filters } from '../flags/flag-types.ts';

/** The daemon answered with a status of 400 or more. */
export class ApiError extends Error {
  override name = 'ApiError';
  readonly status: number;

  constructor(status: number, message: string) {
    super(message);
    this.status = status;
  }
}

/** The user pressed Ctrl-C while a request was pending. */
export class Interrupted extends Error {
  override name = 'Interrupted';
}

/** Ends a command with exit status 1. The message is the whole error line. */
export class CommandFailure extends Error {
  override name = 'CommandFailure';
}

/** Unwraps a result, or throws `CommandFailure`. */
export function orFail<T>(result: ParseResult<T>): T {
  if (!result.ok) throw new CommandFailure(result.message);
  return result.value;
}

/** Parts of a request beside method and path. In `query`, true is sent as `1`, and false and undefined are left out. */
export interface RequestParts {
  query?: Readonly<Record<string, string | boolean | undefined>>;
  headers?: Record<string, string>;
  body?: unknown;
}

/** A streaming response with a successful status. */
export interface OpenStream {
  headers: Record<string, string>;
  /** Resolves at the end of the stream; rejects if the connection breaks. */
  done: Promise<void>;
  cancel(): void;
  /** Writes to the stream. Null closes the write side. */
  send(text: string | null): void;
}

/** A connection to one host's daemon. Answers are typed by the caller, as the Engine API promises them. */
export class DockerClient {
  readonly #api: ApiClient;
  readonly #signal: CancelSignal | undefined;

  constructor(api: ApiClient, signal?: CancelSignal) {
    this.#api = api;
    this.#signal = signal;
  }

  async get<Body>(path: string, query?: RequestParts['query']): Promise<Body> {
    return (await this.request('GET', path, { query })).body as Body;
  }

  async post<Body = unknown>(path: string, parts: RequestParts = {}): Promise<Body> {
    return (await this.request('POST', path, parts)).body as Body;
  }

  async delete<Body = unknown>(path: string, query?: RequestParts['query']): Promise<Body> {
    return (await this.request('DELETE', path, { query })).body as Body;
  }

  /** Returns the complete response. Throws `ApiError`, `ConnectionError` or, after Ctrl-C, `Interrupted`. */
  async request(method: ApiMethod, path: string, parts: RequestParts = {}): Promise<ApiResponse> {
    checkReference(path);
    return throwApiError(await this.#orInterrupt(this.#api.request({ method, path, ...compact(parts) })));
  }

  /** Opens a stream. Once it is open, the caller handles Ctrl-C by calling `cancel`. */
  async stream(
    method: ApiMethod,
    path: string,
    parts: RequestParts,
    onChunk: (chunk: ApiChunk) => void,
  ): Promise<OpenStream> {
    checkReference(path);
    const stream = this.#api.stream({ method, path, ...compact(parts) }, onChunk);
    // Avoids an unhandled rejection: nobody awaits `done` if the response head already failed.
    stream.done.catch(() => undefined);
    const response = throwApiError(await this.#orInterrupt(stream.response, () => stream.cancel()));
    return { headers: response.headers, done: stream.done, cancel: stream.cancel, send: stream.send };
  }

  #orInterrupt<T>(answer: Promise<T>, onInterrupt: () => void = () => undefined): Promise<T> {
    const signal = this.#signal;
    if (!signal) return answer;
    return new Promise((resolve, reject) => {
      const interrupt = () => {
        onInterrupt();
        reject(new Interrupted('interrupted'));
      };
      if (signal.aborted) return interrupt();
      signal.addEventListener('abort', interrupt);
      answer.then(resolve, reject).finally(() => signal.removeEventListener('abort', interrupt));
    });
  }
}

/** Encodes filters for the API, as in `{"role":{"manager":true}}`. Returns undefined if there are none. */
export function filtersQuery(filters: Filters): string | undefined {
  const keys = Object.keys(filters).sort();
  if (keys.length === 0) return undefined;
  const sets = keys.map((key) => [key, Object.fromEntries([...filters[key]!].sort().map((value) => [value, true]))]);
  return JSON.stringify(Object.fromEntries(sets));
}

/** Formats a failed request as docker does. Returns null for any other error, which is a bug of ours. */
export function describeError(error: unknown): string | null {
  if (error instanceof ApiError) return `Error response from daemon: ${error.message}`;
  if (error instanceof CommandFailure) return error.message;
  if (error instanceof ConnectionError) {
    const endpoint = error.endpoint ?? 'unix:///var/run/docker.sock';
    return `Cannot connect to the Docker daemon at ${endpoint}. Is the docker daemon running?`;
  }
  return null;
}

/** Like `describeError`, but rethrows any other error. */
export function describeOrRethrow(error: unknown): string {
  const line = describeError(error);
  if (line === null) throw error;
  return line;
}

/** Returns the error line of a failed request, or null on success. */
export const errorLine = (answer: Promise<unknown>): Promise<string | null> =>
  answer.then(() => null, describeOrRethrow);

/** Awaits a response and rethrows an API error as `WHAT: Error response ...`. */
export function forStep<T>(what: string, answer: Promise<T>): Promise<T> {
  return answer.catch((error: unknown) => {
    throw new CommandFailure(`${what}: ${describeOrRethrow(error)}`);
  });
}

/** Waits for the end of a stream, or cancels it at Ctrl-C. Returns the error that the daemon reports in it, or null. */
export async function followStream(
  { done, cancel }: Pick<OpenStream, 'cancel'> & { done: Promise<unknown> },
  signal?: CancelSignal,
): Promise<string | null> {
  signal?.addEventListener('abort', cancel);
  if (signal?.aborted) cancel();
  try {
    await done;
    return null;
  } catch (error) {
    if (!(error instanceof StreamError)) throw error;
    return error.message;
  } finally {
    signal?.removeEventListener('abort', cancel);
  }
}

/** Waits for a transfer of images. Throws `CommandFailure` for an error in the stream, and `Interrupted` after Ctrl-C. */
export async function awaitTransfer(stream: OpenStream, signal?: CancelSignal): Promise<void> {
  const error = await followStream(stream, signal);
  if (error !== null) throw new CommandFailure(error);
  if (signal?.aborted) throw new Interrupted('interrupted');
}

/** Waits for the end of a stream, and throws an error in it as if the request had failed. */
export async function awaitAsResponse(stream: OpenStream): Promise<void> {
  const error = await followStream(stream);
  if (error !== null) throw new ApiError(500, error);
}

/** A rejection handler that turns status 404 into null. */
export function nullIfNotFound(error: unknown): null {
  if (isNotFound(error)) return null;
  throw error;
}

/** The real client refuses a blank name before it sends a request. */
export function checkName(kind: string, name: string): void {
  if (name.trim() === '') throw new CommandFailure(`invalid ${kind} name or ID: value is empty`);
}

/** Returns true for an API error with status 404. */
export function isNotFound(error: unknown): boolean {
  return error instanceof ApiError && error.status === 404;
}

/** Throws for a path with an empty name, such as `/containers//json`. Source: `moby: client/utils.go` (`trimID`). */
function checkReference(path: string): void {
  if (path.endsWith('/') || path.includes('//')) checkName(path.split('/')[1]!.replace(/s$/, ''), '');
}

function throwApiError(response: ApiResponse): ApiResponse {
  if (response.status < 400) return response;
  const body = response.body as { message?: string } | null;
  throw new ApiError(response.status, body?.message ?? `request returned status ${response.status}`);
}

function compact(parts: RequestParts): Pick<ApiRequest, 'query' | 'headers' | 'body'> {
  const query: Record<string, string> = {};
  for (const [key, value] of Object.entries(parts.query ?? {}))
    if (value !== undefined && value !== false) query[key] = value === true ? '1' : value;
  return {
    ...(Object.keys(query).length > 0 && { query }),
    ...(parts.headers && { headers: parts.headers }),
    // Copies the body as a socket would, so that the daemon shares no objects with the caller.
    ...(parts.body !== undefined && { body: JSON.parse(JSON.stringify(parts.body)) }),
  };
}
