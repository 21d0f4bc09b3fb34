/** The servers of `net` and `http` share this base: a port, and the connections that keep them alive. */

import { EventEmitter } from 'node:events';
import { isIP } from 'node:net';
import type { GuestEvent } from '../../../bridge.ts';
import { coded, received, systemError } from '../../core/errors.ts';
import { call, handlers, library } from '../../core/host.ts';
import { Handle, later, nextTick, type Task } from '../../core/loop.ts';
import { reportListener } from '../../core/sites.ts';
import { gap } from '../../gaps.ts';

export type Request = Extract<GuestEvent, { kind: 'request' }>;

interface Address {
  address: string;
  family: string;
  port: number;
}

const FIRST_EPHEMERAL_PORT = 32768;
const EVERY_ADDRESS = ['::', '0.0.0.0'];
const LOOPBACK = /^(127\.|::1$)/;

/** By port. */
const servers = new Map<number, ListeningServer<unknown>>();

/** The handler takes the further requests of a connection, even after its server has stopped listening. */
export const receivers = new Map<number, (request: Request) => void>();
/** These hear of each client that has left. */
export const hangUpListeners: ((connection: number) => void)[] = [];

function portOf(given: unknown): number {
  if (typeof given === 'string' && given !== '' && Number.isNaN(Number(given))) gap('listening on a Unix socket');
  const port = Number(given ?? 0);
  if (given !== '' && Number.isInteger(port) && port >= 0 && port < 65536) return port;
  throw coded('ERR_SOCKET_BAD_PORT', `options.port should be >= 0 and < 65536. ${received(given)}.`, RangeError);
}

export abstract class ListeningServer<Socket> extends EventEmitter {
  protected readonly sockets = new Set<Socket>();
  readonly #handle = new Handle();
  #address: Address | null = null;

  protected abstract receive(request: Request): void;

  protected bound(_port: number): void {}

  protected peerAddress({ address }: Request['peer']): string {
    return this.#address!.family === 'IPv6' ? `::ffff:${address}` : address;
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
    if (servers.has(port) || !call('listen', port, address)) return fail('EADDRINUSE', 'address already in use');
    reportListener(port);
    servers.set(port, this);
    this.bound(port);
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
    }
    this.closeIfDone();
    return this;
  }

  protected closeIfDone(): void {
    if (this.#address || this.sockets.size > 0) return;
    this.#handle.setOpen(false);
    // After the events of the last response.
    later(() => this.emit('close'));
  }

  getConnections(callback: (error: null, count: number) => void): void {
    nextTick(() => callback(null, this.sockets.size));
  }

  ref(): this {
    this.#handle.ref();
    return this;
  }

  unref(): this {
    this.#handle.unref();
    return this;
  }

  static {
    handlers.request = (event) => {
      const receive = receivers.get(event.connection);
      const server = servers.get(event.port);
      if (receive) receive(event);
      else if (server) server.receive(event);
      else call('hangUp', event.connection);
    };
    handlers['hung-up'] = ({ connection }) => {
      for (const listener of hangUpListeners) listener(connection);
    };
  }
}
