/** The package `mysql2`. */
import { fillGaps } from '../gaps.ts';
import { Connection, escaping, type Given, Pool } from './mysql2-core.ts';
import { PromiseConnection, PromisePool } from './mysql2-promise.ts';

Reflect.set(Connection.prototype, 'promise', function (this: Connection) {
  return new PromiseConnection(this);
});
Reflect.set(Pool.prototype, 'promise', function (this: Pool) {
  return new PromisePool(this);
});

const mysql = {
  ...escaping,
  Connection,
  Pool,
  createConnection: (options: Given) => new Connection(options),
  createPool: (options: Given) => new Pool(options),
};
fillGaps(mysql, 'mysql2.', 'createPoolCluster createServer Types Charsets');
export default mysql;
