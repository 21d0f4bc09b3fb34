/**
 * What a connection sees and changes. Every statement runs in a transaction, whose changes stay private until it commits.
 * A statement that needs a row which another transaction has changed waits for that one.
 * Simplified: the isolation level is always READ COMMITTED.
 */
import { type Cell, type Changes, type Draft, PAGE_ROWS, type Row, type Table, type Transaction } from '../data.ts';
import { Blocked, NotSimulated } from '../errors.ts';
import { isMysql, type Session, spend } from '../session.ts';
import { folded, hasRow, rowsLike } from './row-index.ts';

const MAX_ROWS = 500_000;
const STEPS_PER_MOVED_ROW = 10;

export function begin({ connection, now }: Session, scope: Transaction['scope']): Transaction {
  return (connection.transaction ??= {
    changes: { tables: new Map(), drafts: new Map() },
    startedAt: now,
    scope,
    savepoints: [],
  });
}

const changesOf = (session: Session): Changes => begin(session, 'statement').changes;

export function copyOf({ tables, drafts }: Changes): Changes {
  const copied = ({ added, removed, locked }: Draft): Draft => ({
    added: [...added],
    removed: [...removed],
    locked: [...locked],
  });
  return { tables: new Map(tables), drafts: new Map([...drafts].map(([id, draft]) => [id, copied(draft)])) };
}

export function commit(session: Session): void {
  const { data, connection } = session;
  const { tables, drafts } = changesOf(session);
  data.tables = allTables(session);
  for (const [id, { added, removed }] of drafts) {
    const table = data.tables.find((one) => one.id === id);
    if (!table || added.length + removed.length === 0) continue;
    if (removed.length > 0) {
      const kept = without(table.rows, removed);
      const firstChanged = table.rows.findIndex((row, i) => row !== kept[i]);
      table.paged = Math.min(table.paged ?? 0, firstChanged - (firstChanged % PAGE_ROWS));
      table.rows = kept;
      session.steps += STEPS_PER_MOVED_ROW * kept.length;
    }
    for (const row of added) table.rows.push(row);
    session.hasWritten = true;
  }
  if (tables.size > 0) session.hasWritten = true;
  connection.transaction = undefined;
}

/** Of rows with equal values, it drops as many as `removed` has. */
function without(rows: readonly Row[], removed: readonly Row[]): Row[] {
  const counts = new Map<string, number>();
  for (const text of removed.map((row) => JSON.stringify(row))) counts.set(text, (counts.get(text) ?? 0) + 1);
  const firstCells = new Set(removed.map((row) => row[0]));
  return rows.filter((row) => {
    if (!firstCells.has(row[0])) return true;
    const text = JSON.stringify(row);
    const count = counts.get(text) ?? 0;
    counts.set(text, count - 1);
    return count <= 0;
  });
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

export function rowsOf(session: Session, table: Table): readonly Row[] {
  const draft = changesOf(session).drafts.get(table.id);
  if (draft) spend(session, table.rows.length + draft.added.length);
  return draft ? [...without(table.rows, draft.removed), ...draft.added] : table.rows;
}

/** Returns another connection whose changes pass the test. */
export function holderOf(
  { connection, connections }: Session,
  holds: (changes: Changes) => boolean,
): number | undefined {
  for (const { id, transaction } of connections.values())
    if (id !== connection.id && transaction && holds(transaction.changes)) return id;
}

export function waitFor(session: Session, holds: (changes: Changes) => boolean): void {
  const holder = holderOf(session, holds);
  if (holder !== undefined) throw new Blocked(holder);
}

function draftOf(session: Session, { id }: Table): Draft {
  const { drafts } = changesOf(session);
  if (!drafts.has(id)) {
    waitFor(session, ({ tables }) => tables.has(id));
    drafts.set(id, { added: [], removed: [], locked: [] });
  }
  return drafts.get(id)!;
}

export const holdsRow =
  ({ id }: Table, row: Row) =>
  ({ drafts }: Changes): boolean => {
    const draft = drafts.get(id);
    return draft !== undefined && (hasRow(draft.removed, row) || hasRow(draft.locked, row));
  };

export function lockRow(session: Session, table: Table, row: Row): void {
  waitFor(session, holdsRow(table, row));
  draftOf(session, table).locked.push(row);
}

export function addRow(session: Session, table: Table, row: Row): void {
  if (table.rows.length + draftOf(session, table).added.push(row) > MAX_ROWS)
    throw new NotSimulated(`a table of more than ${MAX_ROWS} rows`);
}

export function removeRow(session: Session, table: Table, row: Row): void {
  const draft = draftOf(session, table);
  if (rowsLike(draft.added, 0, row[0] ?? null).includes(row)) {
    session.steps += draft.added.length;
    draft.added = draft.added.filter((other) => other !== row);
    return;
  }
  waitFor(session, holdsRow(table, row));
  draft.removed.push(row);
}

/** Returns the rows with these values in these columns. It waits for a transaction that adds or removes such a row. */
export function rowsWith(session: Session, table: Table, places: readonly number[], values: readonly Cell[]): Row[] {
  if (values.includes(null)) return [];
  const key = isMysql(session) ? folded : (cell: Cell): Cell => cell;
  const among = (rows: readonly Row[] = []): Row[] =>
    rowsLike(rows, places[0]!, values[0]!).filter((row) =>
      places.every((place, i) => key(row[place]!) === key(values[i]!)),
    );
  waitFor(
    session,
    ({ drafts }) => among(drafts.get(table.id)?.added).length !== among(drafts.get(table.id)?.removed).length,
  );
  const draft = changesOf(session).drafts.get(table.id);
  return [...among(table.rows).filter((row) => !draft || !hasRow(draft.removed, row)), ...among(draft?.added)];
}

/** Creates, alters or drops a table. `table` has all the rows that the connection is to see. */
export function define(session: Session, id: string, table: Table | null): void {
  waitFor(session, ({ tables, drafts }) => tables.has(id) || drafts.has(id));
  const { tables, drafts } = changesOf(session);
  drafts.delete(id);
  tables.set(id, table && { ...table, paged: 0 });
}
