import { EventEmitter } from 'node:events';
import { isIP } from 'node:net';
import type { GuestEvent } from '../../../bridge.ts';
import { coded, received, systemError } from '../../core/errors.ts';
import { call, handlers, library } from '../../core/host.ts';
import { Handle, later, nextTick, type Task } from '../../core/loop.ts';
import { gap } from '../../gaps.ts';
import { utf8Characters } from '../bytes.ts';
import { IncomingMessage, Socket } from './incoming-message.ts';
import { ServerResponse } from './server-response.ts';

type Listener = (request: IncomingMessage, response: ServerResponse) => void;

interface Address {
  address: string;
  family: string;
  port: number;
}

const FIRST_EPHEMERAL_PORT = 32768;
const EVERY_ADDRESS = ['::', '0.0.0.0'];
const LOOPBACK = /^(127\.|::1$)/;

/** By port. */
const servers = new Map<number, Server>();
/** The requests that are not answered yet, by connection. */
const unanswered = new Map<number, ServerResponse>();

/** The held connections between their requests. */
const idle = new Map<number, Server>();

function portOf(given: unknown): number {
  if (typeof given === 'string' && given !== '' && Number.isNaN(Number(given))) gap('listening on a Unix socket');
  const port = Number(given ?? 0);
  if (given !== '' && Number.isInteger(port) && port >= 0 && port < 65536) return port;
  throw coded('ERR_SOCKET_BAD_PORT', `options.port should be >= 0 and < 65536. ${received(given)}.`, RangeError);
}

export class Server extends EventEmitter {
  timeout = 0;
  /** Programs set these. Simplified: they have no effect. */
  keepAliveTimeout = 5000;
  headersTimeout = 60_000;
  requestTimeout = 300_000;
  readonly #handle = new Handle();
  readonly #sockets = new Set<Socket>();
  #address: Address | null = null;

  constructor(options?: object | Listener, listener?: Listener) {
    super();
    const onRequest = typeof options === 'function' ? (options as Listener) : listener;
    if (onRequest) this.on('request', onRequest);
  }

  get listening(): boolean {
    return this.#address !== null;
  }

  address(): Address | null {
    return this.#address;
  }

  listen(...args: unknown[]): this {
    if (this.#address)
      throw coded('ERR_SERVER_ALREADY_LISTEN', 'Listen method has been called more than once without closing.');
    if (typeof args.at(-1) === 'function') this.once('listening', args.pop() as Task);
    const given = (typeof args[0] === 'object' && args[0]) || { port: args[0], host: args[1] };
    const { port: wanted, host } = given as { port?: unknown; host?: unknown };
    const port = portOf(wanted);
    if (typeof host !== 'string' || host === '') this.#bind('::', port);
    else if (host === 'localhost') this.#bind('::1', port);
    else if (isIP(host)) this.#bind(host, port);
    else
      library<typeof import('node:dns')>('dns').lookup(host, (error, address) =>
        error ? this.emit('error', error) : this.#bind(address, port),
      );
    return this;
  }

  #bind(address: string, wanted: number): void {
    const fail = (code: string, meaning: string): void => {
      const message = `listen ${code}: ${meaning} ${address}:${wanted}`;
      const error = systemError(code, 'listen', message, { address, port: wanted });
      nextTick(() => this.emit('error', error));
    };
    const isLoopback = LOOPBACK.test(address);
    const isOwn = (): boolean => call('interfaces').some((one) => one.address.startsWith(`${address}/`));
    if (!isLoopback && !EVERY_ADDRESS.includes(address) && !isOwn())
      return fail('EADDRNOTAVAIL', 'address not available');
    const port = wanted || FIRST_EPHEMERAL_PORT + Math.floor(Math.random() * 28_000);
    if (servers.has(port) || !call('listen', port, isLoopback, isIP(address) === 4))
      return fail('EADDRINUSE', 'address already in use');
    servers.set(port, this);
    this.#address = { address, family: `IPv${isIP(address)}`, port };
    this.#handle.setOpen(true);
    nextTick(() => this.emit('listening'));
  }

  close(callback?: (error?: Error) => void): this {
    const error = this.#address ? undefined : coded('ERR_SERVER_NOT_RUNNING', 'Server is not running.');
    if (callback) this.once('close', () => callback(error));
    if (this.#address) {
      call('unlisten', this.#address.port);
      servers.delete(this.#address.port);
      this.#address = null;
      this.closeIdleConnections();
    }
    this.#closeIfDone();
    return this;
  }

  #closeIfDone(): void {
    if (this.#address || this.#sockets.size > 0) return;
    this.#handle.setOpen(false);
    // After the events of the last response.
    later(() => this.emit('close'));
  }

  closeAllConnections(): void {
    for (const socket of this.#sockets) socket.destroy();
    this.closeIdleConnections();
  }

  closeIdleConnections(): void {
    for (const [connection, server] of idle) if (server === this && idle.delete(connection)) call('hangUp', connection);
  }

  getConnections(callback: (error: null, count: number) => void): void {
    nextTick(() => callback(null, this.#sockets.size));
  }

  setTimeout(timeoutMs: number, callback?: Task): this {
    if (callback) this.on('timeout', callback);
    this.timeout = timeoutMs;
    return this;
  }

  ref(): this {
    this.#handle.ref();
    return this;
  }

  unref(): this {
    this.#handle.unref();
    return this;
  }

  #serve({ connection, port, peer, message, hold }: Extract<GuestEvent, { kind: 'request' }>): void {
    const answered = (): boolean => {
      if (!unanswered.delete(connection)) return false;
      if (hold && !socket.destroyed) idle.set(connection, this);
      this.#sockets.delete(socket);
      this.#closeIfDone();
      if (hasListener) nextTick(() => socket.destroy());
      return true;
    };
    const address = this.#address!.family === 'IPv6' ? `::ffff:${peer.address}` : peer.address;
    const socket = new Socket({ address, port: peer.port }, () => {
      if (!answered()) return;
      call('hangUp', connection);
      response.destroyed = true;
      nextTick(() => {
        response.emit('close');
        request.destroy();
      });
    });
    socket.localPort = port;
    const request = new IncomingMessage(socket, message.headers, message.body);
    request.method = message.method;
    request.url = message.path;
    request.headers.host ??= message.host;
    if (message.body !== '' && !request.headers['transfer-encoding'])
      request.headers['content-length'] = String(utf8Characters(message.body).length);
    const response = new ServerResponse(request, { connection, isLast: () => !this.listening, answered });
    socket.on('timeout', () => {
      if (unanswered.get(connection) !== response) return;
      // The request is complete, so only these two hear of it.
      if (![response, this].map((one) => one.emit('timeout', socket)).includes(true)) socket.destroy();
    });
    if (this.timeout > 0) socket.setTimeout(this.timeout);
    unanswered.set(connection, response);
    this.#sockets.add(socket);
    const hasListener = this.emit('connection', socket);
    this.emit('request', request, response);
  }

  static {
    handlers.request = (event) => {
      idle.delete(event.connection);
      const server = servers.get(event.port);
      if (!server) call('hangUp', event.connection);
      else if (event.message.protocol === 'http') server.#serve(event);
      else call('respond', event.connection, { status: 400, headers: { Connection: 'close' }, body: '' });
    };
    handlers['hung-up'] = ({ connection }) => {
      idle.delete(connection);
      unanswered.get(connection)?.destroy();
    };
  }
}
