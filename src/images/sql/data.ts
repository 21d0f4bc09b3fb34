/** The plain data of a SQL server: what its data directory holds, and what it keeps for each connection. */
import type { Node } from '@pgsql/types';
import * as v from 'valibot';
import type { SqlOutcome } from '../../lib/clients/psql.ts';

export type Dialect = 'postgres' | 'mysql';

/**
 * Integers, floats and booleans are numbers, and so are dates and times, in microseconds. Decimals, JSON, arrays and
 * intervals are text.
 */
export type Cell = string | number | null;
/** A row never changes. An update replaces it. */
export type Row = readonly Cell[];

/** `unknown` is the type of a string literal or a parameter, until its use gives it one. */
export type Kind =
  | 'unknown'
  | 'bool'
  | 'int'
  | 'numeric'
  | 'float'
  | 'text'
  | 'enum'
  | 'uuid'
  | 'date'
  | 'time'
  | 'timestamp'
  | 'timestamptz'
  | 'interval'
  | 'json'
  | 'jsonb'
  | 'array';

export interface Type {
  readonly kind: Kind;
  /** As PostgreSQL's messages call it. */
  readonly title: string;
  readonly bits?: number;
  readonly isUnsigned?: boolean;
  /** The most characters or digits. */
  readonly length?: number;
  /** The digits after the point, of a decimal or of seconds. */
  readonly scale?: number;
  readonly labels?: readonly string[];
  readonly element?: Type;
}

export interface Column {
  readonly name: string;
  readonly type: Type;
  readonly isRequired?: boolean;
  readonly default?: Node;
  /** The last number given out. No rollback takes it back. */
  serial?: number;
  /** `GENERATED ALWAYS AS IDENTITY`. */
  readonly isAlwaysSerial?: boolean;
  /** MySQL's `ON UPDATE CURRENT_TIMESTAMP`. */
  readonly isTouched?: boolean;
}

/** `table` is an id. The actions are PostgreSQL's letters: `c` cascades, `n` sets null, and any other refuses. */
export interface Reference {
  readonly table: string;
  readonly columns: readonly string[];
  readonly onDelete: string;
  readonly onUpdate: string;
}

export interface Constraint {
  readonly kind: 'primary' | 'unique' | 'index' | 'foreign' | 'check';
  readonly name: string;
  readonly columns: readonly string[];
  readonly references?: Reference;
  readonly check?: Node;
}

export interface Table {
  /** Names its page files, and stays when the table is renamed. */
  readonly id: string;
  readonly name: string;
  readonly database: string;
  readonly columns: readonly Column[];
  readonly constraints: readonly Constraint[];
  /** Present if it is a view. */
  readonly query?: Node;
  /** The committed rows. The list may grow at its end. Any other change must replace it. */
  rows: Row[];
  /** How many of the first rows are in page files. */
  paged?: number;
}

export const PAGE_ROWS = 64;

export const SERVER_SETTINGS = v.object({
  /** The version that initialized it. */
  version: v.string(),
  /** Connections need no password. */
  trust: v.boolean(),
  /** By user name. */
  passwords: v.record(v.string(), v.string()),
  databases: v.array(v.string()),
  /** The labels of PostgreSQL's enum types, by `DATABASE.NAME`. */
  enums: v.optional(v.record(v.string(), v.array(v.string()))),
  /** The words of skipped definitions. A real server might have a table, column or account of such a name. */
  skipped: v.array(v.string()),
});

/** The contents of a data directory. */
export type ServerData = v.InferOutput<typeof SERVER_SETTINGS> & { tables: Table[] };

/** A transaction's changes to one table. `removed` and `locked` are committed rows, which are known by their values. */
export interface Draft {
  added: Row[];
  removed: Row[];
  locked: Row[];
}

/** What a transaction has changed, by the table's id. */
export interface Changes {
  /** The tables that it has created, altered or dropped. */
  tables: Map<string, Table | null>;
  drafts: Map<string, Draft>;
}

export interface Transaction {
  changes: Changes;
  /** In microseconds since the Unix epoch. */
  readonly startedAt: number;
  /** Who ends it: the statement, the last statement of the request, or the client. */
  scope: 'statement' | 'request' | 'client';
  savepoints: { name: string; changes: Changes }[];
  /** The advisory locks that end with it. */
  locks?: string[];
  /** In PostgreSQL, an error ends all work until the rollback. */
  isAborted?: boolean;
}

export interface Connection {
  readonly id: number;
  readonly user: string;
  database: string;
  transaction?: Transaction;
  /** The connection whose transaction it waits for. */
  waitsFor?: number;
  /** Its advisory locks, each as often as it was taken. */
  locks?: string[];
  lastInsertId?: number;
  /** After `SET FOREIGN_KEY_CHECKS = 0` in MySQL. */
  ignoresForeignKeys?: boolean;
}

/** A request that has not been answered yet. */
export interface Script {
  readonly text: string;
  /** Present if a program's driver has sent it. */
  readonly values?: readonly (string | null)[];
  /** Its driver for MySQL has `multipleStatements`. */
  readonly allowsSeveral?: boolean;
  /** Those of the statements that have run. */
  outcomes: SqlOutcome[];
  notes: string[];
}

/** Quotes a string as an SQL literal. */
export function quote(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}
