/** The package `mysql2/promise`. */
import { fillGaps } from '../gaps.ts';
import { type Callback, settled } from './common.ts';
import { Connection, escaping, type Given, Pool } from './mysql2-core.ts';

type Core = Connection | Pool;

/** Calls a method that takes a callback last. */
function promised(core: Core, method: string, args: unknown[]): Promise<unknown[]> {
  return new Promise((resolve, reject) => {
    const done = (error: Error | null, ...results: unknown[]): void => (error ? reject(error) : resolve(results));
    Reflect.apply(Reflect.get(core, method), core, [...args, done]);
  });
}

/** What a connection and a pool have in common. */
class Promising {
  readonly #core: Core;

  constructor(core: Core) {
    this.#core = core;
  }

  get config(): object {
    return this.#core.config;
  }

  #run(method: string, query: unknown, values: unknown): Promise<unknown[]> {
    if (typeof values === 'function') throw new Error('Callback function is not available with promise clients.');
    return promised(this.#core, method, [query, values]);
  }

  query(query: unknown, values?: unknown): Promise<unknown[]> {
    return this.#run('query', query, values);
  }

  execute(query: unknown, values?: unknown): Promise<unknown[]> {
    return this.#run('execute', query, values);
  }

  async end(): Promise<void> {
    await promised(this.#core, 'end', []);
  }
}

for (const method of ['on', 'once', 'off', 'addListener', 'removeListener'] as const)
  Reflect.set(
    Promising.prototype,
    method,
    function (this: { connection?: Core; pool?: Core }, event: string, listener: () => void) {
      (this.connection ?? this.pool)![method](event, listener);
      return this;
    },
  );
Object.assign(Promising.prototype, escaping);

export class PromiseConnection extends Promising {
  readonly connection: Connection;

  constructor(connection: Connection) {
    super(connection);
    this.connection = connection;
  }

  get threadId(): number {
    return this.connection.threadId;
  }

  release(): void {
    this.connection.release();
  }

  destroy(): void {
    this.connection.end();
  }
}

for (const method of ['connect', 'ping', 'beginTransaction', 'commit', 'rollback'])
  Reflect.set(PromiseConnection.prototype, method, async function (this: PromiseConnection) {
    await promised(this.connection, method, []);
  });
fillGaps(PromiseConnection.prototype, "mysql2's Connection#", 'prepare unprepare changeUser pause resume reset');

export class PromisePool extends Promising {
  readonly pool: Pool;

  constructor(pool: Pool) {
    super(pool);
    this.pool = pool;
  }

  async getConnection(): Promise<PromiseConnection> {
    const [connection] = await promised(this.pool, 'getConnection', []);
    return new PromiseConnection(connection as Connection);
  }

  releaseConnection(connection: PromiseConnection): void {
    connection.release();
  }
}

const mysql = {
  ...escaping,
  PromiseConnection,
  PromisePool,
  createPool: (options: Given) => new PromisePool(new Pool(options)),
  createConnection: (options: Given) =>
    settled(undefined, (done: Callback<PromiseConnection>) => {
      const connection = new Connection(options);
      // As in the real package, this listener stays, and so swallows the first later error.
      connection.once('error', done).once('connect', () => done(null, new PromiseConnection(connection)));
    }),
};
fillGaps(mysql, 'mysql2/promise.', 'createPoolCluster Types Charsets');
export default mysql;
