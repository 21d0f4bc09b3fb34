/** The one interface through which clients reach servers: HTTP, `fetch` and sockets. */

import type { CallEnd, CallFailure } from '../../../protocol/network-call.ts';
import type { ConnectSettings, Message, ProbeSettings, Reply } from '../bridge.ts';
import { systemError } from './core/errors.ts';
import { call, handlers } from './core/host.ts';
import { Handle } from './core/loop.ts';
import { Caller } from './core/request-lines.ts';

export interface ConnectionListener {
  /** One for each message, in order. */
  answer(reply: Reply, remote: CallEnd, local: CallEnd): void;
  /** The connection is gone. `error` is Node's own, such as `connect ECONNREFUSED 10.0.1.2:5432`. */
  error(error: Error): void;
  /** The server has pushed data on a held connection. */
  chunk?(body: string): void;
  /** The server has closed a held connection. */
  closed?(): void;
}

const CODES: Readonly<Record<CallFailure, string>> = {
  'name not found': 'ENOTFOUND',
  'connection refused': 'ECONNREFUSED',
  'timed out': 'ETIMEDOUT',
  'host unreachable': 'EHOSTUNREACH',
  'network unreachable': 'ENETUNREACH',
  'connection reset': 'ECONNRESET',
};

export function lookUpError(hostname: string, code = 'ENOTFOUND'): Error {
  return systemError(code, 'getaddrinfo', `getaddrinfo ${code} ${hostname}`, { hostname });
}

const readError = (reason: CallFailure): Error => systemError(CODES[reason], 'read', `read ${CODES[reason]}`);

function connectionError(reason: CallFailure, host: string, port: number, remote: CallEnd | null): Error {
  const code = CODES[reason];
  if (code === 'ENOTFOUND') return lookUpError(host);
  if (code === 'ECONNRESET') return readError(reason);
  const errorAt = (address: string): Error =>
    systemError(code, 'connect', `connect ${code} ${address}:${port}`, { address, port });
  // A container's `localhost` has two addresses, and Node.js tries both.
  if (host === 'localhost') return Object.assign(new AggregateError(['::1', '127.0.0.1'].map(errorAt)), { code });
  return errorAt(remote?.address ?? host);
}

/** A text stands for a message of a protocol other than HTTP. */
const asMessage = (message: Message | string): Message =>
  typeof message === 'string'
    ? { protocol: 'text', method: '', path: '', host: '', headers: {}, body: message }
    : message;

const open = new Map<number, Connection>();
let lastId = 0;

/** The host numbers connections and look-ups together. */
export function newId(): number {
  return ++lastId;
}

/** It keeps the process alive until it ends, or until `unref`. Without `hold`, it ends with its first answer. */
export class Connection extends Handle {
  readonly #id = newId();
  readonly #caller = new Caller(this.#id);
  readonly #host: string;
  readonly #port: number;
  readonly #isHeld: boolean;
  readonly #listener: ConnectionListener;
  #isEstablished = false;
  #onDrain: (() => void) | undefined;

  constructor(
    host: string,
    port: number,
    first: Message | string,
    settings: ConnectSettings,
    listener: ConnectionListener,
  ) {
    super();
    this.#host = host;
    this.#port = port;
    this.#isHeld = settings.hold === true;
    this.#listener = listener;
    call('connect', this.#id, host, port, asMessage(first), settings);
    this.#caller.report();
    open.set(this.#id, this.setOpen(true));
  }

  /** On a held connection, at any time. */
  send(message: Message | string): void {
    if (!open.has(this.#id)) return;
    this.#caller.report();
    call('send', this.#id, asMessage(message));
  }

  /** On a stream. */
  write(bytes: string): void {
    if (!open.has(this.#id)) return;
    this.#caller.report();
    call('writeOut', this.#id, bytes);
  }

  /** On a stream, after a write. */
  whenDrained(callback: () => void): void {
    this.#onDrain = callback;
    if (open.has(this.#id)) call('awaitDrain', this.#id);
  }

  /** Ends what the client sends on a stream. */
  end(): void {
    if (open.has(this.#id)) call('end', this.#id);
  }

  /** On a stream. */
  keepAlive(probes: ProbeSettings | null): void {
    if (open.has(this.#id)) call('keepAlive', this.#id, 'client', probes);
  }

  /** The listener hears nothing more. */
  close(): void {
    if (this.#forget()) call('close', this.#id);
  }

  #forget(): boolean {
    this.setOpen(false);
    return open.delete(this.#id);
  }

  static {
    handlers.answer = ({ id, reply, remote, local }) => {
      const connection = open.get(id);
      if (!connection) return;
      connection.#isEstablished = true;
      if (!connection.#isHeld) connection.#forget();
      connection.#listener.answer(reply, remote, local);
    };
    handlers.failure = ({ id, reason, remote }) => {
      const connection = open.get(id);
      if (!connection) return;
      connection.#forget();
      connection.#listener.error(
        connection.#isEstablished
          ? readError(reason)
          : connectionError(reason, connection.#host, connection.#port, remote),
      );
    };
    handlers.chunk = ({ id, body }) => {
      const connection = open.get(id);
      if (connection) connection.#listener.chunk?.(body);
    };
    handlers.drained = ({ id }) => {
      const connection = open.get(id);
      if (connection) connection.#onDrain?.();
    };
    handlers.closed = ({ id }) => {
      const connection = open.get(id);
      if (!connection) return;
      connection.#forget();
      connection.#listener.closed?.();
    };
  }
}
