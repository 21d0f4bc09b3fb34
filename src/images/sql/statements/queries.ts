/** `SELECT`, `INSERT`, `UPDATE` and `DELETE`. SQLite finds the rows and computes the values, and `rows.ts` writes them. */
import type {
  DeleteStmt,
  InsertStmt,
  Node,
  OnConflictClause,
  RangeVar,
  ResTarget,
  SelectStmt,
  UpdateStmt,
} from '@pgsql/types';
import type { SqlResult } from '../../../lib/clients/psql.ts';
import type { Cell, Column, Constraint, Row, Table } from '../data.ts';
import { SqlError } from '../errors.ts';
import { conditionOf, termOf } from '../queries/expressions.ts';
import { type Field, inner, rowSource, type Scope, within } from '../queries/scope.ts';
import { resultsOf, rootScope, storedOrder, translateQuery, withScope } from '../queries/select.ts';
import { addItem, addTable } from '../queries/sources.ts';
import { cellOf, constant, run, type Term, volatile } from '../queries/terms.ts';
import { now } from '../queries/time-functions.ts';
import { done, isMysql, type Session } from '../session.ts';
import { isUnique, placeOf, storedTable } from '../store/catalogue.ts';
import { isSameRow } from '../store/heap.ts';
import { mirrorOf } from '../store/mirror.ts';
import { all, as, itemsOf, lacking, type Statement } from '../syntax/parse.ts';
import { shown } from '../values/cells.ts';
import { BIGINT, TEXT } from '../values/types.ts';
import {
  assigned,
  type Change,
  changeRows,
  checkParents,
  checkValues,
  defaultOf,
  insertRow,
  rivalsOf,
} from './rows.ts';
import { shortcut } from './shortcuts.ts';

function resultOf(
  session: Session,
  tag: string,
  fields: readonly Pick<Field, 'name' | 'type' | 'table'>[],
  rows: readonly Row[],
): SqlResult {
  const types = fields.map(({ type }) => (type.kind === 'unknown' ? TEXT : type));
  return {
    tag,
    columns: fields.map(({ name }) => name),
    types: types.map(
      ({ element, ...type }) =>
        `${(element ?? type).bits === 64 ? 'bigint' : (element ?? type).kind}${element ? '[]' : ''}`,
    ),
    // Only a program's driver needs these.
    fields:
      session.script.values &&
      types.map((type, i) => ({ ...(type.element ?? type), isArray: type.kind === 'array', table: fields[i]!.table })),
    rows: rows.map((row) => types.map((type, i) => shown(session, row[i]!, type))),
  };
}

export function select(session: Session, node: SelectStmt, { titles }: Statement): SqlResult {
  const quick = shortcut(session, node, titles);
  if (quick) return resultOf(session, `SELECT ${quick.rows.length}`, quick.fields, quick.rows);
  const { fields, sql } = translateQuery(rootScope(session), node, titles);
  const rows = run(session, sql());
  return resultOf(session, `SELECT ${rows.length}`, fields, rows);
}

const aliasOf = ({ alias, relname }: RangeVar): string => alias?.aliasname ?? relname!;

/** Returns the tag, with the rows of `RETURNING` if there is one. */
function returning(
  scope: Scope,
  table: Table,
  node: InsertStmt | UpdateStmt | DeleteStmt,
  tag: string,
  rows: readonly Row[],
): SqlResult {
  if (!node.returningClause) return done(tag);
  const { session } = scope;
  const targets = all('ResTarget', node.returningClause.exprs);
  const fieldsFor = (row?: Row): Field[] =>
    resultsOf({ ...inner(scope, [rowSource(table, aliasOf(node.relation!), row)]), clause: 'RETURNING' }, targets);
  return resultOf(
    session,
    tag,
    fieldsFor(),
    rows.map((row) => fieldsFor(row).map((field) => cellOf(session, field))),
  );
}

function refuseIdentity(column: Column, message: string): void {
  if (column.isAlwaysSerial) throw new SqlError('428C9', message);
}

/** Translates `SET`, and returns a term for each column that it names. In MySQL, each assignment sees those before it. */
function assignmentsOf(scope: Scope, table: Table, targets: readonly ResTarget[]): Map<number, Term> {
  const { session } = scope;
  const terms = new Map<number, Term>();
  const read = (val: Node | undefined): Term | undefined =>
    as('SetToDefault', val) ? undefined : within(scope, 'UPDATE', () => termOf(scope, val!));
  // PostgreSQL reads all values before it converts any, which decides the types of parameters.
  const values = isMysql(session) ? [] : targets.map(({ val }) => read(val));
  for (const [i, { name = '', indirection, val }] of targets.entries()) {
    // MySQL allows the table's name before the column's.
    if (indirection && !isMysql(session) && !as('String', indirection[0])) lacking('assigning to a part of a value');
    const place = placeOf(session, table, (isMysql(session) && as('String', indirection?.[0])?.sval) || name);
    const column = table.columns[place]!;
    if (terms.has(place) && !isMysql(session))
      throw new SqlError('42601', `multiple assignments to same column "${name}"`);
    if (as('SetToDefault', val))
      terms.set(
        place,
        volatile(session, column.type, [], () => defaultOf(session, column)),
      );
    else {
      refuseIdentity(column, `column "${name}" can only be updated to DEFAULT`);
      terms.set(place, assigned(session, values[i] ?? read(val)!, column));
    }
    if (isMysql(session)) scope.sources[0]!.fields[place] = { ...terms.get(place)!, name: column.name };
  }
  return terms;
}

/** `cells` are the values of the assignments, in their order. */
function updated(session: Session, table: Table, old: Row, places: readonly number[], cells: Row): Row {
  const row = old.map((cell, i) => (places.includes(i) ? cells[places.indexOf(i)]! : cell));
  if (isSameRow(old, row)) return row;
  return row.map((cell, i) => (table.columns[i]!.isTouched && !places.includes(i) ? now(session).value! : cell));
}

/** Returns the rows that `UPDATE` or `DELETE` selects, each with the values of the terms that `read` returns. */
function selected(
  session: Session,
  node: UpdateStmt & DeleteStmt,
  limit: number,
  read: (scope: Scope, table: Table) => Term[],
) {
  const table = storedTable(session, node.relation!);
  const { scope, prefix } = withScope(rootScope(session), node.withClause);
  const items = [
    addTable(scope, node.relation!),
    ...(node.fromClause ?? node.usingClause ?? []).map((item) => addItem(scope, item)),
  ];
  const where = node.whereClause ? conditionOf(scope, node.whereClause, 'WHERE').sql : 1;
  const order = storedOrder(scope);
  const columns = [`${scope.sources[0]!.stored?.alias}.rowid`, ...read(scope, table).map(({ sql }) => sql)];
  const found = run(
    session,
    `${prefix}SELECT ${columns} FROM ${items} WHERE ${where} ORDER BY ${order} LIMIT ${limit}`,
  );
  const { rows } = mirrorOf(session, table);
  // A row that a join finds twice changes once.
  const matches = new Map(found.map(([id, ...cells]) => [rows.get(Number(id))!, cells]));
  if (items.length > 1 && node.returningClause) lacking('RETURNING with FROM or USING');
  return { table, matches, scope: { ...scope, sources: [] } };
}

export function update(session: Session, node: UpdateStmt, { limit = -1 }: Statement): SqlResult {
  let places: number[] = [];
  const { table, matches, scope } = selected(session, node, limit, (own, target) => {
    const terms = assignmentsOf(own, target, all('ResTarget', node.targetList));
    places = [...terms.keys()];
    return [...terms.values()];
  });
  const changes = [...matches].map(([old, cells]) => [old, updated(session, table, old, places, cells)] as const);
  changeRows(session, table, changes);
  const changed = changes.filter(([old, row]) => !isSameRow(old, row)).length;
  return {
    ...returning(
      scope,
      table,
      node,
      `UPDATE ${changes.length}`,
      changes.map(([, row]) => row),
    ),
    ...(isMysql(session) && { changed }),
  };
}

export function remove(session: Session, node: DeleteStmt, { limit = -1 }: Statement): SqlResult {
  const { table, matches, scope } = selected(session, node, limit, () => []);
  const rows = [...matches.keys()];
  changeRows(
    session,
    table,
    rows.map((row) => [row, null]),
  );
  return returning(scope, table, node, `DELETE ${rows.length}`, rows);
}

/** Returns the values of an `INSERT` for the columns in `places`. Undefined asks for the default. */
function givenRows(
  scope: Scope,
  table: Table,
  node: InsertStmt,
  places: readonly number[],
  isAdjusted: boolean,
): (readonly (Cell | undefined)[])[] {
  const { session } = scope;
  const source = as('SelectStmt', node.selectStmt);
  if (!source) return [[]];
  const checkCount = ({ length }: readonly unknown[]): void => {
    if (length === places.length || (length < places.length && !node.cols && !isMysql(session))) return;
    const excess = length > places.length ? 'expressions than target columns' : 'target columns than expressions';
    throw new SqlError(
      '42601',
      `INSERT has more ${excess}`,
      "1136 (21S01): Column count doesn't match value count at row 1",
    );
  };
  const forColumn = (term: Term, i: number): Term => {
    const column = table.columns[places[i]!]!;
    if (node.override !== 'OVERRIDING_SYSTEM_VALUE')
      refuseIdentity(column, `cannot insert a non-DEFAULT value into column "${column.name}"`);
    return assigned(session, term, isAdjusted ? { ...column, isAdjusted } : column);
  };
  if (source.valuesLists)
    return source.valuesLists.map(itemsOf).map((items) => {
      checkCount(items);
      return items
        .map((item) => (as('SetToDefault', item) ? undefined : within(scope, 'VALUES', () => termOf(scope, item))))
        .map((term, i) => term && cellOf(session, forColumn(term, i)));
    });
  const query = scope.select(scope, source);
  checkCount(query.fields);
  return run(session, query.sql(query.fields.map(forColumn)));
}

function filled(session: Session, column: Column, given: Cell | undefined): Cell {
  if (isMysql(session) && column.serial !== undefined) {
    if (!given) return ++column.serial;
    column.serial = Math.max(column.serial, Number(given));
  }
  if (given !== undefined) return given;
  if (isMysql(session) && column.isRequired && !column.default) {
    if (column.type.labels) return column.type.labels[0]!;
    throw new SqlError('23502', '', `1364 (HY000): Field '${column.name}' doesn't have a default value`);
  }
  return defaultOf(session, column);
}

/** Returns the unique keys whose conflicts the clause handles. */
function arbitersOf(session: Session, table: Table, { infer, action }: OnConflictClause): Constraint[] {
  const keys = table.constraints.filter(isUnique);
  if (!infer && action === 'ONCONFLICT_UPDATE' && !isMysql(session))
    throw new SqlError('42601', 'ON CONFLICT DO UPDATE requires inference specification or constraint name');
  if (!infer) return keys;
  const names = all('IndexElem', infer.indexElems).map(
    ({ name }) => table.columns[placeOf(session, table, name ?? lacking('an index on an expression'))]!.name,
  );
  const found = keys.filter(
    (key) => key.name === infer.conname || key.columns.toSorted().join() === names.toSorted().join(),
  );
  if (found.length > 0) return found;
  throw new SqlError(
    '42P10',
    'there is no unique or exclusion constraint matching the ON CONFLICT specification',
    undefined,
    { missing: table.name },
  );
}

/** Translates `DO UPDATE` for the row that exists and the one that was to be inserted. */
function upsertOf(
  scope: Scope,
  table: Table,
  node: InsertStmt,
  old?: Row,
  row?: Row,
): { where: Term; terms: Map<number, Term> } {
  const { targetList, whereClause } = node.onConflictClause!;
  const excluded = rowSource(table, 'excluded', row);
  // In MySQL, a bare name is the existing row's column. In PostgreSQL, it is ambiguous.
  for (const field of excluded.fields) field.isHidden = isMysql(scope.session);
  const own = inner(scope, [rowSource(table, aliasOf(node.relation!), old), excluded]);
  const where = whereClause ? conditionOf(own, whereClause, 'WHERE') : constant(1, BIGINT);
  return { where, terms: assignmentsOf(own, table, all('ResTarget', targetList)) };
}

/** The errors that `IGNORE` turns into warnings, by writing another value or skipping the row. */
const IGNORED = /^(1048|1062|1264|1265|1292|1364|1366|1452|3819|4025) /;

export function insert(session: Session, node: InsertStmt, statement: Statement): SqlResult {
  try {
    return insertRows(session, node, statement);
  } catch (error) {
    if (statement.onDuplicate === 'ignore' && error instanceof SqlError && IGNORED.test(error.mysql ?? ''))
      lacking('ignoring a row that is invalid in this way');
    throw error;
  }
}

function insertRows(session: Session, node: InsertStmt, { onDuplicate }: Statement): SqlResult {
  const table = storedTable(session, node.relation!);
  if (node.withClause) lacking('WITH before INSERT');
  const scope = rootScope(session);
  const names = all('ResTarget', node.cols).map(({ name, indirection }) =>
    indirection ? lacking('assigning to a part of a value') : name!,
  );
  const places = node.cols ? names.map((name) => placeOf(session, table, name)) : table.columns.map((_, i) => i);
  const twice = names.find((_, i) => places.indexOf(places[i]!) !== i);
  if (twice)
    throw new SqlError(
      '42701',
      `column "${twice}" specified more than once`,
      `1110 (42000): Column '${twice}' specified twice`,
    );
  const clause = node.onConflictClause;
  const arbiters = clause || onDuplicate ? arbitersOf(session, table, clause ?? {}) : [];
  const isUpsert = clause?.action === 'ONCONFLICT_UPDATE';
  const given = givenRows(scope, table, node, places, onDuplicate === 'ignore');
  // The servers find its mistakes even if there is no conflict.
  if (isUpsert) upsertOf(scope, table, node);
  const serial = table.columns.findIndex((column) => column.serial !== undefined);
  const written = new Set<Row>();
  let count = 0;
  let insertId: Cell = 0;
  for (const cells of given) {
    const row = table.columns.map((column, i) => filled(session, column, cells[places.indexOf(i)]));
    if (arbiters.length > 0) checkValues(session, table, row);
    const rivals = [...new Set(arbiters.flatMap((key) => rivalsOf(session, table, key, row)))];
    const [old] = rivals;
    if (!old || onDuplicate === 'replace') {
      changeRows(
        session,
        table,
        rivals.map((rival): Change => [rival, null]),
      );
      insertRow(session, table, row);
      written.add(row);
      count += 1 + rivals.length;
      insertId ||= row[serial] ?? 0;
    } else if (isUpsert) {
      if (written.delete(old) && !isMysql(session))
        throw new SqlError('21000', 'ON CONFLICT DO UPDATE command cannot affect row a second time');
      const { where, terms } = upsertOf(scope, table, node, old, row);
      if (cellOf(session, where) !== 1) continue;
      const next = updated(
        session,
        table,
        old,
        [...terms.keys()],
        [...terms.values()].map((term) => cellOf(session, term)),
      );
      changeRows(session, table, [[old, next]]);
      written.add(next);
      // MySQL counts a row that it has changed twice.
      const isChanged = isMysql(session) && !isSameRow(old, next);
      count += isChanged ? 2 : 1;
      if (isChanged) insertId ||= next[serial] ?? 0;
    }
  }
  for (const row of written) checkParents(session, table, row);
  const result = returning(scope, table, node, `INSERT 0 ${count}`, [...written]);
  if (!isMysql(session) || !insertId) return result;
  return { ...result, insertId: (session.connection.lastInsertId = Number(insertId)) };
}

/** `COPY ... FROM stdin`, as dumps have it. Returns the `INSERT` that does the same. */
export function insertOfCopy(
  relation: RangeVar,
  names: readonly string[],
  rows: readonly (string | null)[][],
): InsertStmt {
  const item = (sval: string | null): Node => ({ A_Const: sval === null ? { isnull: true } : { sval: { sval } } });
  return {
    relation,
    override: 'OVERRIDING_SYSTEM_VALUE',
    ...(names.length > 0 && { cols: names.map((name) => ({ ResTarget: { name } })) }),
    selectStmt: { SelectStmt: { valuesLists: rows.map((row) => ({ List: { items: row.map(item) } })) } },
  };
}
