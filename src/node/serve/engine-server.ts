/**
 * Serves one host's Engine API over HTTP, for the real docker client. It gives the simulated daemon's responses their
 * wire form: streams are flushed chunk by chunk, and `attach` and `exec` hijack the connection (`101 UPGRADED`, then
 * raw bytes both ways). A client that disconnects cancels its request.
 * Source: `moby: daemon/server/router/container`, `docker: api/types/container`.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { Duplex, Writable } from 'node:stream';
import { setTimeout as delay } from 'node:timers/promises';
import { ARCHIVE_TYPE, isArchive } from '../../lib/archive.ts';
import { tarText } from '../../lib/tar-text.ts';
import type { ApiChunk, ApiClient, ApiRequest, ApiResponse } from '../../protocol/api.ts';
import { ConnectionError, StreamError } from '../../protocol/api.ts';
import type { AccessControl } from './access-control.ts';
import { type RawRequest, readRequest } from './read-request.ts';
import { encodeChunk, encodeFailure, framingOf } from './stream-frames.ts';

/** The limit for a request body. Secrets and configs are at most 1 MB, and build contexts are read and discarded. */
const MAX_BODY_BYTES = 64 * 1024 * 1024;

/**
 * The pause between a hijacked connection's headers and its output, at any speed of the simulation. docker-py loses
 * output that arrives together with the headers, and relies on the time that a real process takes to start.
 */
const OUTPUT_DELAY_MS = 100;

export interface EngineServerOptions {
  /** The daemon. */
  client: Pick<ApiClient, 'stream'>;
  access: AccessControl;
}

/** Creates the server of one host. It is not listening yet. */
export function createEngineServer(options: EngineServerOptions): Server {
  const server = createServer({ requestTimeout: 0, keepAliveTimeout: 3_600_000 }, (request, response) => {
    serve(options, request, response).catch((error: unknown) => {
      // A client that leaves in the middle of its request is not an error of the server.
      if (error !== request.errored) console.error(error);
      response.destroy();
    });
  });
  server.on('upgrade', (request: IncomingMessage, socket: Duplex, head: Buffer) => {
    hijack(options, request, socket, head).catch((error: unknown) => {
      if (error !== request.errored) console.error(error);
      socket.destroy();
    });
  });
  return server;
}

async function serve(options: EngineServerOptions, request: IncomingMessage, response: ServerResponse): Promise<void> {
  const denial = options.access.denial(request.headers, request.url ?? '/');
  if (denial) return answer(response, errorResponse(denial.status, denial.message));
  const body = await wholeBody(request);
  if (!body) return answer(response, errorResponse(413, 'request body is too large'));
  const reading = readRequest(request, body);
  if (!reading.ok) return answer(response, errorResponse(reading.status, reading.message));
  await relay(options, reading.request, {
    output: response,
    answer: (whole) => answer(response, whole),
    beginStream({ status, headers }) {
      response.writeHead(status, headers);
      response.flushHeaders();
    },
  });
}

/** The way back to a client: an HTTP response, or a hijacked connection. */
interface Wire {
  output: Writable;
  /** Sends a response that is no stream, and ends the output. */
  answer(whole: ApiResponse): void;
  /** Sends the headers of a stream. `send` takes the client's input. */
  beginStream(head: ApiResponse, send: (text: string | null) => void): Promise<void> | void;
}

/** Passes a request to the daemon, and its response to the client. */
async function relay({ client }: EngineServerOptions, request: ApiRequest, wire: Wire): Promise<void> {
  const { output } = wire;
  // Chunks wait here until the response's headers have been written.
  const early: ApiChunk[] = [];
  let take = (chunk: ApiChunk): void => void early.push(chunk);
  const stream = client.stream(request, (chunk) => take(chunk));
  // A failure is reported at the end of the stream, below.
  stream.done.catch(() => undefined);
  output.on('close', stream.cancel);
  try {
    const head = await stream.response;
    if (!head.streaming) return wire.answer(head);
    await wire.beginStream(head, stream.send);
    const framing = framingOf(head.headers['Content-Type']);
    take = (chunk) => void output.write(encodeChunk(chunk, framing));
    for (const chunk of early.splice(0)) take(chunk);
    await stream.done.catch((error: unknown) => {
      if (!(error instanceof StreamError)) throw error;
      const bytes = encodeFailure(error.message, framing);
      if (bytes) output.write(bytes);
    });
    output.end();
  } catch (error) {
    // No daemon answers, which looks to the client like a daemon that died with the connection open.
    if (!(error instanceof ConnectionError)) throw error;
    output.destroy();
  }
}

/** Reads the body. Returns null if it is too long. */
async function wholeBody(request: IncomingMessage): Promise<Buffer | null> {
  const pieces: Buffer[] = [];
  let length = 0;
  for await (const piece of request as AsyncIterable<Buffer>) {
    length += piece.length;
    if (length <= MAX_BODY_BYTES) pieces.push(piece);
  }
  return length > MAX_BODY_BYTES ? null : Buffer.concat(pieces);
}

function errorResponse(status: number, message: string): ApiResponse {
  return { status, headers: { 'Content-Type': 'application/json' }, body: { message } };
}

function answer(response: ServerResponse, { status, headers, body }: ApiResponse): void {
  const bytes = bodyBytes(body, status, headers);
  response.writeHead(status, {
    ...headers,
    ...(status !== 204 && status !== 304 && { 'Content-Length': bytes.length }),
  });
  response.end(bytes);
}

function bodyBytes(body: unknown, status: number, headers: Readonly<Record<string, string>>): Buffer {
  if (body === null || body === undefined || status === 204 || status === 304) return Buffer.alloc(0);
  if (isArchive(body) && headers['Content-Type'] === ARCHIVE_TYPE) return Buffer.from(tarText(body));
  const isText = typeof body === 'string' && headers['Content-Type']?.startsWith('text/');
  return Buffer.from(isText ? body : `${JSON.stringify(body)}\n`);
}

// ---- connections that are taken over

async function hijack(
  options: EngineServerOptions,
  request: IncomingMessage,
  socket: Duplex,
  head: Buffer,
): Promise<void> {
  socket.on('error', () => socket.destroy());
  const denial = options.access.denial(request.headers, request.url ?? '/');
  if (denial) return endWith(socket, errorResponse(denial.status, denial.message));
  const input = new SocketInput(socket, head);
  const body = await wholeBody(request);
  if (!body) return endWith(socket, errorResponse(413, 'request body is too large'));
  const reading = readRequest(withJson(request), body);
  if (!reading.ok) return endWith(socket, errorResponse(reading.status, reading.message));
  await relay(options, reading.request, {
    output: socket,
    answer: (whole) => endWith(socket, whole),
    beginStream({ headers }, send) {
      socket.write(headText('101 UPGRADED', { ...headers, Connection: 'Upgrade', Upgrade: 'tcp' }));
      input.follow(send);
      return delay(OUTPUT_DELAY_MS);
    },
  });
}

/** Defaults the content type to JSON, because `attach` sends no body and no content type. */
function withJson({ method, url, headers }: IncomingMessage): RawRequest {
  return { method, url, headers: { ...headers, 'content-type': headers['content-type'] ?? 'application/json' } };
}

function headText(status: string, headers: Record<string, string>): string {
  const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
  return `HTTP/1.1 ${status}\r\n${lines.join('')}\r\n`;
}

function endWith(socket: Duplex, { status, headers, body }: ApiResponse): void {
  const bytes = bodyBytes(body, status, headers);
  socket.write(headText(`${status} -`, { ...headers, 'Content-Length': String(bytes.length), Connection: 'close' }));
  socket.end(bytes, () => socket.destroy());
}

/** Holds a socket's input until it is wanted, and then passes it on as text. */
class SocketInput {
  readonly #decoder = new TextDecoder();
  #bytes: Buffer;
  #ended = false;
  #changed: () => void = () => undefined;

  constructor(socket: Duplex, head: Buffer) {
    this.#bytes = head;
    const note = (): void => this.#changed();
    socket.on('data', (piece: Buffer) => {
      this.#bytes = Buffer.concat([this.#bytes, piece]);
      note();
    });
    // The client has half-closed the connection and still reads.
    socket.on('end', () => {
      this.#ended = true;
      note();
    });
    socket.resume();
  }

  /** Passes all further input to `send`, and null at the end. */
  follow(send: (text: string | null) => void): void {
    let hasSentEnd = false;
    this.#changed = () => {
      const text = this.#decoder.decode(this.#bytes, { stream: true });
      this.#bytes = Buffer.alloc(0);
      if (text !== '') send(text);
      if (this.#ended && !hasSentEnd) {
        hasSentEnd = true;
        send(null);
      }
    };
    this.#changed();
  }
}
