/** The ways in which a statement ends early. */
import type { SqlErrorFields } from '../../lib/clients/psql.ts';

/**
 * An error in the words of both servers: PostgreSQL's code and message, and MySQL's as `1146 (42S02): ...`. Without
 * those, we do not know what MySQL does. `missing` is the name that was not found.
 */
export class SqlError extends Error {
  readonly mysql: string | undefined;
  readonly fields: SqlErrorFields;
  readonly missing: string | undefined;

  constructor(code: string, postgres: string, mysql?: string, more: SqlErrorFields & { missing?: string } = {}) {
    super(postgres);
    const { missing, ...fields } = more;
    this.mysql = mysql;
    this.fields = { code, ...fields };
    this.missing = missing;
  }
}

/** Ends a statement that may be valid, but is beyond this subset. The message, if any, names what is lacking. */
export class NotSimulated extends Error {}

/** Ends a statement that has to wait for the transaction of another connection. It is then run again. */
export class Blocked extends Error {
  readonly by: number;
  /** `name` is that of a table which the other transaction creates. */
  readonly lock: 'row' | 'table' | 'name' | 'advisory';

  constructor(by: number, lock: Blocked['lock']) {
    super('blocked');
    this.by = by;
    this.lock = lock;
  }
}

export function unknownDatabase(name: string): SqlError {
  const mysql = `1049 (42000): Unknown database '${name}'`;
  return new SqlError('3D000', `database "${name}" does not exist`, mysql, { missing: name });
}

export function unknownColumn(name: string, table?: string): SqlError {
  const postgres = `column "${name}"${table === undefined ? '' : ` of relation "${table}"`} does not exist`;
  return new SqlError('42703', postgres, `1054 (42S22): Unknown column '${name}' in 'field list'`, { missing: name });
}

export function mysqlSyntaxError(near: string, isMariaDb: boolean): SqlError {
  const server = isMariaDb ? 'MariaDB' : 'MySQL';
  const mysql = `1064 (42000): You have an error in your SQL syntax; check the manual that corresponds to your ${server} server version for the right syntax to use near '${near.slice(0, 80)}' at line 1`;
  return new SqlError('42601', `syntax error at or near "${near.split(/\s/)[0]}"`, mysql);
}
