/** Writes single rows, and enforces the constraints with the real servers' errors. */
import type { Node } from '@pgsql/types';
import type { Cell, Column, Constraint, Row, Table } from '../data.ts';
import { SqlError } from '../errors.ts';
import { conditionOf, termOf } from '../queries/expressions.ts';
import { inner, rowSource, type Scope } from '../queries/scope.ts';
import { rootScope } from '../queries/select.ts';
import { cellOf, converted, type Term } from '../queries/terms.ts';
import { ignoresForeignKeys, isMysql, type Session, spend } from '../session.ts';
import { isUnique, placesOf, referencesTo } from '../store/catalogue.ts';
import { addRow, allTables, removeRow, rowsWith } from '../store/transactions.ts';
import { lacking } from '../syntax/parse.ts';
import { shown, type Target } from '../values/cells.ts';

const STEPS_PER_ROW = 50;
const MAX_CASCADE = 200;

/** Converts a term for a column. */
export function assigned(session: Session, term: Term, column: Column & Target, what = 'expression'): Term {
  const result = converted(session, term, column, 'assignment');
  if (result) return result;
  throw new SqlError(
    '42804',
    `column "${column.name}" is of type ${column.type.title} but ${what} is of type ${term.type.title}`,
  );
}

export const defaultTerm = (session: Session, column: Column, node: Node): Term =>
  assigned(
    session,
    termOf({ ...rootScope(session), clause: 'DEFAULT expressions' }, node),
    column,
    'default expression',
  );

export function defaultOf(session: Session, column: Column): Cell {
  if (column.serial !== undefined) return ++column.serial;
  return column.default ? cellOf(session, defaultTerm(session, column, column.default)) : null;
}

export const rowScope = (session: Session, table: Table, row?: Row): Scope =>
  inner(rootScope(session), [rowSource(table, table.name, row)]);

const cellsAt = (session: Session, table: Table, row: Row, names: readonly string[]): Cell[] =>
  placesOf(session, table, names).map((place) => row[place]!);

function textsAt(session: Session, table: Table, row: Row, names = table.columns.map(({ name }) => name)): Cell[] {
  return placesOf(session, table, names).map(
    (place) => shown(session, row[place]!, table.columns[place]!.type) ?? 'null',
  );
}

const keyText = (session: Session, table: Table, row: Row, names: readonly string[]): string =>
  `Key (${names.join(', ')})=(${textsAt(session, table, row, [...names]).join(', ')})`;

/** Returns the rows that have the same values as `row` in a unique key. */
export const rivalsOf = (session: Session, table: Table, key: Constraint, row: Row): Row[] =>
  rowsWith(session, table, placesOf(session, table, key.columns), cellsAt(session, table, row, key.columns));

/** Checks `NOT NULL` and `CHECK`. */
export function checkValues(session: Session, table: Table, row: Row): void {
  const fields = (): { table: string; detail: string } => ({
    table: table.name,
    detail: `Failing row contains (${textsAt(session, table, row).join(', ')}).`,
  });
  const empty = table.columns.find((column, i) => column.isRequired && row[i] === null)?.name;
  if (empty !== undefined) {
    const message = `null value in column "${empty}" of relation "${table.name}" violates not-null constraint`;
    throw new SqlError('23502', message, `1048 (23000): Column '${empty}' cannot be null`, {
      ...fields(),
      column: empty,
    });
  }
  for (const { check, name } of table.constraints) {
    if (!check || cellOf(session, conditionOf(rowScope(session, table, row), check, 'CHECK')) !== 0) continue;
    const mysql = session.isMariaDb
      ? `4025 (23000): CONSTRAINT \`${name}\` failed for \`${table.database}\`.\`${table.name}\``
      : `3819 (HY000): Check constraint '${name}' is violated.`;
    throw new SqlError('23514', `new row for relation "${table.name}" violates check constraint "${name}"`, mysql, {
      ...fields(),
      constraint: name,
    });
  }
}

/** `old` is the row that it replaces. */
export function insertRow(session: Session, table: Table, row: Row, old?: Row): void {
  spend(session, STEPS_PER_ROW);
  checkValues(session, table, row);
  const key = table.constraints.find((one) => isUnique(one) && rivalsOf(session, table, one, row).length > 0);
  if (key) {
    const entry = textsAt(session, table, row, [...key.columns]).join('-');
    throw new SqlError(
      '23505',
      `duplicate key value violates unique constraint "${key.name}"`,
      `1062 (23000): Duplicate entry '${entry}' for key '${session.isMariaDb ? '' : `${table.name}.`}${key.name}'`,
      {
        detail: `${keyText(session, table, row, key.columns)} already exists.`,
        table: table.name,
        constraint: key.name,
      },
    );
  }
  addRow(session, table, row, old);
}

function foreignKeyText(child: Table, { name, columns, references }: Constraint, parent: Table): string {
  const quoted = (names: readonly string[]): string => names.map((one) => `\`${one}\``).join(', ');
  return `a foreign key constraint fails (\`${child.database}\`.\`${child.name}\`, CONSTRAINT \`${name}\` FOREIGN KEY (${quoted(columns)}) REFERENCES \`${parent.name}\` (${quoted(references!.columns)}))`;
}

/** Checks that a row's foreign keys point to rows. The real servers do so once the statement has written all of them. */
export function checkParents(session: Session, table: Table, row: Row): void {
  for (const key of table.constraints) {
    if (!key.references || ignoresForeignKeys(session)) continue;
    const { table: id, columns } = key.references;
    const values = cellsAt(session, table, row, key.columns);
    const parent = allTables(session).find((one) => one.id === id) ?? lacking('a foreign key to a table that is gone');
    if (values.includes(null) || rowsWith(session, parent, placesOf(session, parent, columns), values).length > 0)
      continue;
    throw new SqlError(
      '23503',
      `insert or update on table "${table.name}" violates foreign key constraint "${key.name}"`,
      `1452 (23000): Cannot add or update a child row: ${foreignKeyText(table, key, parent)}`,
      {
        detail: `${keyText(session, table, row, key.columns)} is not present in table "${parent.name}".`,
        table: table.name,
        constraint: key.name,
      },
    );
  }
}

/** A row and what replaces it, which is null if it is deleted. */
export type Change = readonly [old: Row, row: Row | null];

export function changeRows(session: Session, table: Table, changes: readonly Change[], depth = 0): void {
  if (changes.length === 0) return;
  if (depth > MAX_CASCADE) lacking('a cascade this long');
  for (const [old, row] of changes) {
    spend(session, STEPS_PER_ROW);
    removeRow(session, table, old);
    if (row) insertRow(session, table, row, old);
  }
  for (const [, row] of changes) if (row) checkParents(session, table, row);
  if (ignoresForeignKeys(session)) return;
  for (const { table: child, key } of referencesTo(session, table))
    for (const change of changes)
      changeRows(session, child, changesOfChildren(session, table, change, child, key), depth + 1);
}

function changesOfChildren(
  session: Session,
  parent: Table,
  [old, row]: Change,
  child: Table,
  key: Constraint,
): Change[] {
  const { columns, onDelete, onUpdate } = key.references!;
  const [before, after] = [cellsAt(session, parent, old, columns), row && cellsAt(session, parent, row, columns)];
  if (after?.every((cell, i) => cell === before[i])) return [];
  const places = placesOf(session, child, key.columns);
  const children = rowsWith(session, child, places, before);
  const action = row ? onUpdate : onDelete;
  const moved = (one: Row): Row =>
    one.map((cell, i) => (!places.includes(i) ? cell : action === 'n' ? null : after![places.indexOf(i)]!));
  if (children.length === 0 || action === 'c' || action === 'n')
    return children.map((one) => [one, action === 'c' && !row ? null : moved(one)]);
  if (action === 'd' && !isMysql(session)) lacking('SET DEFAULT in a foreign key');
  throw new SqlError(
    '23503',
    `update or delete on table "${parent.name}" violates foreign key constraint "${key.name}" on table "${child.name}"`,
    `1451 (23000): Cannot delete or update a parent row: ${foreignKeyText(child, key, parent)}`,
    {
      detail: `${keyText(session, parent, old, columns)} is still referenced from table "${child.name}".`,
      table: child.name,
      constraint: key.name,
    },
  );
}
