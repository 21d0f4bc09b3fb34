/** Sends the requests of `fetch` and `http`. Like Node.js, it reuses connections, so that a busy client stays with one task. */

import { headerOf } from '../../../../../lib/header-of.ts';
import type { CallEnd } from '../../../../../protocol/network-call.ts';
import type { Message, Reply } from '../../../bridge.ts';
import { Connection, type ConnectionListener } from '../../connection.ts';
import { coded } from '../../core/errors.ts';
import { utf8Characters } from '../bytes.ts';

export interface Origin {
  host: string;
  port: number;
  tls: boolean;
}

type Listener = Pick<ConnectionListener, 'answer' | 'error'>;

/** A second less than a Node.js server waits. */
const IDLE_MS = 4000;
/** Simplified: this is the limit of `fetch`. `http` has none. */
const TIMEOUT_MS = 300_000;

/** By origin. The last one is used first. */
const idle = new Map<string, Line[]>();

export const hangUpError = (): Error => coded('ECONNRESET', 'socket hang up');

const asksToClose = (headers: Record<string, string>): boolean => /close/i.test(headerOf(headers, 'connection') ?? '');

/** A connection, and the request that is using it. */
class Line {
  readonly #connection: Connection;
  readonly #pool: Line[] | null;
  #listener: Listener | null;
  #timer: NodeJS.Timeout | undefined;

  constructor({ host, port, tls }: Origin, message: Message, listener: Listener, pool: Line[] | null) {
    this.#pool = pool;
    this.#listener = listener;
    const settings = { hold: pool !== null, tls, timeoutMs: TIMEOUT_MS };
    this.#connection = new Connection(host, port, message, settings, {
      answer: (reply, remote, local) => this.#answered(reply, remote, local),
      error: (error) => this.#failed(Reflect.get(error, 'code') === 'ECONNRESET' ? hangUpError() : error),
      closed: () => this.#failed(hangUpError()),
    });
  }

  reuse(message: Message, listener: Listener): this {
    clearTimeout(this.#timer);
    this.#listener = listener;
    this.#connection.ref().send(message);
    return this;
  }

  abort(listener: Listener): void {
    if (this.#listener === listener) this.#close();
  }

  #close(): void {
    this.#listener = null;
    clearTimeout(this.#timer);
    this.#connection.close();
    if (this.#pool?.includes(this)) this.#pool.splice(this.#pool.indexOf(this), 1);
  }

  #failed(error: Error): void {
    const listener = this.#listener;
    this.#close();
    listener?.error(error);
  }

  #answered(reply: Reply, remote: CallEnd, local: CallEnd): void {
    const listener = this.#listener;
    this.#listener = null;
    if (!this.#pool || asksToClose(reply.headers) || reply.status === 0) this.#close();
    else {
      this.#pool.push(this);
      this.#connection.unref();
      this.#timer = setTimeout(() => this.#close(), IDLE_MS).unref();
    }
    // The server speaks another protocol, as a database does.
    if (reply.status === 0) listener?.error(coded('HPE_INVALID_CONSTANT', 'Parse Error: Expected HTTP/'));
    else listener?.answer(reply, remote, local);
  }
}

/** Returns a function that aborts the request. */
export function exchange(
  origin: Origin,
  request: Omit<Message, 'protocol'>,
  listener: Listener,
  mayReuse = true,
): () => void {
  const { headers, body } = request;
  if (body !== '' && !headerOf(headers, 'content-length')) headers['content-length'] = `${utf8Characters(body).length}`;
  const pool = mayReuse && !asksToClose(headers) ? idle.getOrInsert(JSON.stringify(origin), []) : null;
  const message: Message = { ...request, protocol: 'http', ...(pool && { keepAlive: true }) };
  const line = pool?.pop()?.reuse(message, listener) ?? new Line(origin, message, listener, pool);
  return () => line.abort(listener);
}
