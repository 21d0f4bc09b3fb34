/** The package `pg`, with the defaults, errors and events of its version 8. */
import { EventEmitter } from 'node:events';
import { fillGaps, gap } from '../gaps.ts';
import { type Callback, partsOf, settled } from './common.ts';
import { parameterOf, Result, types } from './pg-values.ts';
import { Lender } from './pool.ts';
import { type Failure, SqlConnection } from './sql-connection.ts';

interface Options extends Partial<Record<'connectionString' | 'host' | 'user' | 'database' | 'sslmode', string>> {
  port?: number | string;
  password?: unknown;
  ssl?: unknown;
  connectionTimeoutMillis?: number;
  query_timeout?: number;
  max?: number;
  idleTimeoutMillis?: number;
  allowExitOnIdle?: boolean;
}

type Query = string | { text: string; values?: unknown; rowMode?: string; submit?: unknown };
type Answer = Result | Result[];

class DatabaseError extends Error {
  static {
    DatabaseError.prototype.name = 'error';
  }

  constructor({ message, severity, code, detail, position, table, column, constraint }: Failure) {
    super(message);
    Object.assign(this, {
      severity,
      code,
      detail,
      position,
      schema: table && 'public',
      table,
      column,
      constraint,
    });
  }
}

class Client extends EventEmitter {
  readonly host: string;
  readonly port: number;
  readonly user: string | undefined;
  readonly database: string | undefined;
  /** Present while a pool has lent it. */
  declare release: (error?: unknown) => void;
  readonly #options: Options;
  #connection: SqlConnection | undefined;
  #state: 'new' | 'connecting' | 'open' | 'broken' | 'ended' = 'new';
  /** Queries wait for the login. */
  readonly #early: (() => void)[] = [];

  constructor(given: Options | string = {}) {
    super();
    const { env } = process;
    const options = typeof given === 'string' ? { connectionString: given } : given;
    const { connectionString: url } = options;
    // The real package takes a text without a scheme for the name of a database on the host `base`.
    const parts = url && (/^\w+:/.test(url) ? partsOf(url) : { host: 'base', database: url });
    this.#options = {
      ...options,
      ...(parts && { host: '', port: '', user: '', password: '', database: '', ...parts }),
    };
    this.host = this.#options.host || env.PGHOST || 'localhost';
    this.port = Number.parseInt(String(this.#options.port || env.PGPORT || 5432), 10);
    this.user = this.#options.user || env.PGUSER || env.USER;
    this.database = this.#options.database || env.PGDATABASE || this.user;
  }

  connect(callback?: Callback<Client>): Promise<Client> | undefined {
    return settled(callback, (done) => {
      if (this.#state !== 'new')
        return process.nextTick(done, new Error('Client has already been connected. You cannot reuse a client.'));
      const { ssl, sslmode = process.env.PGSSLMODE, connectionTimeoutMillis: limit } = this.#options;
      const password = this.#options.password || process.env.PGPASSWORD;
      if (typeof password === 'function') gap('a function as the password of pg');
      const login = {
        dialect: 'postgres',
        user: this.user ?? '',
        database: this.database ?? '',
        password: typeof password === 'string' ? password : '',
      } as const;
      const timer = limit ? setTimeout(() => this.#connection!.close(new Error('timeout expired')), limit) : undefined;
      const driver = {
        errorOf: (failure: Failure) => new DatabaseError(failure),
        closedError: () => new Error('Connection terminated unexpectedly'),
        lost: (error: Error) => this.#lose(error),
      };
      /** The server has answered, but the real package would have failed before. */
      const earlierError = (code: unknown): Error | null => {
        if ((ssl && ssl !== 'false') || /^(require|prefer|verify|no-verify)/.test(sslmode ?? ''))
          return new Error('The server does not support SSL connections');
        if (!this.user)
          return new DatabaseError({
            ok: false,
            severity: 'FATAL',
            code: '28000',
            message: 'no PostgreSQL user name specified in startup packet',
          });
        return code === '28P01' && typeof password !== 'string'
          ? new Error('SASL: SCRAM-SERVER-FIRST-MESSAGE: client password must be a string')
          : null;
      };
      this.#state = 'connecting';
      this.#connection = new SqlConnection(this.host, this.port, login, driver, (given) => {
        clearTimeout(timer);
        const error =
          !given || given instanceof DatabaseError
            ? (earlierError((given as { code?: string } | null)?.code) ?? given)
            : given;
        this.#state = error ? 'broken' : 'open';
        if (error) this.#connection!.close(error);
        else this.emit('connect');
        for (const send of this.#early.splice(0)) send();
        done(error, error ? undefined : this);
      });
    });
  }

  #lose(error: Error): void {
    if (this.#state !== 'open') return;
    this.#state = 'broken';
    this.emit('error', error);
    this.emit('end');
  }

  query(query: Query, given?: unknown, last?: Callback<Answer>): Promise<Answer> | undefined {
    if (query === null || query === undefined) throw new TypeError('Client was passed a null or undefined query');
    const config = typeof query === 'string' ? { text: query } : query;
    if (config.submit) gap('cursors and streams of pg');
    const [values = config.values ?? [], callback] =
      typeof given === 'function' ? [undefined, given as Callback<Answer>] : [given ?? undefined, last];
    return settled(callback, (done) => {
      const fail = (message: string): void => process.nextTick(done, new Error(message));
      const send = (): void => {
        if (this.#state === 'ended') return fail('Client was closed and is not queryable');
        if (this.#state === 'broken') return fail('Client has encountered a connection error and is not queryable');
        if (!Array.isArray(values)) return fail('Query values must be an array');
        if (typeof config.text !== 'string')
          return fail('A query must have either text or a name. Supplying neither is unsupported.');
        let finish = done;
        const limit = this.#options.query_timeout;
        const timer =
          limit &&
          setTimeout(() => {
            finish = () => {};
            done(new Error('Query read timeout'));
          }, limit);
        this.#connection!.query(config.text, values.map(parameterOf), (error, outcomes) => {
          if (timer) clearTimeout(timer);
          const results = outcomes?.map((outcome) => new Result(outcome, config.rowMode === 'array'));
          finish(error, results?.length === 1 ? results[0] : results);
        });
      };
      if (this.#state === 'new' || this.#state === 'connecting') this.#early.push(send);
      else send();
    });
  }

  end(callback?: Callback<void>): Promise<void> | undefined {
    const wasOpen = this.#state === 'open';
    this.#state = 'ended';
    this.#connection?.close(new Error('Connection terminated'));
    if (wasOpen) setImmediate(() => this.emit('end'));
    return settled(callback, (done) => setImmediate(done, null));
  }

  ref(): void {
    this.#connection?.socket.ref();
  }

  unref(): void {
    this.#connection?.socket.unref();
  }

  escapeIdentifier = escapeIdentifier;
  escapeLiteral = escapeLiteral;
}

const escapeIdentifier = (name: string): string => `"${name.replaceAll('"', '""')}"`;
const escapeLiteral = (text: string): string => `${text.includes('\\') ? ' E' : ''}'${text.replace(/['\\]/g, '$&$&')}'`;

class Pool extends EventEmitter {
  readonly options: Options;
  ending = false;
  ended = false;
  readonly #lender: Lender<Client>;
  readonly #idleTimers = new Map<Client, NodeJS.Timeout>();
  /** The clients whose connections have ended. */
  readonly #broken = new WeakSet<Client>();
  /** Its listener on each client while that is not lent. A lent client's error is the program's to handle. */
  readonly #watchers = new WeakMap<Client, (error: Error) => void>();

  constructor(options: Options = {}) {
    super();
    this.options = {
      idleTimeoutMillis: 10_000,
      ...(typeof options === 'object' && options),
      max: Number(options.max) || 10,
    };
    this.#lender = new Lender<Client>({
      limit: this.options.max!,
      open: (done) => this.#open(done),
      close: (client) => {
        clearTimeout(this.#idleTimers.get(client));
        this.#idleTimers.delete(client);
        client.end(() => this.emit('remove', client));
      },
    });
  }

  get totalCount(): number {
    return this.#lender.size;
  }

  get idleCount(): number {
    return this.#lender.idle.length;
  }

  get waitingCount(): number {
    return this.#lender.waiting.length;
  }

  #open(done: Callback<Client>): void {
    const client = new Client(this.options);
    client.once('end', () => this.#broken.add(client));
    this.#watchers.set(client, (error) => {
      this.#lender.discard(client);
      this.emit('error', Object.assign(error, { client }), client);
    });
    client.connect((error) => {
      if (error?.message === 'timeout expired')
        return done(new Error('Connection terminated due to connection timeout', { cause: error }));
      if (!error) this.emit('connect', client);
      done(error, client);
    });
  }

  connect(
    callback?: (error: Error | null, client?: Client, release?: () => void) => void,
  ): Promise<Client> | undefined {
    return settled<Client>(
      callback && ((error, client) => callback(error, client, client?.release ?? (() => {}))),
      (done) => {
        if (this.ending) return done(new Error('Cannot use a pool after calling end on the pool'));
        const { waiting } = this.#lender;
        const limit = this.options.connectionTimeoutMillis;
        const timer =
          limit &&
          setTimeout(() => {
            if (!waiting.includes(lend)) return;
            waiting.splice(waiting.indexOf(lend), 1);
            done(new Error('timeout exceeded when trying to connect'));
          }, limit);
        const lend: Callback<Client> = (error, client) => {
          if (timer) clearTimeout(timer);
          done(error, error ? undefined : this.#lend(client!));
        };
        this.#lender.borrow(lend);
      },
    );
  }

  #lend(client: Client): Client {
    const { idleTimeoutMillis, allowExitOnIdle } = this.options;
    const watcher = this.#watchers.get(client)!;
    let isReleased = false;
    clearTimeout(this.#idleTimers.get(client));
    client.off('error', watcher).ref();
    client.release = (error) => {
      if (isReleased) throw new Error('Release called on client which has already been released to the pool.');
      isReleased = true;
      client.on('error', watcher);
      this.emit('release', error, client);
      if (error || this.#broken.has(client)) return this.#lender.discard(client);
      if (idleTimeoutMillis)
        this.#idleTimers.set(
          client,
          setTimeout(() => this.#lender.discard(client), idleTimeoutMillis),
        );
      if (allowExitOnIdle) for (const handle of [client, this.#idleTimers.get(client)]) handle?.unref();
      this.#lender.giveBack(client);
    };
    this.emit('acquire', client);
    return client;
  }

  query(query: Query, given?: unknown, last?: Callback<Answer>): Promise<Answer> | undefined {
    const [values, callback] = typeof given === 'function' ? [undefined, given as Callback<Answer>] : [given, last];
    return settled(callback, (done) =>
      this.connect((refusal, client) => {
        if (!client) return done(refusal);
        const finish: Callback<Answer> = (error, result) => {
          client.release(error);
          // Unlike a client, a pool reports no error as undefined.
          done(error ?? (undefined as never), result);
        };
        try {
          client.query(query, values, finish);
        } catch (error) {
          finish(error as Error);
        }
      }),
    );
  }

  end(callback?: Callback<void>): Promise<void> | undefined {
    return settled(callback, (done) => {
      if (this.ending) return done(new Error('Called end on pool more than once'));
      this.ending = true;
      this.#lender.end(() => {
        this.ended = true;
        done(null);
      }, false);
    });
  }
}

const pg = { Client, Pool, DatabaseError, Result, types, escapeIdentifier, escapeLiteral };
fillGaps(pg, 'pg.', 'Connection Query TypeOverrides defaults');
export default pg;
