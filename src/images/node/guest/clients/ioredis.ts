/** The package `ioredis`, with the defaults, errors and events of its versions 5 and 6. */
import { EventEmitter } from 'node:events';
import { coded } from '../core/errors.ts';
import { library } from '../core/host.ts';
import { fillGaps, gap } from '../gaps.ts';
import { type Callback, partsOf } from './common.ts';
import {
  COMMAND_NAMES,
  installedMajor,
  objectOf,
  RedisConnection,
  type Reply,
  type Request,
} from './redis-connection.ts';

const DEFAULTS = {
  port: 6379 as number | string,
  host: 'localhost',
  username: undefined as string | undefined,
  password: undefined as string | undefined,
  db: 0 as number | string,
  tls: undefined as unknown,
  connectTimeout: 10_000,
  commandTimeout: 0,
  retryStrategy: ((times) =>
    installedMajor('ioredis') < 6
      ? Math.min(times * 50, 2000)
      : Math.min(2 ** (times - 1) * 50, 5000) + Math.floor(Math.random() * 200)) as ((times: number) => unknown) | null,
  maxRetriesPerRequest: 20 as number | null,
  enableOfflineQueue: true,
  lazyConnect: false,
  keyPrefix: '',
  sentinels: null as unknown,
};

type Options = typeof DEFAULTS;

function optionsOf(args: readonly unknown[]): Options {
  const given = args.map((arg) => {
    if (typeof arg === 'number' || /^\d+$/.test(String(arg))) return { port: Number(arg) };
    if (typeof arg !== 'string') return arg;
    const { user: username, database: db, ...rest } = partsOf(/^rediss?:\/\//.test(arg) ? arg : `redis://${arg}`);
    return { ...rest, username, db, tls: arg.startsWith('rediss:') || undefined };
  });
  // An earlier argument wins.
  const entries = given.toReversed().flatMap((one) => Object.entries(one ?? {}));
  return { ...DEFAULTS, ...Object.fromEntries(entries.filter(([, value]) => value !== undefined)) };
}

class ReplyError extends Error {
  override get name(): string {
    return 'ReplyError';
  }
}

class MaxRetriesPerRequestError extends Error {
  override get name(): string {
    return 'MaxRetriesPerRequestError';
  }
}

const CLOSED = 'Connection is closed.';
const SUBSCRIBING = /^p?(un)?subscribe$/;

/** Returns a command's words, and the callback after them. */
function commandOf(
  name: string,
  given: unknown[],
  prefix: string,
): { words: string[]; callback: Callback<unknown> | undefined } {
  const callback = typeof given.at(-1) === 'function' ? (given.pop() as Callback<unknown>) : undefined;
  const takesFields = /^(hm?set|mset(nx)?)$/.test(name);
  const pairs = (arg: unknown): unknown =>
    takesFields && typeof arg === 'object' && arg ? (arg instanceof Map ? [...arg] : Object.entries(arg)).flat() : arg;
  const args = given
    .flat()
    .flatMap(pairs)
    .map((arg) => String(arg ?? ''));
  const isKey = (i: number): boolean => {
    if (/^(del|unlink|exists|mget|watch|sinter|sunion|sdiff|rename|rpoplpush)$/.test(name)) return true;
    if (/^b[lr]pop$|^mset/.test(name)) return name[0] === 'b' ? i < args.length - 1 : i % 2 === 0;
    if (/move$|poplpush$/.test(name)) return i < 2;
    return i === 0 && !/^(keys|scan|ping|echo|info|auth|select|config|publish|flush\w+)$|subscribe$/.test(name);
  };
  return { words: [name.toUpperCase(), ...args.map((arg, i) => (prefix && isKey(i) ? prefix + arg : arg))], callback };
}

const shaped = ([name]: readonly string[], reply: Reply): unknown =>
  name === 'HGETALL' && Array.isArray(reply)
    ? objectOf(reply)
    : /SUBSCRIBE$/.test(name!)
      ? (reply as Reply[])[2]
      : reply;

function reported<Value>(promise: Promise<Value>, callback: Callback<Value> | undefined): Promise<Value> {
  if (callback)
    promise.then(
      (value) => process.nextTick(callback, null, value),
      (error) => process.nextTick(callback, error),
    );
  return promise;
}

const SEND = Symbol('send');

class Redis extends EventEmitter {
  readonly options: Options;
  status = 'wait';
  #connection: RedisConnection | undefined;
  #offline: Request[] = [];
  #attempts = 0;
  #timer: NodeJS.Timeout | undefined;
  /** The commands that restore its subscriptions on a new connection. */
  #subscriptions: string[][] = [];

  constructor(...args: unknown[]) {
    super();
    this.options = optionsOf(args);
    if (this.options.sentinels) gap('Redis Sentinel');
    if (!this.options.lazyConnect) this.#open();
  }

  #enter(status: string, detail?: unknown): void {
    this.status = status;
    process.nextTick(() => this.emit(status, detail));
  }

  #open(): void {
    const { host, port, username, password, db, tls, connectTimeout } = this.options;
    this.#enter('connecting');
    this.#connection = new RedisConnection(
      {
        host: host || 'localhost',
        port: Number(port),
        username,
        password,
        database: db,
        isTls: tls,
        timeoutMs: connectTimeout,
      },
      {
        errorOf: (message, [name, ...args]) =>
          Object.assign(new ReplyError(message), { command: { name: name?.toLowerCase(), args } }),
        timeoutError: () =>
          coded('ETIMEDOUT', 'connect ETIMEDOUT', Error, { errorno: 'ETIMEDOUT', syscall: 'connect' }),
        ready: () => {
          this.#attempts = 0;
          this.#enter('connect');
          this.#enter('ready');
          for (const words of this.#subscriptions) this.#connection!.send({ words, resolve() {}, reject() {} });
          for (const request of this.#offline.splice(0)) this.#connection!.send(request);
        },
        lost: (error, unanswered) => this.#lose(error, unanswered),
        message: (channel, text, pattern) =>
          pattern ? this.emit('pmessage', pattern, channel, text) : this.emit('message', channel, text),
      },
    );
  }

  #lose(error: Error | undefined, unanswered: Request[]): void {
    const { retryStrategy, maxRetriesPerRequest: most } = this.options;
    this.#offline = [...unanswered, ...this.#offline];
    if (error instanceof ReplyError) this.#fail(error);
    if (error && this.listenerCount('error') > 0) this.emit('error', error);
    else if (error) console.error('[ioredis] Unhandled error event:', error.stack);
    if (this.status === 'end') return;
    this.#enter('close');
    const delay = retryStrategy?.(++this.#attempts);
    if (typeof delay !== 'number') return this.#end();
    this.#enter('reconnecting', delay);
    this.#timer = setTimeout(() => this.#open(), delay);
    if (typeof most === 'number' && this.#attempts % (most + 1) === 0)
      this.#fail(
        new MaxRetriesPerRequestError(
          `Reached the max retries per request limit (which is ${most}). Refer to "maxRetriesPerRequest" option for details.`,
        ),
      );
  }

  #fail(error: Error): void {
    for (const { reject } of this.#offline.splice(0)) reject(error);
  }

  #end(): void {
    this.#enter('end');
    this.#fail(new Error(CLOSED));
  }

  connect(callback?: Callback<void>): Promise<void> {
    const connected = new Promise<void>((resolve, reject) => {
      if (/^(connect|ready)/.test(this.status)) throw new Error('Redis is already connecting/connected');
      clearTimeout(this.#timer);
      this.once('ready', resolve).once('close', () => reject(new Error(CLOSED)));
      this.#open();
    });
    return reported(connected, callback);
  }

  disconnect(): void {
    clearTimeout(this.#timer);
    this.#offline.unshift(...(this.#connection?.close() ?? []));
    this.#enter('close');
    this.#end();
  }

  quit(callback?: Callback<Reply>): Promise<Reply> {
    const isIdle = this.status !== 'ready' && this.status !== 'end' && this.#offline.length === 0;
    const answered = isIdle ? Promise.resolve('OK') : this[SEND](['QUIT']);
    return reported(
      answered.finally(() => this.status === 'end' || this.disconnect()),
      callback,
    );
  }

  duplicate(options?: object): Redis {
    return new Redis({ ...this.options, ...options });
  }

  [SEND](words: string[]): Promise<Reply> {
    return new Promise((resolve, reject) => {
      const { enableOfflineQueue, commandTimeout } = this.options;
      const name = words[0]!.toLowerCase();
      if (this.status === 'wait') this.#open();
      if (this.status === 'end') throw new Error(CLOSED);
      if (
        this.#subscriptions.length > 0 &&
        !SUBSCRIBING.test(name) &&
        name !== 'ping' &&
        name !== 'quit' &&
        installedMajor('ioredis') < 6
      )
        throw new Error('Connection in subscriber mode, only subscriber commands may be used');
      if (this.status !== 'ready' && !enableOfflineQueue)
        throw new Error("Stream isn't writeable and enableOfflineQueue options is false");
      if (commandTimeout) setTimeout(() => reject(new Error('Command timed out')), commandTimeout).unref();
      const answered = (reply: Reply): void => {
        if (SUBSCRIBING.test(name))
          this.#subscriptions = (reply as Reply[])[2] === 0 ? [] : [...this.#subscriptions, words];
        resolve(reply);
      };
      if (this.status === 'ready') this.#connection!.send({ words, resolve: answered, reject });
      else this.#offline.push({ words, resolve: answered, reject });
    });
  }

  call(name: string, ...args: unknown[]): Promise<unknown> {
    const { words, callback } = commandOf(name.toLowerCase(), args, this.options.keyPrefix);
    return reported(
      this[SEND](words).then((reply) => shaped(words, reply)),
      callback,
    );
  }

  pipeline(commands: [string, ...unknown[]][] = [], isAtomic = false): Pipeline {
    return commands.reduce((pipeline, command) => pipeline.call(...command), new Pipeline(this, isAtomic));
  }

  multi(commands?: [string, ...unknown[]][]): Pipeline {
    return Array.isArray(commands ?? []) ? this.pipeline(commands, true) : gap("ioredis's multi without a pipeline");
  }

  scanStream({ match = '*' } = {}): unknown {
    const batches = async function* (redis: Redis) {
      yield ((await redis.call('scan', 0, 'MATCH', match)) as unknown[])[1];
    };
    return library<typeof import('node:stream')>('stream').Readable.from(batches(this));
  }
}

class Pipeline {
  readonly #redis: Redis;
  readonly #isAtomic: boolean;
  readonly #commands: ReturnType<typeof commandOf>[] = [];

  constructor(redis: Redis, isAtomic: boolean) {
    this.#redis = redis;
    this.#isAtomic = isAtomic;
  }

  get length(): number {
    return this.#commands.length;
  }

  call(name: string, ...args: unknown[]): this {
    this.#commands.push(commandOf(name.toLowerCase(), args, this.#redis.options.keyPrefix));
    return this;
  }

  async #run(): Promise<unknown> {
    const send = (words: string[]): Promise<Reply> => this.#redis[SEND](words).catch((error: Error) => error);
    if (this.#isAtomic) void send(['MULTI']);
    const sent = Promise.all(this.#commands.map(({ words }) => send(words)));
    const replies = (await (this.#isAtomic ? this.#redis[SEND](['EXEC']) : sent)) as Reply[] | null;
    return (
      replies?.map((reply, i) => {
        const { words, callback } = this.#commands[i]!;
        const result: [Error | null, unknown?] = reply instanceof Error ? [reply] : [null, shaped(words, reply)];
        callback?.(...result);
        return result;
      }) ?? null
    );
  }

  exec(callback?: Callback<unknown>): Promise<unknown> {
    return reported(this.#run(), callback);
  }
}

const FURTHER_NAMES =
  'hmset zrevrange zrevrangebyscore subscribe psubscribe unsubscribe punsubscribe config client script save xgroup'.split(
    ' ',
  );

for (const name of [...COMMAND_NAMES, ...FURTHER_NAMES].map((one) => one.toLowerCase()))
  for (const { prototype } of [Redis, Pipeline])
    Reflect.set(prototype, name, function (this: Redis, ...args: unknown[]) {
      return this.call(name, ...args);
    });
fillGaps(
  Redis.prototype,
  "ioredis's ",
  'defineCommand monitor getBuffer hscanStream sscanStream zscanStream sendCommand',
);
Object.assign(Redis, {
  Redis,
  default: Redis,
  Pipeline,
  ReplyError,
  createClient: (...args: unknown[]) => new Redis(...args),
});
fillGaps(Redis, 'ioredis.', 'Cluster Command');
export default Redis;
