/** `net.Socket`, on a stream of the simulation. */

import { Duplex } from 'node:stream';
import type { CallEnd } from '../../../../../protocol/network-call.ts';
import type { ProbeSettings } from '../../../bridge.ts';
import { Connection } from '../../connection.ts';
import { coded, received } from '../../core/errors.ts';
import { type Handle, later, nextTick, type Task } from '../../core/loop.ts';
import { fillGaps, gap } from '../../gaps.ts';
import { charactersOf, fromCharacters, utf8Characters } from '../bytes.ts';

/** About when Linux gives up. */
const CONNECT_TIMEOUT_MS = 127_000;

/** A writer has to wait after this many bytes. Once the peer has ended, only what is written at once can still arrive. */
const [SEND_BUFFER, LAST_SEND_BUFFER] = [2 ** 18, 2 ** 20];
const MOST_UNREAD_BYTES = 2 ** 24;

const OPENING = { protocol: 'text', method: '', path: '', host: '', headers: {}, body: '', connectOnly: true } as const;

/** One end of a connection. */
export interface Link extends Handle {
  write(bytes: string): void;
  /** Calls back when the kernel takes more. */
  whenDrained(callback: Task): void;
  /** The program wants more bytes. */
  read?(): void;
  end(): void;
  keepAlive(probes: ProbeSettings | null): void;
  close(): void;
}

export interface SocketOptions {
  allowHalfOpen?: boolean;
  signal?: AbortSignal;
  keepAlive?: boolean;
  keepAliveInitialDelay?: number;
}

interface KeepAlive {
  enable?: boolean;
  initialDelay?: number;
  interval?: number;
  count?: number;
}

interface Target {
  port?: unknown;
  host?: unknown;
  path?: unknown;
  timeout?: number;
}

type Callback = (error?: Error | null) => void;
type Chunk = { chunk: Uint8Array | string; encoding: BufferEncoding };

/** How a server attaches a socket to its end of a connection, and passes on what the client does. */
export const ATTACH = Symbol('attach');
export const RECEIVE = Symbol('receive');
export const RECEIVE_END = Symbol('receive end');

function bytesOf({ chunk, encoding }: Chunk): string {
  if (typeof chunk !== 'string') return charactersOf(chunk);
  return encoding === 'utf8' ? utf8Characters(chunk) : charactersOf(Buffer.from(chunk, encoding));
}

function portOf({ port, path }: Target): number {
  if (path || (typeof port === 'string' && Number.isNaN(Number(port)))) gap('connecting to a Unix socket');
  if (port === undefined)
    throw coded('ERR_MISSING_ARGS', 'The "options" or "port" or "path" argument must be specified', TypeError);
  if (Number.isInteger(Number(port)) && Number(port) >= 0 && Number(port) < 65536) return Number(port);
  throw coded('ERR_SOCKET_BAD_PORT', `Port should be >= 0 and < 65536. ${received(port)}.`, RangeError);
}

const secondsOf = (milliseconds = 0): number => (milliseconds / 1000) | 0;

const familyOf = (end: CallEnd | undefined): string | undefined => end && (end.address.includes(':') ? 'IPv6' : 'IPv4');

/** `write` and `RECEIVE` go around the streams' buffers while those are empty, which saves a tenth of a query's time. */
export default class Socket extends Duplex {
  declare _readableState: { flowing: boolean | null; length: number; decoder: unknown };
  declare _writableState: { ending: boolean; corked: number; length: number; defaultEncoding: BufferEncoding };
  connecting = false;
  bytesRead = 0;
  bytesWritten = 0;
  timeout: number | undefined;
  #link: Link | undefined;
  #remote: CallEnd | undefined;
  #local: CallEnd | undefined;
  #hasRef = true;
  #hasPeerEnded = false;
  /** The data that has been written while it is corked. Simplified: the next tick sends it. */
  #unsent = '';
  /** Counts the data written since the peer was last known to take bytes. */
  #inFlight = 0;
  /** Ends the write that has filled the buffer. */
  #blocked: Callback | undefined;
  #timer: NodeJS.Timeout | undefined;
  #probes: ProbeSettings | null = null;

  constructor({ allowHalfOpen = false, signal, keepAlive, keepAliveInitialDelay }: SocketOptions = {}) {
    super({ allowHalfOpen, emitClose: false, decodeStrings: false, ...(signal && { signal }) });
    if (keepAlive) this.setKeepAlive(true, keepAliveInitialDelay);
  }

  connect(...args: unknown[]): this {
    if (typeof args.at(-1) === 'function') this.once('connect', args.pop() as Task);
    const target = (typeof args[0] === 'object' ? args[0] : { port: args[0], host: args[1] }) as Target;
    const port = portOf(target);
    if (target.timeout) this.setTimeout(target.timeout);
    // A socket may connect again after it has closed.
    if (this.destroyed) (this as unknown as { _undestroy(): void })._undestroy();
    this.connecting = true;
    this.#hasPeerEnded = false;
    this.#inFlight = 0;
    const settings = { hold: true, timeoutMs: CONNECT_TIMEOUT_MS };
    const link: Link = new Connection(String(target.host || 'localhost'), port, OPENING, settings, {
      answer: (_reply, remote, local) => {
        this[ATTACH](link, remote, local);
        this.emit('connect');
        this.emit('ready');
      },
      chunk: (bytes) => this[RECEIVE](bytes),
      closed: () => this[RECEIVE_END](),
      error: (error) => this.destroy(error),
    });
    this.#link = this.#hasRef ? link : link.unref();
    return this;
  }

  [ATTACH](link: Link, remote: CallEnd, local: CallEnd): void {
    this.#link = link;
    this.#remote = remote;
    this.#local = local;
    this.connecting = false;
    this.#timer?.refresh();
    if (this.#probes) link.keepAlive(this.#probes);
  }

  [RECEIVE](bytes: string): void {
    this.bytesRead += bytes.length;
    this.#inFlight = 0;
    this.#timer?.refresh();
    const data = Object.setPrototypeOf(fromCharacters(bytes), Buffer.prototype);
    const { flowing, length, decoder } = this._readableState;
    if (length > MOST_UNREAD_BYTES) gap('slowing down the sender of a socket that is not read');
    if (flowing && length === 0 && !decoder && this.listenerCount('data') > 0) this.emit('data', data);
    else this.push(data);
  }

  [RECEIVE_END](): void {
    this.#hasPeerEnded = true;
    this.push(null);
    this.read(0);
    this.#unblock();
  }

  override _read(): void {
    this.#link?.read?.();
  }

  override write(chunk: unknown, encoding?: BufferEncoding | Callback, callback?: Callback): boolean {
    const { ending, length, defaultEncoding } = this._writableState;
    const done = typeof encoding === 'function' ? encoding : callback;
    const isPlain = typeof encoding !== 'string' && (typeof chunk === 'string' || chunk instanceof Uint8Array);
    if (isPlain && this.#link && !this.connecting && !ending && length === 0 && this.#hasRoom(chunk.length)) {
      this.#queue(bytesOf({ chunk, encoding: defaultEncoding }));
      if (done) nextTick(() => done(null));
      return true;
    }
    if (!this.#hasPeerEnded || !ending) return super.write(chunk, encoding as BufferEncoding, callback);
    const error = coded('EPIPE', 'This socket has been ended by the other party');
    nextTick(() => done?.(error));
    this.destroy(error);
    return false;
  }

  override _write(chunk: Chunk['chunk'], encoding: BufferEncoding, callback: Callback): void {
    this.#send(bytesOf({ chunk, encoding }), callback);
  }

  override _writev(chunks: Chunk[], callback: Callback): void {
    this.#send(chunks.map(bytesOf).join(''), callback);
  }

  #send(bytes: string, callback: Callback): void {
    if (this.connecting) return void this.once('connect', () => this.#send(bytes, callback));
    if (!this.#link) return callback(coded('ERR_SOCKET_CLOSED', 'Socket is closed'));
    this.#queue(bytes);
    if (this.#hasRoom(0)) return callback();
    this.#flush();
    this.#blocked = callback;
    const unblock = (): void => this.#unblock();
    if (this.#hasPeerEnded) setTimeout(unblock, 1);
    else this.#link.whenDrained(unblock);
  }

  #hasRoom(size: number): boolean {
    return this.#inFlight + size < (this.#hasPeerEnded ? LAST_SEND_BUFFER : SEND_BUFFER);
  }

  #unblock(error?: Error): void {
    const callback = this.#blocked;
    this.#blocked = undefined;
    this.#inFlight = 0;
    callback?.(error);
  }

  #queue(bytes: string): void {
    const isFirst = this.#unsent === '';
    this.#unsent += bytes;
    this.bytesWritten += bytes.length;
    this.#inFlight += bytes.length;
    if (!this._writableState.corked) this.#flush();
    else if (isFirst) nextTick(() => this.#flush());
  }

  #flush(): void {
    if (this.#unsent === '') return;
    this.#timer?.refresh();
    this.#link?.write(this.#unsent);
    this.#unsent = '';
  }

  override _final(callback: Callback): void {
    if (this.connecting) return void this.once('connect', () => this._final(callback));
    this.#flush();
    this.#link?.end();
    callback();
  }

  override _destroy(error: Error | null, callback: Callback): void {
    this.connecting = false;
    this.#flush();
    clearTimeout(this.#timer);
    this.#link?.close();
    this.#link = undefined;
    callback(error);
    if (this.#blocked) this.#unblock(error ?? coded('ECANCELED', 'write ECANCELED'));
    later(() => this.emit('close', Boolean(error)));
  }

  destroySoon(): void {
    if (this.writableFinished) this.destroy();
    else this.end().once('finish', () => this.destroy());
  }

  /** Emits `timeout` after this long without traffic. 0 cancels that. */
  setTimeout(timeoutMs: number, callback?: Task): this {
    if (this.destroyed) return this;
    if (callback) this[timeoutMs > 0 ? 'once' : 'off']('timeout', callback);
    this.timeout = timeoutMs;
    clearTimeout(this.#timer);
    this.#timer = timeoutMs > 0 ? setTimeout(() => this.emit('timeout'), timeoutMs).unref() : undefined;
    return this;
  }

  /** Without an initial delay of at least a second, the socket keeps its settings, which at first are the system's. */
  setKeepAlive(enable: boolean | KeepAlive = false, initialDelay?: number, interval?: number, count?: number): this {
    const given = enable && typeof enable === 'object' ? enable : { enable, initialDelay, interval, count };
    const idle = secondsOf(given.initialDelay);
    const own = { idle, interval: secondsOf(given.interval ?? 1000), count: (given.count ?? 10) | 0 };
    this.#probes = given.enable ? (idle >= 1 ? own : (this.#probes ?? {})) : null;
    if (!this.connecting) this.#link?.keepAlive(this.#probes);
    return this;
  }

  /** The simulation has no delay to turn off. */
  setNoDelay(): this {
    return this;
  }

  ref(): this {
    this.#hasRef = true;
    this.#link?.ref();
    return this;
  }

  unref(): this {
    this.#hasRef = false;
    this.#link?.unref();
    return this;
  }

  get pending(): boolean {
    return !this.#link || this.connecting;
  }

  get readyState(): string {
    if (this.connecting) return 'opening';
    if (this.readable) return this.writable ? 'open' : 'readOnly';
    return this.writable ? 'writeOnly' : 'closed';
  }

  get remoteAddress(): string | undefined {
    return this.#remote?.address;
  }

  get remotePort(): number | undefined {
    return this.#remote?.port;
  }

  get remoteFamily(): string | undefined {
    return familyOf(this.#remote);
  }

  get localAddress(): string | undefined {
    return this.#local?.address;
  }

  get localPort(): number | undefined {
    return this.#local?.port;
  }

  address(): object {
    return this.#local ? { address: this.#local.address, family: familyOf(this.#local), port: this.#local.port } : {};
  }
}
fillGaps(Socket.prototype, 'net.Socket#', 'resetAndDestroy');
