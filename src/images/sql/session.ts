/** What the statements of one request see of their server. */
import type { SqlNotice, SqlResult } from '../../lib/clients/psql.ts';
import type { Cell, Connection, Dialect, Script, ServerData, Settings, Type } from './data.ts';
import { NotSimulated } from './errors.ts';

export interface Session {
  readonly dialect: Dialect;
  readonly isMariaDb: boolean;
  /** Tells this server's tables from those of others in the same process. */
  readonly server: string;
  readonly data: ServerData;
  /** The server's flags, with its version, host name and port. */
  readonly settings: Settings;
  /** The flags alone, which `SET GLOBAL` changes. */
  readonly flags: Record<string, string>;
  readonly connection: Connection;
  readonly connections: ReadonlyMap<number, Connection>;
  readonly script: Script;
  /** In microseconds since the Unix epoch. */
  readonly now: number;
  /** In seconds. */
  readonly uptime: number;
  /** Returns a number from 0 to 1. */
  random(): number;
  /** True while the init files run. */
  readonly isInit: boolean;
  /** True in a recorded past, where databases shared their tables, and init files were hardly checked. */
  readonly isLenient: boolean;
  /** True in a recorded past, where no script failed on a statement that is not simulated. */
  readonly skipsGaps: boolean;
  /** True in a recorded past, where readers locked no table, and parameters and ranges were checked less. */
  readonly hasLooseRules: boolean;
  /** Of PostgreSQL's current statement: the types so far, and the parameters that have been used without one. */
  parameters?: { types: Map<number, Type>; untyped: Set<number> };
  /** The functions that the current statement lends to SQLite. */
  calls: ((...args: Cell[]) => Cell)[];
  /** What the server is to do for other connections: end a statement or a session, or send notifications. */
  readonly signals: { id: number; kind: 'cancel' | 'terminate' | 'notify' }[];
  /** The current statement reads the transaction's snapshot, and not the latest rows. */
  readsSnapshot?: boolean;
  /** The work so far, in steps of SQLite's virtual machine. */
  steps: number;
  /** The seconds that `pg_sleep` has asked for in the current statement. */
  sleep: number;
  /** Set when the data may have changed. */
  hasWritten?: true;
}

export const MAX_STEPS = 10_000_000;

/** Up to this much work, a query takes no time. More takes time, so that a program cannot repeat it without end. */
const FREE_STEPS = 500_000;
export const MICROS_PER_STEP = 0.5;

export const microsFor = (steps: number): number => (steps > FREE_STEPS ? Math.round(steps * MICROS_PER_STEP) : 0);

/** Counts work, and ends a request that does too much of it. */
export function spend(session: Session, steps: number): void {
  session.steps += steps;
  if (session.steps > MAX_STEPS) throw new NotSimulated('a query that needs this much work');
}

export const isMysql = ({ dialect }: Session): boolean => dialect === 'mysql';

export const ignoresForeignKeys = ({ connection }: Session): boolean => connection.settings.foreign_key_checks === '0';

export function done(tag: string, ...notices: SqlNotice[]): SqlResult {
  return { tag, columns: [], rows: [], ...(notices.length > 0 && { notices }) };
}

/** For `IF EXISTS` and `IF NOT EXISTS`. */
export const skipping = (reason: string, code = '00000'): SqlNotice => ({
  severity: 'NOTICE',
  code,
  message: `${reason}, skipping`,
});
