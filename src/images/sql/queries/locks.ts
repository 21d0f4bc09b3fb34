/** The locks that a query takes: on its rows with `FOR UPDATE`, and PostgreSQL's advisory locks. */
import type { SelectStmt } from '@pgsql/types';
import type { Connection, Row, Type } from '../data.ts';
import { Blocked, SqlError } from '../errors.ts';
import type { Session } from '../session.ts';
import { mirrorOf } from '../store/mirror.ts';
import { holderOf, holdsRow, lockRow } from '../store/transactions.ts';
import { all, lacking } from '../syntax/parse.ts';
import { LOCK_TIMEOUT } from '../timeouts.ts';
import { BIGINT, BOOL, TEXT } from '../values/types.ts';
import type { Query, Scope } from './scope.ts';
import type { Definition } from './signatures.ts';
import { cast, run, volatile } from './terms.ts';

/** Runs a query without its limits, and then takes and locks the rows within them. Simplified: `FOR SHARE` locks as much. */
export function lockedRows(
  node: SelectStmt,
  { fields, sql, scope }: Query & { scope: Scope },
  [limit, offset]: [number, number],
): Row[] {
  const { session, sources } = scope;
  const policy = all('LockingClause', node.lockingClause)[0]?.waitPolicy;
  if (!sources[0]?.stored || sources[1] || node.groupClause || node.distinctClause) lacking('this form of FOR UPDATE');
  const { table, alias } = sources[0].stored;
  const found = run(session, sql([...fields, { sql: `${alias}.rowid`, type: BIGINT }]));
  const { rows } = mirrorOf(session, table);
  const stored = (row: Row): Row[] => [rows.get(Number(row.at(-1)))].filter((one) => one !== undefined);
  const isFree = (row: Row): boolean => holderOf(session, holdsRow(table, row)) === undefined;
  const taken = found
    .filter((row) => policy !== 'LockWaitSkip' || stored(row).every(isFree))
    .slice(offset, limit < 0 ? undefined : offset + limit);
  if (policy === 'LockWaitError' && !taken.flatMap(stored).every(isFree))
    throw new SqlError(
      '55P03',
      `could not obtain lock on row in relation "${table.name}"`,
      session.isMariaDb
        ? LOCK_TIMEOUT.mysql
        : '3572 (HY000): Statement aborted because lock(s) could not be acquired immediately and NOWAIT is set.',
    );
  for (const row of taken.flatMap(stored)) lockRow(session, table, row);
  return taken;
}

const advisory =
  (type: Type, act: (session: Session, key: string) => string | number): Definition =>
  (session, args) =>
    volatile(
      session,
      type,
      args.map((arg) => cast(session, arg, BIGINT)),
      (...cells) => act(session, `${session.connection.database} ${cells}`),
    );

const holds = ({ locks, transaction }: Connection, key: string): boolean =>
  [...(locks ?? []), ...(transaction?.locks ?? [])].includes(key);

const acquire = (until: 'unlock' | 'commit', waits: boolean): Definition =>
  advisory(waits ? TEXT : BOOL, ({ connection, connections }, key) => {
    const holder = [...connections.values()].find((other) => other.id !== connection.id && holds(other, key));
    if (holder && waits) throw new Blocked(holder.id, 'advisory');
    if (!holder) ((until === 'commit' ? connection.transaction! : connection).locks ??= []).push(key);
    return waits ? '' : Number(!holder);
  });

export const ADVISORY_LOCKS: Record<string, Definition> = {
  pg_advisory_lock: acquire('unlock', true),
  pg_try_advisory_lock: acquire('unlock', false),
  pg_advisory_xact_lock: acquire('commit', true),
  pg_try_advisory_xact_lock: acquire('commit', false),
  pg_advisory_unlock: advisory(BOOL, ({ connection: { locks = [] } }, key) =>
    locks.includes(key) ? locks.splice(locks.indexOf(key), 1).length : 0,
  ),
};
