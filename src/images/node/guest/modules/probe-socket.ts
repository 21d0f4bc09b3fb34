import { EventEmitter } from 'node:events';
import { Connection } from '../connection.ts';
import { later, type Task } from '../core/loop.ts';
import { fillGaps, gap } from '../gaps.ts';
import { setTimeoutOf } from './timeout-event.ts';

/** About when Linux gives up. */
const CONNECT_TIMEOUT_MS = 127_000;

interface Target {
  port: number | string;
  host?: string;
  timeout?: number;
}

/** A `net.Socket` that can only find out whether a port is open, as programs do while they wait for a database. */
export class Socket extends EventEmitter {
  destroyed = false;
  #connection: Connection | undefined;

  constructor() {
    super();
    this.on('newListener', (name) => name === 'data' && gap('reading from a net.Socket'));
  }

  connect(...args: unknown[]): this {
    if (typeof args.at(-1) === 'function') this.once('connect', args.pop() as Task);
    const { port, host, timeout } = (
      typeof args[0] === 'object' ? args[0] : { port: args[0], host: args[1] }
    ) as Target;
    if (Number.isNaN(Number(port))) gap('net.connect without a port');
    if (timeout) this.setTimeout(timeout);
    const probe = {
      protocol: 'text',
      method: '',
      path: '',
      host: '',
      headers: {},
      body: '',
      connectOnly: true,
    } as const;
    const settings = { timeoutMs: CONNECT_TIMEOUT_MS };
    this.#connection = new Connection(host ?? 'localhost', Number(port), probe, settings, {
      answer: () => this.emit('connect'),
      error: (error) => this.destroy(error),
    });
    return this;
  }

  setTimeout(timeoutMs: number, callback?: Task): this {
    return setTimeoutOf(this, timeoutMs, callback);
  }

  end(data?: unknown): this {
    if (typeof data === 'function') this.once('close', data as Task);
    else if (data !== undefined) gap('net.Socket#write');
    return this.destroy();
  }

  destroy(error?: Error): this {
    if (this.destroyed) return this;
    this.destroyed = true;
    this.#connection?.close();
    this.setTimeout(0);
    later(() => {
      if (error) this.emit('error', error);
      this.emit('close', error !== undefined);
    });
    return this;
  }
}
fillGaps(
  Socket.prototype,
  'net.Socket#',
  'write read pipe pause resume setEncoding setKeepAlive setNoDelay address ref unref',
);
