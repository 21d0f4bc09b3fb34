/**
 * The watcher's client for a manager's Engine API: bounded requests, and the event stream. It connects over a Unix
 * socket, a named pipe, TCP, TLS or SSH. A response that is too long or too slow is an error, so
 * the daemon cannot stall the watcher.
 */
import http from 'node:http';
import https from 'node:https';
import { parseJson } from '../../lib/parse-json.ts';
import type { ApiRequest, ApiResponse } from '../../protocol/api.ts';
import { ApiVersion } from './api-version.ts';
import { explainFailure } from './certificates.ts';
import type { Endpoint } from './endpoint.ts';
import { type SshCommand, SshConnection } from './ssh-connection.ts';
import { type BytesReader, jsonLines } from './stream-chunks.ts';

export type { Endpoint };

/** A manager's daemon. `address` names it in messages. */
export interface Manager {
  address: string;
  endpoint: Endpoint;
}

export interface DaemonClient {
  /** Returns the parsed body of a GET. Rejects with `DaemonError`. */
  get(path: string, query?: Readonly<Record<string, string>>): Promise<unknown>;
  /** Sends any request, for commands. Rejects with `DaemonError` if there is no response. */
  request(request: ApiRequest): Promise<ApiResponse>;
  /** Sends a request whose response has no time limit. `read` receives its bytes. */
  stream(request: ApiRequest, read: BytesReader): DaemonStream;
  /** Calls back with each parsed line of `/events`. `ended` resolves to the reason why the stream ended. */
  events(
    query: Readonly<Record<string, string>>,
    onEvent: (event: unknown) => void,
  ): { ended: Promise<string>; close(): void };
  /** How long the latest SSH login took, in milliseconds. A request that finds no open connection needs this on top. */
  loginMs?(): number;
  /** Ends all connections. */
  close(): void;
}

/** A streamed response. */
export interface DaemonStream {
  /** The status and headers, with the body if it is an error. Rejects with `DaemonError` if there is no response. */
  response: Promise<ApiResponse>;
  /** Resolves at the end of the stream or after `close`. Rejects if the connection breaks or the reader throws. */
  done: Promise<void>;
  close(): void;
}

/** The daemon did not answer, or not with what was asked for. `status` is null when no answer came. */
export class DaemonError extends Error {
  override name = 'DaemonFailure';
  readonly status: number | null;

  constructor(message: string, status: number | null = null) {
    super(message);
    this.status = status;
  }
}

/** An answer longer than this is an error: 100,000 tasks are about 200 MB. */
const MAX_ANSWER_BYTES = 256 * 1024 * 1024;
const ANSWER_MS = 30_000;
/** The most requests at a time. Streams do not count, so that they never wait behind requests that hang. */
const AT_ONCE = 8;
/** TCP probes an idle connection after this time, which keeps it open in a NAT and reveals a dead peer. */
const KEEP_ALIVE_MS = 10_000;

const PING: ApiRequest = { method: 'GET', path: '/_ping' };

export interface ClientOptions {
  /** How long the daemon may take to begin an answer. */
  answerMs?: number;
  ssh?: SshCommand;
}

/** Requests and streams share its connections, because each new one may cost a handshake or a login. */
function createAgent(endpoint: Endpoint, ssh: SshCommand): http.Agent {
  const options = { keepAlive: true, keepAliveMsecs: KEEP_ALIVE_MS };
  if (endpoint.kind === 'tcp' && endpoint.tls) {
    const { verify, ...files } = endpoint.tls;
    return new https.Agent({ ...options, ...files, rejectUnauthorized: verify });
  }
  const agent = new http.Agent(options);
  if (endpoint.kind !== 'ssh') return agent;
  return Object.assign(agent, { createConnection: () => new SshConnection(endpoint, ssh) });
}

/** Returns a function that runs tasks in order, at most `places` at a time. */
function createQueue(places: number): <Result>(task: () => Promise<Result>) => Promise<Result> {
  const waiting: (() => void)[] = [];
  let free = places;
  return async (task) => {
    if (free > 0) free--;
    else await new Promise<void>((resolve) => waiting.push(resolve));
    try {
      return await task();
    } finally {
      const next = waiting.shift();
      if (next) next();
      else free++;
    }
  };
}

/** Connects at the first request. */
export function connectDaemon(
  endpoint: Endpoint,
  { answerMs = ANSWER_MS, ssh = ['ssh'] }: ClientOptions = {},
): DaemonClient {
  const tcp = endpoint.kind === 'tcp' ? endpoint : null;
  const open = tcp?.tls ? https.request : http.request;
  const agent = createAgent(endpoint, ssh);
  const inTurn = createQueue(AT_ONCE);
  const version = new ApiVersion();
  const where = endpoint.kind === 'unix' ? { socketPath: endpoint.path } : tcp && { host: tcp.host, port: tcp.port };
  // A socket has no host name of its own.
  const host: Record<string, string> = tcp ? {} : { Host: 'localhost' };
  let isClientClosed = false;
  let loginMs = 0;

  /** Resolves when the response begins. */
  const send = ({ method, path, query, headers, body }: ApiRequest, signal: AbortSignal) =>
    new Promise<http.IncomingMessage>((resolve, reject) => {
      if (isClientClosed || signal.aborted) return reject(new DaemonError('the connection was closed'));
      const bytes = body === undefined ? undefined : Buffer.from(JSON.stringify(body));
      const text = new URLSearchParams(query).toString();
      const isPing = path === PING.path;
      const sent = open({
        ...where,
        agent,
        method,
        path: `${tcp?.basePath ?? ''}${(!isPing && version.prefix) || ''}${path}${text && '?'}${text}`,
        headers: {
          ...host,
          ...headers,
          ...(bytes && { 'Content-Type': 'application/json', 'Content-Length': String(bytes.length) }),
        },
      });
      const begun = performance.now();
      // The request's own `signal` option would stay attached to a connection that is reused.
      signal.addEventListener('abort', () => sent.destroy(signal.reason as Error));
      sent.once('socket', (socket) => socket.setKeepAlive(true, KEEP_ALIVE_MS));
      sent.on('error', (error) => reject(new DaemonError(explainFailure(error))));
      sent.once('response', (answer) => {
        // The daemon answers a ping at once, so the rest of the time is the login's.
        if (isPing && endpoint.kind === 'ssh' && !sent.reusedSocket) loginMs = performance.now() - begun;
        resolve(answer);
      });
      sent.end(bytes);
    });

  const readResponse = async (answer: http.IncomingMessage): Promise<ApiResponse> => {
    const isText = /json/.test(answer.headers['content-type'] ?? '');
    const text = await readAll(answer, isText ? 'utf8' : 'latin1').catch((error: Error) => {
      throw new DaemonError(error.message);
    });
    const response = responseOf(answer, text);
    version.noteResponse(response);
    return response;
  };

  /** Each request negotiates for itself, so that none waits for a ping to a host that was down at the time. */
  const negotiateAndSend = async (asked: ApiRequest, signal: AbortSignal): Promise<http.IncomingMessage> => {
    if (version.prefix === null && asked.path !== PING.path)
      version.notePing(await readResponse(await send(PING, signal)));
    return send(asked, signal);
  };

  const request = (asked: ApiRequest): Promise<ApiResponse> =>
    inTurn(async () => {
      const limit = new AbortController();
      // A socket's own timeout would not cover SSH.
      const timer = setTimeout(() => limit.abort(new Error(`no answer for ${answerMs / 1000} s`)), answerMs);
      return readResponse(await negotiateAndSend(asked, limit.signal).finally(() => clearTimeout(timer)));
    });

  // A stream has no timeout, because chunks may be hours apart.
  const stream = ({ method, path, query = {} }: ApiRequest, read: BytesReader): DaemonStream => {
    const closing = new AbortController();
    const answered = negotiateAndSend({ method, path, query }, closing.signal);
    const response = answered.then((answer) =>
      answer.statusCode === 200 ? { ...responseOf(answer, ''), streaming: true } : readResponse(answer),
    );
    const done = answered
      .then((answer) => (answer.statusCode === 200 ? readOn(answer, read) : undefined))
      .catch((error: unknown) => {
        if (!closing.signal.aborted) throw error;
      });
    // A caller may await only one of the two promises, and sees the failure there.
    response.catch(() => undefined);
    done.catch(() => undefined);
    return { response, done, close: () => closing.abort(new Error('the connection was closed')) };
  };

  return {
    request,
    async get(path, query = {}) {
      const { status, body } = await request({ method: 'GET', path, query });
      if (status !== 200) throw new DaemonError(messageOf(body) || `${path}: ${status}`, status);
      if (typeof body !== 'object') throw new DaemonError(`${path}: the answer is no JSON`, status);
      return body;
    },
    stream,
    events(query, onEvent) {
      const { response, done, close } = stream({ method: 'GET', path: '/events', query }, jsonLines(onEvent));
      const ended = response
        .then(({ status }) => (status === 200 ? done : Promise.reject(new DaemonError(`/events: ${status}`, status))))
        .then(
          () => 'the stream of events ended',
          (error: Error) => error.message,
        );
      return { ended, close };
    },
    loginMs: () => loginMs,
    close() {
      isClientClosed = true;
      agent.destroy();
    },
  };
}

/** Passes a response's bytes to the reader as they arrive. */
async function readOn(answer: http.IncomingMessage, read: BytesReader): Promise<void> {
  for await (const part of answer as AsyncIterable<Buffer>) read(part);
}

/** Reads the whole response. Binary content is decoded as `latin1`, one character per byte. */
async function readAll(answer: http.IncomingMessage, encoding: 'utf8' | 'latin1'): Promise<string> {
  const parts: Buffer[] = [];
  let bytes = 0;
  const timer = setTimeout(
    () => answer.destroy(new Error(`the answer was not over after ${ANSWER_MS / 1000} s`)),
    ANSWER_MS,
  );
  try {
    for await (const part of answer as AsyncIterable<Buffer>) {
      bytes += part.length;
      if (bytes > MAX_ANSWER_BYTES) throw new Error('the answer is too long');
      parts.push(part);
    }
  } finally {
    clearTimeout(timer);
  }
  return Buffer.concat(parts).toString(encoding);
}

function responseOf(answer: http.IncomingMessage, text: string): ApiResponse {
  const headers: Record<string, string> = {};
  for (const [name, value] of Object.entries(answer.headers)) headers[name] = String(value);
  const isJson = /^application\/json\b/.test(headers['content-type'] ?? '');
  const parsed = isJson && text !== '' ? parseJson(text) : undefined;
  // A stream of JSON that has been read to its end comes as text.
  if (isJson && text !== '' && parsed === undefined && !/\}\r?\n\s*(\{|$)/.test(text))
    return { status: 502, headers, body: { message: 'the daemon answered with broken JSON' } };
  return { status: answer.statusCode ?? 0, headers, body: parsed ?? (text === '' ? null : text) };
}

function messageOf(body: unknown): string {
  const message = typeof body === 'object' && body !== null && 'message' in body ? body.message : body;
  if (typeof message !== 'string') return '';
  if (message.startsWith('Client sent an HTTP request to an HTTPS server'))
    return 'the daemon uses TLS on this port; give --tls FOLDER or set DOCKER_TLS_VERIFY=1';
  return message.trim().slice(0, 400);
}
