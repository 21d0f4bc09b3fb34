/**
 * What a connection sees and changes. Every statement runs in a transaction, whose changes stay private until it commits.
 * A statement that needs a row which another transaction has changed waits for that one.
 * Simplified: MySQL locks only rows, and not the gaps between them.
 */

import {
  type Cell,
  type Changes,
  type Draft,
  PAGE_ROWS,
  type Row,
  type Snapshot,
  type Table,
  type Transaction,
} from '../data.ts';
import { Blocked, NotSimulated } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import {
  countOf,
  entryOf,
  FIRST_OWN,
  indexOf,
  isIn,
  positionIn,
  rowsIn,
  type View,
  versionOf,
  viewOf,
} from './heap.ts';
import { deliver } from './notifications.ts';
import { checkUnchanged, hideEarlierVersions, noteOrigin, takeSnapshot } from './snapshots.ts';
import { shareTable } from './table-locks.ts';

const MAX_ROWS = 500_000;

export function begin({ connection, now }: Session, scope: Transaction['scope']): Transaction {
  return (connection.transaction ??= {
    changes: { tables: new Map(), drafts: new Map() },
    startedAt: now,
    scope,
    savepoints: [],
    settingsBefore: connection.settings,
  });
}

const changesOf = (session: Session): Changes => begin(session, 'statement').changes;

export function copyOf({ tables, drafts, locks, notifications }: Changes): Changes {
  const copied = ({ rows, replaced, removed, locked }: Draft): Draft => ({
    rows: [...rows],
    replaced: [...replaced],
    removed: [...removed],
    locked: [...locked],
  });
  return {
    tables: new Map(tables),
    drafts: new Map([...drafts].map(([id, draft]) => [id, copied(draft)])),
    locks: locks && new Map(locks),
    notifications: notifications && new Map(notifications),
  };
}

export function rollBack(session: Session): void {
  const { connection } = session;
  if (!isMysql(session)) connection.settings = begin(session, 'statement').settingsBefore;
  connection.transaction = undefined;
}

export function commit(session: Session): void {
  const { data, connection, connections } = session;
  const { tables, drafts, notifications } = changesOf(session);
  if (notifications) deliver(session, [...notifications.values()]);
  data.tables = allTables(session);
  connection.transaction = undefined;
  if (tables.size + drafts.size === 0) return;
  const others = [...connections.values()].flatMap(({ transaction }) => transaction ?? []);
  const snapshots = others.flatMap(({ snapshot }) => snapshot ?? []);
  for (const table of data.tables) {
    const draft = drafts.get(table.id);
    if (draft && draft.rows.length + draft.removed.length > 0) {
      apply(table, draft, snapshots);
      if (snapshots.length === 0 && !others.some(({ changes }) => changes.drafts.has(table.id))) vacuum(table);
      session.hasWritten = true;
    }
    // A definition writes the table anew, so no earlier state of it is left.
    if (tables.has(table.id)) for (const snapshot of snapshots) snapshot.set(table.id, versionOf(table));
  }
  if (tables.size > 0) session.hasWritten = true;
}

function apply(table: Table, { rows, replaced, removed }: Draft, snapshots: readonly Snapshot[]): void {
  for (const id of removed) if (id < FIRST_OWN && !isIn(table.removed, id)) table.removed.push(id);
  for (const [i, row] of rows.entries()) {
    if (isIn(removed, FIRST_OWN + i)) continue;
    for (const snapshot of snapshots) noteOrigin(snapshot, table, table.rows.length, replaced[i]!);
    table.rows.push(row);
  }
}

/** Drops the removed rows once they are the majority. That changes the ids, so no transaction may hold any. */
function vacuum(table: Table): void {
  if (table.removed.length <= Math.max(countOf(table), table.rows.length < PAGE_ROWS ? 8 : 0)) return;
  Object.assign(table, { rows: rowsIn(viewOf(table)), removed: [], paged: 0, erased: 0 });
}

/** The tables and views of all databases. */
export function allTables(session: Session): Table[] {
  const { tables } = changesOf(session);
  if (tables.size === 0) return session.data.tables;
  return [
    ...session.data.tables.filter(({ id }) => !tables.has(id)),
    ...[...tables.values()].filter((table) => table !== null),
  ];
}

/** Returns the rows that the current statement reads. */
export function visibleIn(session: Session, table: Table): View {
  const { drafts, tables } = changesOf(session);
  shareTable(session, table);
  if (!session.readsSnapshot || tables.has(table.id)) return viewOf(table, undefined, drafts.get(table.id));
  // The draft keeps others from altering the table.
  const draft = draftOf(session, table);
  return viewOf(table, takeSnapshot(session).get(table.id), draft);
}

export const rowsOf = (session: Session, table: Table): readonly Row[] => rowsIn(visibleIn(session, table));

/** Returns another connection whose changes pass the test. */
export function holderOf(
  { connection, connections }: Session,
  holds: (changes: Changes) => boolean,
): number | undefined {
  for (const { id, transaction } of connections.values())
    if (id !== connection.id && transaction && holds(transaction.changes)) return id;
}

export function waitFor(session: Session, lock: Blocked['lock'], holds: (changes: Changes) => boolean): void {
  const holder = holderOf(session, holds);
  if (holder !== undefined) throw new Blocked(holder, lock);
}

function draftOf(session: Session, table: Table): Draft {
  const { id } = table;
  const { drafts } = changesOf(session);
  if (!drafts.has(id)) {
    shareTable(session, table);
    waitFor(session, 'table', ({ tables }) => tables.has(id));
    drafts.set(id, { rows: [], replaced: [], removed: [], locked: [] });
  }
  return drafts.get(id)!;
}

function idOf(table: Table, { rows }: Draft, row: Row): number {
  return isIn(rows, row) ? FIRST_OWN + positionIn(rows, row) : positionIn(table.rows, row);
}

export const holdsRow =
  (table: Table, row: Row) =>
  ({ drafts }: Changes): boolean => {
    const draft = drafts.get(table.id);
    return draft !== undefined && [draft.removed, draft.locked].some((ids) => isIn(ids, positionIn(table.rows, row)));
  };

/** Waits until a row is free, and returns its id. */
function claim(session: Session, table: Table, row: Row): number {
  const id = idOf(table, draftOf(session, table), row);
  if (id >= FIRST_OWN) return id;
  // A row that has been replaced since the snapshot is nobody's any more.
  if (!isIn(table.removed, id)) waitFor(session, 'row', holdsRow(table, row));
  checkUnchanged(session, table, id);
  return id;
}

export function lockRow(session: Session, table: Table, row: Row): void {
  draftOf(session, table).locked.push(claim(session, table, row));
}

/** `old` is the row that it replaces. */
export function addRow(session: Session, table: Table, row: Row, old?: Row): void {
  const draft = draftOf(session, table);
  const oldId = old ? idOf(table, draft, old) : -1;
  draft.replaced.push(draft.replaced[oldId - FIRST_OWN] ?? oldId);
  if (countOf(table) + draft.rows.push(row) > MAX_ROWS) throw new NotSimulated(`a table of more than ${MAX_ROWS} rows`);
  hideEarlierVersions(session, table, draft, row);
}

export function removeRow(session: Session, table: Table, row: Row): void {
  const draft = draftOf(session, table);
  const id = claim(session, table, row);
  draft.removed.push(id);
  hideEarlierVersions(session, table, draft, row, id);
}

/**
 * Returns the latest rows with these values in these columns, whatever the snapshot. It waits for a transaction that
 * adds or removes such a row.
 */
export function rowsWith(session: Session, table: Table, places: readonly number[], values: readonly Cell[]): Row[] {
  if (values.includes(null)) return [];
  const key = { places, ignoresCase: isMysql(session) };
  const entry = entryOf(values, key);
  const committed = [...(indexOf(table, key).get(entry) ?? [])];
  const seenBy = (draft: Draft | undefined): Row[] => [
    ...committed.filter((id) => !draft || !isIn(draft.removed, id)).map((id) => table.rows[id]!),
    ...[...((draft && indexOf(draft, key, FIRST_OWN).get(entry)) ?? [])].map((id) => draft!.rows[id - FIRST_OWN]!),
  ];
  waitFor(session, 'row', ({ drafts }) => seenBy(drafts.get(table.id)).length !== committed.length);
  return seenBy(changesOf(session).drafts.get(table.id));
}

/** Creates, alters or drops a table. `table` has all the rows that the connection is to see. */
export function define(session: Session, id: string, table: Table | null): void {
  waitFor(session, 'table', ({ tables, drafts }) => tables.has(id) || drafts.has(id));
  const { tables, drafts } = changesOf(session);
  drafts.delete(id);
  tables.set(id, table && { ...table, removed: [], paged: 0, erased: 0 });
}
