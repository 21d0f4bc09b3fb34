/** The package `redis`, with the defaults, errors and events of its versions 4 to 6. */
import { EventEmitter } from 'node:events';
import { fillGaps, gap } from '../gaps.ts';
import { partsOf } from './common.ts';
import { checked, METHODS, wordsOf } from './redis-commands.ts';
import { installedMajor, RedisConnection, type Reply, type Request } from './redis-connection.ts';

type Strategy = false | number | ((retries: number, cause: Error) => unknown);

interface Options {
  url?: string;
  socket?: {
    host?: string;
    port?: number | string;
    tls?: boolean;
    connectTimeout?: number;
    reconnectStrategy?: Strategy;
  };
  username?: string;
  password?: string;
  database?: number;
  disableOfflineQueue?: boolean;
  legacyMode?: boolean;
  commandOptions?: { timeout?: number };
}

/** The real errors have classes of their own, but no names. */
function errorClass(name: string, fixed?: string): new (message?: string) => Error {
  return {
    [name]: class extends Error {
      constructor(message = fixed) {
        super(message);
      }
    },
  }[name]!;
}

const errors = {
  ClientClosedError: errorClass('ClientClosedError', 'The client is closed'),
  ClientOfflineError: errorClass('ClientOfflineError', 'The client is offline'),
  ConnectionTimeoutError: errorClass('ConnectionTimeoutError', 'Connection timeout'),
  DisconnectsClientError: errorClass('DisconnectsClientError', 'Disconnects client'),
  SocketClosedUnexpectedlyError: errorClass('SocketClosedUnexpectedlyError', 'Socket closed unexpectedly'),
  WatchError: errorClass('WatchError', 'One (or more) of the watched keys has been changed'),
  ReconnectStrategyError: errorClass('ReconnectStrategyError'),
  ErrorReply: errorClass('ErrorReply'),
  MultiErrorReply: errorClass('MultiErrorReply'),
  TimeoutError: errorClass('TimeoutError'),
};

const major = installedMajor('redis');

const defaultStrategy = (retries: number): number =>
  major < 5 ? Math.min(retries * 50, 500) : Math.min(2 ** retries * 50, 2000) + Math.floor(Math.random() * 200);

type Listener = (message: string, channel: string) => void;

class RedisClient extends EventEmitter {
  readonly options: Options;
  isOpen = false;
  isReady = false;
  #connection: RedisConnection | undefined;
  #offline: Request[] = [];
  #timer: NodeJS.Timeout | undefined;
  /** By the command that subscribes, and then by channel or pattern. */
  readonly #listeners = { SUBSCRIBE: new Map<string, Listener[]>(), PSUBSCRIBE: new Map<string, Listener[]>() };

  constructor(options: Options = {}) {
    super();
    if (major < 4 || options.legacyMode) gap('the callbacks of the package redis before its version 4');
    if (options.url && !/^rediss?:$/.test(new URL(options.url).protocol)) throw new TypeError('Invalid protocol');
    // As in the real package, `host` and `port` count only under `socket`.
    this.options = typeof options === 'object' ? options : {};
  }

  async connect(): Promise<this> {
    if (this.isOpen) throw new Error('Socket already opened');
    this.isOpen = true;
    await this.#connect(0);
    return this;
  }

  async #connect(first: number): Promise<void> {
    for (let retries = first; this.isOpen; retries++) {
      const error = await new Promise<Error | undefined>((settle) => this.#open(settle));
      if (!error) return;
      const delay = this.#delayAfter(error, retries);
      if (typeof delay !== 'number') throw delay;
      await new Promise((resolve) => {
        this.#timer = setTimeout(resolve, delay);
      });
      this.emit('reconnecting');
    }
  }

  /** Emits the error, which throws it if nothing listens. Returns the time until the next attempt, or why there is none. */
  #delayAfter(cause: Error, retries: number): number | Error {
    const { reconnectStrategy: strategy = defaultStrategy } = this.options.socket ?? {};
    const delay = typeof strategy === 'function' ? strategy(retries, cause) : strategy;
    const end =
      delay === false
        ? cause
        : delay instanceof Error
          ? Object.assign(new errors.ReconnectStrategyError(delay.message), {
              originalError: delay,
              socketError: cause,
            })
          : null;
    if (end) this.isOpen = false;
    if (end) for (const { reject } of this.#offline.splice(0)) reject(cause);
    this.emit('error', cause);
    return end ?? (typeof delay === 'number' ? delay : defaultStrategy(retries));
  }

  #open(settle: (error?: Error) => void): void {
    const { url, socket = {}, username, password, database } = this.options;
    const parts = url ? partsOf(url) : {};
    const target = {
      host: parts.host ?? (socket.host || 'localhost'),
      port: Number(parts.port ?? (socket.port || 6379)),
      username: parts.user ?? username,
      password: parts.password ?? password,
      database: parts.database ?? database,
      isTls: socket.tls || url?.startsWith('rediss:'),
      timeoutMs: socket.connectTimeout || 5000,
    };
    this.#connection = new RedisConnection(target, {
      errorOf: (message) => new errors.ErrorReply(message),
      timeoutError: () => new errors.ConnectionTimeoutError(),
      ready: () => {
        this.emit('connect');
        this.isReady = true;
        for (const [command, listeners] of Object.entries(this.#listeners))
          if (listeners.size > 0)
            this.#connection!.send({
              words: [command, ...listeners.keys()],
              resolve() {},
              reject: (error) => this.emit('error', error),
            });
        for (const request of this.#offline.splice(0)) this.#connection!.send(request);
        this.emit('ready');
        settle();
      },
      lost: (error = new errors.SocketClosedUnexpectedlyError(), unanswered) => {
        if (!this.isReady) return settle(error);
        this.isReady = false;
        for (const { reject } of unanswered) reject(error);
        if (!this.isOpen || typeof this.#delayAfter(error, 0) !== 'number') return;
        this.emit('reconnecting');
        this.#connect(1).catch(() => {
          // It has been emitted.
        });
      },
      message: (channel, text, pattern) => {
        for (const listener of this.#listeners[pattern ? 'PSUBSCRIBE' : 'SUBSCRIBE'].get(pattern ?? channel) ?? [])
          listener(text, channel);
      },
    });
  }

  sendCommand(given: readonly unknown[]): Promise<Reply> {
    return new Promise((resolve, reject) => {
      const { disableOfflineQueue, commandOptions } = this.options;
      if (!this.isOpen) throw new errors.ClientClosedError();
      if (!this.isReady && disableOfflineQueue) throw new errors.ClientOfflineError();
      const request = { words: checked(given), resolve, reject };
      const isSubscribed = Object.values(this.#listeners).some(({ size }) => size > 0);
      if (isSubscribed && major < 6 && !/SUBSCRIBE$|^(PING|QUIT)$/.test(request.words[0]!))
        throw new Error('Cannot send commands in PubSub mode');
      if (this.isReady) return this.#connection!.send(request);
      this.#offline.push(request);
      const limit = commandOptions?.timeout ?? (major < 6 ? 0 : 5000);
      if (limit)
        setTimeout(() => {
          if (this.#offline.includes(request)) reject(new errors.TimeoutError());
          this.#offline = this.#offline.filter((other) => other !== request);
        }, limit).unref();
    });
  }

  async #subscribe(command: 'SUBSCRIBE' | 'PSUBSCRIBE', given: string | string[], listener: Listener): Promise<void> {
    const names = [given].flat();
    await this.sendCommand([command, ...names]);
    const listeners = this.#listeners[command];
    for (const name of names) listeners.set(name, [...(listeners.get(name) ?? []), listener]);
  }

  async #unsubscribe(
    command: 'SUBSCRIBE' | 'PSUBSCRIBE',
    given?: string | string[],
    listener?: Listener,
  ): Promise<void> {
    const listeners = this.#listeners[command];
    for (const name of given ? [given].flat() : [...listeners.keys()]) {
      const others = listeners.get(name)?.filter((one) => listener && one !== listener) ?? [];
      if (others.length > 0) listeners.set(name, others);
      else if (listeners.delete(name)) await this.sendCommand([command.replace('SUB', 'UNSUB'), name]);
    }
  }

  subscribe(channels: string | string[], listener: Listener): Promise<void> {
    return this.#subscribe('SUBSCRIBE', channels, listener);
  }

  pSubscribe(patterns: string | string[], listener: Listener): Promise<void> {
    return this.#subscribe('PSUBSCRIBE', patterns, listener);
  }

  unsubscribe(channels?: string | string[], listener?: Listener): Promise<void> {
    return this.#unsubscribe('SUBSCRIBE', channels, listener);
  }

  pUnsubscribe(patterns?: string | string[], listener?: Listener): Promise<void> {
    return this.#unsubscribe('PSUBSCRIBE', patterns, listener);
  }

  /** Version 4 yields keys, and later ones lists of keys. */
  async *scanIterator(options?: object): AsyncGenerator<Reply> {
    const [, keys] = (await this.sendCommand(wordsOf('scan', ['0', options]))) as [string, Reply[]];
    yield* major < 5 ? keys : [keys];
  }

  multi(): Multi {
    return new Multi(this);
  }

  duplicate(options?: Options): RedisClient {
    return new RedisClient({ ...this.options, ...options });
  }

  async quit(): Promise<Reply> {
    const answered = this.sendCommand(['QUIT']);
    if (!this.isOpen) return answered;
    const reply = this.isReady
      ? await answered
      : void answered.catch(() => 'The client ends before it could send this.');
    this.destroy();
    return reply ?? 'OK';
  }

  async close(): Promise<void> {
    await this.quit();
  }

  async disconnect(): Promise<void> {
    this.destroy();
  }

  destroy(): void {
    if (!this.isOpen) throw new errors.ClientClosedError();
    this.isOpen = this.isReady = false;
    clearTimeout(this.#timer);
    for (const { reject } of [...(this.#connection?.close() ?? []), ...this.#offline.splice(0)])
      reject(new errors.DisconnectsClientError());
    this.emit('end');
  }
}

const resultOf = (name: string, reply: Reply): unknown => {
  const { result } = METHODS.get(name) ?? {};
  return result ? result(reply, major) : reply;
};

class Multi {
  readonly #client: RedisClient;
  readonly #commands: { name: string; words: unknown[] }[] = [];

  constructor(client: RedisClient) {
    this.#client = client;
  }

  addCommand(words: unknown[], name: unknown = ''): this {
    this.#commands.push({ name: String(name), words });
    return this;
  }

  async exec(isPipeline = false): Promise<unknown[]> {
    const all = this.#commands.map(({ words }) => checked(words));
    const sent = await Promise.all(
      (isPipeline ? all : [['MULTI'], ...all, ['EXEC']]).map((words) => this.#client.sendCommand(words)),
    );
    const replies = (isPipeline ? sent : sent.at(-1)) as Reply[] | null;
    if (!replies) throw new errors.WatchError();
    const errorIndexes = replies.flatMap((reply, i) => (reply instanceof Error ? i : []));
    if (errorIndexes.length > 0)
      throw Object.assign(
        new errors.MultiErrorReply(
          `${errorIndexes.length} commands failed, see .replies and .errorIndexes for more information`,
        ),
        { replies, errorIndexes },
      );
    return replies.map((reply, i) => resultOf(this.#commands[i]!.name, reply));
  }

  execAsPipeline(): Promise<unknown[]> {
    return this.exec(true);
  }
}

for (const name of METHODS.keys())
  for (const spelling of [name, name.toUpperCase()]) {
    Reflect.set(RedisClient.prototype, spelling, async function (this: RedisClient, ...args: unknown[]) {
      return resultOf(name, await this.sendCommand(wordsOf(name, args)));
    });
    Reflect.set(Multi.prototype, spelling, function (this: Multi, ...args: unknown[]) {
      return this.addCommand(wordsOf(name, args), name);
    });
  }
fillGaps(
  RedisClient.prototype,
  "the Redis client's ",
  'json ft ts bf monitor executeIsolated withTypeMapping withCommandOptions withAbortSignal createPool hScanIterator sScanIterator zScanIterator configGet configSet clientList clientId scriptLoad xGroupCreate sPopCount sRandMemberCount zPopMinCount zPopMaxCount ref unref',
);

const redis = { ...errors, createClient: (options?: Options) => new RedisClient(options) };
fillGaps(redis, 'redis.', 'createCluster createSentinel createClientPool defineScript commandOptions RESP_TYPES');
export default redis;
