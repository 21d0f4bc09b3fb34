import { EventEmitter } from 'node:events';
import { Readable } from 'node:stream';
import type { CallEnd } from '../../../../../protocol/network-call.ts';
import { nextTick, type Task } from '../../core/loop.ts';
import { fillGaps } from '../../gaps.ts';
import { addressFacing } from '../net/local-address.ts';
import { setTimeoutOf } from '../timeout-event.ts';

export type Headers = Record<string, string | string[]>;

/** What programs read from the socket of a message. */
export class Socket extends EventEmitter {
  readable = true;
  writable = true;
  destroyed = false;
  readonly remoteAddress: string;
  readonly remotePort: number;
  readonly #drop: () => void;
  declare localPort?: number;

  constructor({ address, port }: CallEnd, drop: () => void) {
    super();
    this.remoteAddress = address;
    this.remotePort = port;
    this.#drop = drop;
  }

  get remoteFamily(): string {
    return this.remoteAddress.includes(':') ? 'IPv6' : 'IPv4';
  }

  get localAddress(): string {
    return addressFacing(this.remoteAddress);
  }

  address(): object {
    return { address: this.localAddress, family: this.remoteFamily, port: this.localPort };
  }

  destroy(): this {
    if (this.destroyed) return this;
    this.destroyed = true;
    this.readable = this.writable = false;
    this.#drop();
    nextTick(() => this.emit('close', false));
    return this;
  }

  end(): this {
    return this.destroy();
  }

  setTimeout(timeoutMs: number, callback?: Task): this {
    return setTimeoutOf(this, timeoutMs, callback);
  }

  /** The simulation sends whole messages, so these have nothing to tune. */
  setNoDelay(): this {
    return this;
  }

  setKeepAlive(): this {
    return this;
  }
}
fillGaps(Socket.prototype, 'net.Socket#', 'write pipe pause resume setEncoding');

/** The method `setTimeout` of a server's request and response. */
export function timeOutSocket<Message extends EventEmitter & { socket: Socket }>(
  this: Message,
  timeoutMs: number,
  callback?: Task,
): Message {
  if (callback) this.on('timeout', callback);
  this.socket.setTimeout(timeoutMs);
  return this;
}

const BODY = Symbol('body');
const RAW = Symbol('raw headers');

/** A request at a server, or a response at a client. */
export interface IncomingMessage extends Readable {
  [BODY]: string;
  [RAW]: Record<string, string>;
  _events: object;
  socket: Socket;
  headers: Headers;
  complete: boolean;
  method?: string;
  url?: string;
  statusCode?: number;
  statusMessage?: string;
}

/** No class, because it must not call `Readable`: that is slow, and most requests are never read. */
export const IncomingMessage = function IncomingMessage(
  this: IncomingMessage,
  socket: Socket,
  headers: Record<string, string> = {},
  body = '',
) {
  this._events = Object.create(null);
  this.socket = socket;
  this.complete = true;
  this.headers = {};
  this[RAW] = headers;
  this[BODY] = body;
  for (const name in headers) {
    const key = name.toLowerCase();
    const value = headers[name]!;
    this.headers[key] = key === 'set-cookie' ? value.split('\n') : value.replaceAll('\n', ', ');
  }
} as unknown as new (
  socket: Socket,
  headers: Record<string, string>,
  body: string,
) => IncomingMessage;

Object.setPrototypeOf(IncomingMessage.prototype, Readable.prototype);

Object.assign(IncomingMessage.prototype, {
  httpVersion: '1.1',
  httpVersionMajor: 1,
  httpVersionMinor: 1,
  aborted: false,
  setTimeout: timeOutSocket,
  _read(this: IncomingMessage): void {
    if (this[BODY] !== '') this.push(Buffer.from(this[BODY]));
    this.push(null);
  },
  _destroy(this: IncomingMessage, error: Error | null, done: (error: Error | null) => void): void {
    if (!this.readableEnded) this.socket.destroy();
    done(this.listenerCount('error') > 0 ? error : null);
  },
});

Object.defineProperties(IncomingMessage.prototype, {
  _readableState: {
    get(this: IncomingMessage & { _readableState: unknown }): unknown {
      if (!Object.hasOwn(this, 'socket')) return undefined;
      Reflect.apply(Readable, this, []);
      return this._readableState;
    },
    set(value: unknown): void {
      Object.defineProperty(this, '_readableState', { value, writable: true });
    },
  },
  connection: {
    get(this: IncomingMessage): Socket {
      return this.socket;
    },
  },
  rawHeaders: {
    get(this: IncomingMessage): string[] {
      return Object.entries(this[RAW]).flat();
    },
  },
});

/** Reads a request to its end if anyone listens to it, as Node.js does once it is answered. */
export function discardRest(message: IncomingMessage): void {
  if (Object.hasOwn(message, '_readableState') || message.listenerCount('close') > 0) message.resume();
}
