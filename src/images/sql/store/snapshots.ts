/**
 * REPEATABLE READ, under which a transaction reads the rows as they were at its first query. PostgreSQL refuses to
 * change a row that is no longer the latest. MySQL's writes and locking reads use the latest rows instead, and its plain
 * reads then see those changes on top of the snapshot. Sources: PostgreSQL's manual, "Transaction Isolation", and
 * MySQL's, "Consistent Nonlocking Reads".
 */
import type { Draft, Row, Snapshot, Table } from '../data.ts';
import { SqlError } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import { settingOf } from '../settings.ts';
import { entryOfRow, isIn, versionOf } from './heap.ts';

export function takeSnapshot({ connection, data }: Session): Snapshot {
  return (connection.transaction!.snapshot ??= new Map(data.tables.map((table) => [table.id, versionOf(table)])));
}

/** Returns nothing for a table that the transaction has defined itself. */
function seenVersion({ connection: { transaction } }: Session, { id }: Table): ReturnType<Snapshot['get']> {
  return transaction!.changes.tables.has(id) ? undefined : transaction!.snapshot?.get(id);
}

/** Refuses a committed row that another transaction has written since the snapshot, if the server does so. */
export function checkUnchanged(session: Session, table: Table, id: number): void {
  const version = seenVersion(session, table);
  if (!version || (id < version.rows && !isIn(table.removed, id))) return;
  if (isMysql(session) && settingOf(session, 'innodb_snapshot_isolation') !== '1') return;
  throw new SqlError(
    '40001',
    'could not serialize access due to concurrent update',
    `1020 (HY000): Record has changed since last read in table '${table.name}'; try restarting transaction`,
  );
}

/** Tells another transaction's snapshot that the new row `id` replaces the row `replaced`, which is -1 for an insert. */
export function noteOrigin(snapshot: Snapshot, table: Table, id: number, replaced: number): void {
  const version = snapshot.get(table.id);
  if (!version || replaced < 0) return;
  const origin = replaced < version.rows ? replaced : version.origins?.get(replaced);
  if (origin !== undefined) (version.origins ??= new Map()).set(id, origin);
}

/**
 * Once a transaction of MySQL writes a row, it no longer sees the version in its snapshot. InnoDB knows a row by its
 * primary key, or else by a hidden number that stays through updates. `id` is given for a row that is being removed.
 */
export function hideEarlierVersions(session: Session, table: Table, draft: Draft, row: Row, id = -1): void {
  const version = isMysql(session) ? seenVersion(session, table) : undefined;
  if (!version) return;
  const primary = table.constraints.find(({ kind }) => kind === 'primary');
  const places = primary?.columns.map((name) => table.columns.findIndex((column) => column.name === name));
  const key = places && { places, ignoresCase: true };
  const isSame = (other: number): boolean =>
    key ? entryOfRow(table.rows[other]!, key) === entryOfRow(row, key) : other === version.origins?.get(id);
  for (const other of table.removed.slice(version.removed))
    if (other < version.rows && isSame(other)) draft.removed.push(other);
}
