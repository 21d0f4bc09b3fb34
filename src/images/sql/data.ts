/** The plain data of a SQL server: what its data directory holds, and what it keeps for each connection. */
import type { Node } from '@pgsql/types';
import * as v from 'valibot';
import type { SqlOutcome, SqlResult } from '../../lib/clients/psql.ts';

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
  /** A float of four bytes. */
  readonly isSingle?: boolean;
  /** The last second of MySQL's `TIMESTAMP`, whose first is 1. */
  readonly lastSecond?: number;
  /** The digits that MySQL shows of an integer. Programs take 1 for a boolean. */
  readonly width?: number;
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

/** Rows, of which some have been removed since. Both lists may grow at their end. Any other change must replace both. */
export interface Heap {
  rows: Row[];
  /** The ids of those rows. */
  removed: number[];
}

/** The lengths of a heap's lists at some time. */
export interface Version {
  rows: number;
  removed: number;
}

/** Its heap has the committed rows. */
export interface Table extends Heap {
  /** Names its page files, and stays when the table is renamed. */
  readonly id: string;
  readonly name: string;
  readonly database: string;
  readonly columns: readonly Column[];
  readonly constraints: readonly Constraint[];
  /** Present if it is a view. */
  readonly query?: Node;
  /** How many of the first rows are in page files. */
  paged?: number;
  /** How many of the first removals the page files know of. */
  erased?: number;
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

/** A transaction's changes to one table: the rows that it has added, and the ids of any that it has removed or locked. */
export interface Draft extends Heap {
  /** For each added row, the id of the committed row that it replaces, or -1. */
  replaced: number[];
  locked: number[];
}

/** The version of each table that a transaction reads. `origins` leads from a later row to the one that it sees. */
export type Snapshot = Map<string, Version & { origins?: Map<number, number> }>;

/** By name. A change replaces the object. */
export type Settings = Readonly<Record<string, string>>;

/** What a transaction has changed, by the table's id. */
export interface Changes {
  /** The tables that it has created, altered or dropped. */
  tables: Map<string, Table | null>;
  drafts: Map<string, Draft>;
  locks?: Map<string, 'shared' | 'exclusive'>;
  /** By their channel and payload. */
  notifications?: Map<string, Notification>;
}

export interface Notification {
  /** The id of a connection. */
  readonly sender: number;
  readonly channel: string;
  readonly payload: string;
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
  /** Whether its isolation level is REPEATABLE READ, once that is settled. Otherwise it is READ COMMITTED. */
  isRepeatable?: boolean;
  hasQueried?: boolean;
  snapshot?: Snapshot;
  /** Those of PostgreSQL's `SET LOCAL`. */
  settings?: Settings;
  /** The connection's, to which PostgreSQL's rollback returns. */
  readonly settingsBefore: Settings;
}

/** The id of the connection that runs an init file, all at once. */
export const INIT_FILE = -1;

export interface Connection {
  readonly id: number;
  /** Empty before the login. */
  user: string;
  database: string;
  settings: Settings;
  /** Those that it has started with. */
  defaults: Settings;
  /** After MySQL's `SET TRANSACTION`. */
  isNextRepeatable?: boolean;
  transaction?: Transaction;
  /** The connection whose transaction it waits for. */
  waitsFor?: number;
  /** The table that it waits for. `queued` means that only a waiting definition is in its way. */
  wantedLock?: { id: string; mode: 'shared' | 'exclusive' | 'queued' };
  /** Its advisory locks, each as often as it was taken. */
  locks?: string[];
  /** Those that it listens to, and what has not been sent to its client yet. */
  channels?: Set<string>;
  notifications?: Notification[];
  lastInsertId?: number;
}

/** A request that has not been answered yet. */
export interface Script {
  readonly text: string;
  /** Present if a program's driver has sent it. */
  readonly values?: readonly (string | null)[];
  /** The name of PostgreSQL's prepared statement, if it is one. */
  readonly prepared?: string;
  /** Its driver for MySQL has `multipleStatements`. */
  readonly allowsSeveral?: boolean;
  /** Those of the statements that have run. */
  outcomes: SqlOutcome[];
  notes: string[];
  /** psql's `ON_ERROR_STOP`, if the script has set it. */
  stopsOnError?: boolean;
  /** Present while the next statement waits or sleeps. */
  pause?: Pause;
  /** A client has asked to end the statement that waits or sleeps. */
  isCancelled?: boolean;
}

/** Its times are in microseconds since the Unix epoch. */
export interface Pause {
  /** When the statement began. */
  readonly since: number;
  /** When it ends, or runs out of time. */
  readonly until: number;
  /** The connection that it waits for, and since when. */
  readonly blocked?: { by: number; since: number };
  /** A statement that sleeps has run already. */
  readonly ran?: { result: SqlResult; before: Changes; endsAt: number };
  /** It has waited for a transaction that creates a table of the same name. */
  readonly isRival?: boolean;
}

/** Quotes a string as an SQL literal. */
export function quote(text: string): string {
  return `'${text.replaceAll("'", "''")}'`;
}
