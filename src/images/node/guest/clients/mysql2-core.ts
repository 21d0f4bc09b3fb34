/** The connections and pools of `mysql2`, with callbacks. They have the defaults, errors and events of its version 3. */
import { EventEmitter } from 'node:events';
import { escapeId, format, escape as literalOf, raw } from 'sql-escaper';
import { coded } from '../core/errors.ts';
import { fillGaps, gap } from '../gaps.ts';
import { type Callback, partsOf } from './common.ts';
import { errorOf, type QueryOptions, resultOf, textOf } from './mysql2-values.ts';
import { Lender } from './pool.ts';
import { SqlConnection } from './sql-connection.ts';

interface Options extends QueryOptions, Partial<Record<'uri' | 'host' | 'user' | 'password' | 'database', string>> {
  port?: number | string;
  connectTimeout?: number;
  multipleStatements?: boolean;
  connectionLimit?: number;
  waitForConnections?: boolean;
  queueLimit?: number;
}

export type Given = Options | string;
type Answered = (error: Error | null, rows?: unknown, fields?: unknown) => void;
type Arguments = [query: string | QueryOptions, values?: unknown, callback?: Answered];

export const escaping = { escape: literalOf, escapeId, format, raw };

function optionsOf(given: Given): Options {
  const options = typeof given === 'string' ? { uri: given } : given;
  if (typeof options.typeCast === 'function' || options.nestTables)
    gap('the options typeCast and nestTables of mysql2');
  return {
    ...(options.uri && partsOf(options.uri)),
    ...Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined)),
  };
}

const callbackOf = ([, values, callback]: Arguments): Answered | undefined =>
  typeof values === 'function' ? (values as Answered) : callback;

let lastThread = 0;

export class Connection extends EventEmitter {
  readonly config: Options;
  readonly threadId = ++lastThread;
  /** Present in a pool. */
  declare release: () => void;
  readonly #connection: SqlConnection;
  #isConnected = false;
  #isClosed = false;
  #hasQueries = false;

  constructor(given: Given) {
    super();
    this.config = optionsOf(given);
    const {
      host,
      port,
      user = '',
      password = '',
      database = '',
      connectTimeout = 10_000,
      multipleStatements,
    } = this.config;
    const login = {
      dialect: 'mysql',
      user: String(user),
      password: String(password),
      database: String(database),
      allowsSeveral: Boolean(multipleStatements),
    } as const;
    const lost = (error: Error, hadQueries: boolean): void => {
      this.#isClosed = true;
      const isReported = this.#isConnected ? hadQueries : this.#hasQueries;
      if (!isReported || this.listenerCount('error') > 0) this.emit('error', error);
    };
    const timer =
      connectTimeout &&
      setTimeout(() => {
        const error = coded('ETIMEDOUT', 'connect ETIMEDOUT', Error, { errorno: 'ETIMEDOUT', syscall: 'connect' });
        this.#connection.close(error);
        lost(error, false);
      }, connectTimeout);
    const closedError = (): Error =>
      coded('PROTOCOL_CONNECTION_LOST', 'Connection lost: The server closed the connection.', Error, { fatal: true });
    this.#connection = new SqlConnection(
      host || 'localhost',
      Number(port) || 3306,
      login,
      { errorOf, closedError, lost },
      (error) => {
        if (timer) clearTimeout(timer);
        if (error) return void Object.assign(error, 'sqlState' in error || { fatal: true });
        this.#isConnected = true;
        this.emit('connect');
      },
    );
  }

  connect(callback?: Callback<Connection>): void {
    if (!callback) return;
    if (this.#isConnected || this.#isClosed)
      return callback(this.#isClosed ? new Error('Connection is closed.') : null, this);
    const finish = (error: Error | null = null): void => {
      this.off('error', finish).off('connect', finish);
      callback(error, this);
    };
    this.on('error', finish).on('connect', finish);
  }

  #run(args: Arguments, isPrepared: boolean): { sql: string } {
    const [query, values] = args;
    const options = {
      ...this.config,
      ...(typeof query === 'string' ? { sql: query } : query),
      ...(typeof values !== 'function' && values !== undefined && { values }),
    };
    const done: Answered = callbackOf(args) ?? ((error) => error && this.emit('error', error));
    const sql = textOf(options, isPrepared);
    this.#hasQueries = true;
    if (this.#isClosed)
      process.nextTick(
        done,
        Object.assign(new Error("Can't add new command when connection is in closed state"), { fatal: true }),
      );
    else
      this.#connection.query(sql, [], (error, outcomes = []) => {
        if (error) return done(Object.assign(error, 'sqlState' in error && { sql: isPrepared ? options.sql : sql }));
        const results = outcomes.map((outcome) => resultOf(outcome, options));
        if (results.length === 1) done(null, ...results[0]!);
        else
          done(
            null,
            results.map(([rows]) => rows),
            results.map(([, fields]) => fields),
          );
      });
    const command = { sql };
    fillGaps(command, "mysql2's Query#", 'on stream');
    return command;
  }

  query(...args: Arguments): object {
    return this.#run(args, false);
  }

  execute(...args: Arguments): object {
    return this.#run(args, true);
  }

  beginTransaction(callback?: Answered): void {
    this.query('START TRANSACTION', undefined, callback);
  }

  commit(callback?: Answered): void {
    this.query('COMMIT', undefined, callback);
  }

  rollback(callback?: Answered): void {
    this.query('ROLLBACK', undefined, callback);
  }

  ping(callback?: Callback<void>): void {
    this.query('', undefined, (error) => callback?.(error));
  }

  /** Waits for the queries before it. */
  end(callback?: Callback<void>): void {
    this.ping(() => {
      this.destroy();
      this.emit('end');
      callback?.(null);
    });
    this.#isClosed = true;
  }

  destroy(): void {
    this.#isClosed = true;
    this.#connection.close(new Error('Connection is closed.'));
  }
}

export class Pool extends EventEmitter {
  readonly config: Options;
  readonly #lender: Lender<Connection>;
  #isClosed = false;

  constructor(given: Given) {
    super();
    const config = (this.config = optionsOf(given));
    const limit = Number(config.connectionLimit ?? 10) || Number.POSITIVE_INFINITY;
    this.#lender = new Lender<Connection>({
      limit,
      close: (connection) => connection.end(),
      open: (done) =>
        new Connection(config).connect((error, connection) => {
          if (error || !connection) return done(error);
          const discard = (): void => this.#lender.discard(connection);
          connection.on('error', discard).once('end', discard);
          connection.release = () => {
            this.emit('release', connection);
            this.#lender.giveBack(connection);
          };
          this.emit('connection', connection);
          done(null, connection);
        }),
    });
    this.#limit = limit;
  }

  readonly #limit: number;

  getConnection(done: Callback<Connection>): void {
    const { waitForConnections = true, queueLimit = 0 } = this.config;
    const { waiting, idle, size } = this.#lender;
    const ahead = waiting.length - idle.length - (this.#limit - size);
    if (this.#isClosed) return process.nextTick(done, new Error('Pool is closed.'));
    if (ahead >= 0 && !waitForConnections) return process.nextTick(done, new Error('No connections available.'));
    if (queueLimit > 0 && ahead >= queueLimit) return done(new Error('Queue limit reached.'));
    this.#lender.borrow((error, connection) => {
      if (connection) this.emit('acquire', connection);
      done(error, connection);
    });
  }

  releaseConnection(connection: Connection): void {
    connection.release();
  }

  #run(method: 'query' | 'execute', args: Arguments): void {
    const [query, values] = args;
    const done: Answered = callbackOf(args) ?? ((error) => error && this.emit('error', error));
    this.getConnection((refusal, connection) => {
      if (!connection) return done(refusal);
      const finish: Answered = (error, rows, fields) => {
        if (error && 'fatal' in error) this.#lender.discard(connection);
        connection.release();
        done(error, rows, fields);
      };
      try {
        connection[method](query, typeof values === 'function' ? undefined : values, finish);
      } catch (error) {
        finish(error as Error);
      }
    });
  }

  query(...args: Arguments): void {
    this.#run('query', args);
  }

  execute(...args: Arguments): void {
    this.#run('execute', args);
  }

  end(callback?: Callback<void>): void {
    this.#isClosed = true;
    this.#lender.end(() => callback?.(null), true);
  }
}

Object.assign(Connection.prototype, escaping);
Object.assign(Pool.prototype, escaping);
fillGaps(Connection.prototype, "mysql2's Connection#", 'prepare unprepare changeUser pause resume reset');
