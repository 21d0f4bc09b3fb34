/** `http.request` and `http.get`. */

import { parse } from 'node:url';
import type { CallEnd } from '../../../../../protocol/network-call.ts';
import type { Reply } from '../../../bridge.ts';
import { abortError, coded } from '../../core/errors.ts';
import { later, nextTick, type Task } from '../../core/loop.ts';
import { gapError } from '../../gaps.ts';
import { utf8Characters } from '../bytes.ts';
import { setTimeoutOf } from '../timeout-event.ts';
import { exchange, hangUpError } from './exchange.ts';
import { IncomingMessage, Socket } from './incoming-message.ts';
import { type HeaderValue, OutgoingMessage, SEND } from './outgoing-message.ts';
import { STATUS_CODES } from './status-codes.ts';

type Protocol = 'http:' | 'https:';

interface Options {
  protocol?: string | null;
  host?: string | null;
  hostname?: string | null;
  port?: string | number | null;
  path?: string | null;
  method?: string;
  auth?: string | null;
  headers?: Record<string, HeaderValue>;
  timeout?: number;
  signal?: AbortSignal;
  agent?: Agent | false;
}

const DEFAULT_PORTS = { 'http:': 80, 'https:': 443 };

/** Simplified: all agents share their connections, without a limit. */
class Agent {
  readonly keepAlive: boolean;
  readonly sockets = {};

  constructor({ keepAlive = false } = {}) {
    this.keepAlive = keepAlive;
  }

  destroy(): void {}
}

const globalAgent = new Agent({ keepAlive: true });

export class ClientRequest extends OutgoingMessage {
  readonly method: string;
  readonly path: string;
  readonly host: string;
  readonly protocol: Protocol;
  readonly agent: Agent | false;
  readonly #port: number;
  readonly #mayReuse: boolean;
  #abort: Task | undefined;

  constructor(options: Options, protocol: Protocol) {
    super();
    if (options.protocol && options.protocol !== protocol) {
      const message = `Protocol "${options.protocol}" not supported. Expected "${protocol}"`;
      throw coded('ERR_INVALID_PROTOCOL', message, TypeError);
    }
    this.protocol = protocol;
    this.agent = options.agent ?? globalAgent;
    this.#mayReuse = this.agent !== false && this.agent.keepAlive;
    this.method = options.method?.toUpperCase() ?? 'GET';
    this.path = options.path || '/';
    this.host = options.hostname || options.host || 'localhost';
    this.#port = Number(options.port || DEFAULT_PORTS[protocol]);
    for (const [name, value] of Object.entries(options.headers ?? {})) this.setHeader(name, value);
    if (!this.hasHeader('host'))
      this.setHeader('Host', this.#port === DEFAULT_PORTS[protocol] ? this.host : `${this.host}:${this.#port}`);
    if (options.auth) this.setHeader('Authorization', `Basic ${btoa(utf8Characters(options.auth))}`);
    if (options.timeout) this.setTimeout(options.timeout);
    nextTick(() => this.#announceSocket());
    const { signal } = options;
    if (signal?.aborted) this.destroy(abortError(signal));
    signal?.addEventListener('abort', () => this.destroy(abortError(signal)));
  }

  /** Packages wait for the socket before they send a body or start their clock. */
  #announceSocket(): void {
    if (this.destroyed || this.listenerCount('socket') === 0) return;
    this.emit('socket', new Socket({ address: this.host, port: this.#port }, () => this.destroy()));
  }

  setTimeout(timeoutMs: number, callback?: Task): this {
    return setTimeoutOf(this, timeoutMs, callback);
  }

  [SEND](body: string, isLast: boolean): boolean {
    if (!isLast) return false;
    if (this.listenerCount('upgrade') > 0 && this.hasHeader('upgrade')) {
      this.destroy(gapError('WebSocket'));
      return true;
    }
    // Simplified: bodies are text, so no server is asked to compress one.
    const sent = Object.entries(this._renderHeaders()).filter(([name]) => !/^(host|accept-encoding)$/i.test(name));
    const headers = Object.fromEntries(sent);
    const origin = { host: this.host, port: this.#port, tls: this.protocol === 'https:' };
    const request = { method: this.method, path: this.path, host: String(this.getHeader('host')), headers, body };
    const listener = { answer: this.#answered.bind(this), error: this.destroy.bind(this) };
    this.#abort = exchange(origin, request, listener, this.#mayReuse);
    nextTick(() => this.emit('finish'));
    return true;
  }

  #answered(reply: Reply, remote: CallEnd): void {
    const response = new IncomingMessage(new Socket(remote, () => this.destroy()), reply.headers, reply.body);
    Object.assign(response, { req: this });
    response.statusCode = reply.status;
    response.statusMessage = STATUS_CODES[reply.status] ?? '';
    this.#finish();
    if (!this.emit('response', response)) response.resume();
    later(() => this.emit('close'));
  }

  #finish(): void {
    this.destroyed = true;
    this.#abort?.();
    this.setTimeout(0);
  }

  destroy(error = hangUpError()): this {
    if (this.destroyed) return this;
    this.#finish();
    nextTick(() => {
      this.emit('error', error);
      this.emit('close');
    });
    return this;
  }

  abort(): void {
    this.destroy();
  }
}

function optionsOf(target: unknown): Options {
  if (typeof target !== 'string' && !Reflect.has(Object(target), 'searchParams')) return target as Options;
  const { protocol, hostname, port, path, auth } = parse(String(target));
  if (!protocol) throw coded('ERR_INVALID_URL', 'Invalid URL', TypeError, { input: target });
  return { protocol, hostname, port, path, auth };
}

/** The exports that `http` and `https` share. */
export function clientOf(protocol: Protocol): object {
  function request(...args: unknown[]): ClientRequest {
    const callback = typeof args.at(-1) === 'function' ? (args.pop() as Task) : undefined;
    const sent = new ClientRequest(Object.assign({}, ...args.map(optionsOf)), protocol);
    return callback ? sent.once('response', callback) : sent;
  }
  return { request, get: (...args: unknown[]) => request(...args).end(), Agent, globalAgent };
}
