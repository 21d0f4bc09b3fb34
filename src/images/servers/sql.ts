/**
 * The SQL statements on tables that the simulated databases understand. Tables hold strings and numbers.
 *
 * Simplified: there are no joins, expressions, types or transactions. A `WHERE` is a single equality, and the only
 * constraints are unique keys.
 */

import * as v from 'valibot';
import type { SqlResult } from '../../lib/clients/psql.ts';
import { type Cell, rowsByValue } from './row-index.ts';
import { type Dialect, listOf } from './sql-text.ts';

const CELL = v.union([v.string(), v.number(), v.null()]);

export const TABLE = v.object({
  name: v.string(),
  /** The database in which it was created. */
  database: v.optional(v.string()),
  /** `serial` is the last number given out. A column without `fallback` has a default that is not simulated. */
  columns: v.array(v.object({ name: v.string(), fallback: v.optional(CELL), serial: v.optional(v.number()) })),
  /** The unique keys, as column positions. */
  keys: v.array(v.array(v.number())),
  /** Only an insert changes this list; see `replaceRows`. */
  rows: v.array(v.array(CELL)),
  /** How many of the first rows are in page files. */
  paged: v.optional(v.number()),
});

type Table = v.InferOutput<typeof TABLE>;

export interface TableSession {
  dialect: Dialect;
  data: { tables: Table[]; databases: string[] };
  database: string;
  notes: string[];
}

/** An error in the words of both servers. `missing` is the name that was not found. */
export class SqlError extends Error {
  readonly mysql: string;
  readonly missing: string | undefined;

  constructor(postgres: string, mysql: string, missing?: string) {
    super(postgres);
    this.mysql = mysql;
    this.missing = missing;
  }
}

export function syntaxError(text: string): SqlError {
  return new SqlError(
    `syntax error at or near "${text.split(' ')[0]}"`,
    `1064 (42000): You have an error in your SQL syntax; check the manual that corresponds to your MySQL server version for the right syntax to use near '${text.slice(0, 80)}' at line 1`,
  );
}

/** Ends a statement that may be valid, but is beyond this subset. */
export class NotSimulated extends Error {}

export function done(tag: string): SqlResult {
  return { tag, columns: [], rows: [] };
}

export type Statement<Session> = readonly [RegExp, (session: Session, match: RegExpExecArray) => SqlResult, Dialect?];

/** `NAME` stands for a table's name, and `...` for any text, in which a literal stays whole. */
function pattern(source: string): RegExp {
  return new RegExp(`^${source.replace('NAME', '([\\w.]+)').replaceAll('...', "(?:'[^']*'|[^'])+?")}$`, 'is');
}

export const TABLE_STATEMENTS: readonly Statement<TableSession>[] = [
  [
    pattern('CREATE TABLE (IF NOT EXISTS )?NAME ?\\((...)\\)(?: ?(?:ENGINE|DEFAULT|CHAR|COLLATE|AUTO_)[^()]*)?'),
    createTable,
  ],
  [pattern('DROP TABLE (IF EXISTS )?NAME(?: CASCADE)?'), dropTable],
  [pattern('INSERT INTO NAME ?(?:\\(([^)]*)\\))? ?VALUES ?(...)( ON CONFLICT(?: ?\\([^)]*\\))? DO NOTHING)?'), insert],
  [pattern('UPDATE NAME SET (...)(?: WHERE (...))?'), update],
  [pattern('DELETE FROM NAME(?: WHERE (...))?'), remove],
  [
    pattern(
      'SELECT (...) FROM NAME(?: WHERE (...))?(?: GROUP BY (\\w+))?(?: ORDER BY (\\w+)(?: ASC|( DESC))?)?(?: LIMIT (\\d+)(?: OFFSET (\\d+))?)?',
    ),
    select,
  ],
  [pattern('SELECT (...)'), selectValues],
];

/** Returns the name without its schema or database. The server's own tables are not simulated. */
function bareName(session: TableSession, name: string): string {
  const [, owner = 'public', bare = ''] = /^(?:(\w+)\.)?(\w+)$/.exec(name) ?? [];
  const isOwn = /^(mysql|sys|\w+_schema)$/.test(owner) || /^(pg_.*|dual|)$/i.test(bare);
  if (isOwn || (owner !== 'public' && !session.data.databases.includes(owner))) throw new NotSimulated();
  tablesOf(session, owner === 'public' ? session.database : owner, bare);
  return bare;
}

/** Returns the server's tables, or those of one name, with a note if any belongs to another database. */
export function tablesOf({ data, notes }: TableSession, database: string, name?: string): Table[] {
  if (database === '') throw new SqlError('no database selected', '1046 (3D000): No database selected');
  const tables = data.tables.filter((table) => table.name === (name ?? table.name));
  const other = tables.find((table) => (table.database ?? database) !== database);
  if (other)
    notes.push(`swarmscope: a server's databases share their tables here. ${other.name} belongs to ${other.database}.`);
  return tables;
}

function tableNamed(session: TableSession, given: string): Table {
  const name = bareName(session, given);
  const table = session.data.tables.find((one) => one.name === name);
  if (table) return table;
  if (session.dialect === 'mysql' && session.database === 'mysql') throw new NotSimulated();
  const mysql = `1146 (42S02): Table '${session.database}.${name}' doesn't exist`;
  throw new SqlError(`relation "${name}" does not exist`, mysql, name);
}

function placeOf({ columns }: Table, name: string): number {
  if (!/^[a-z_]\w*$/i.test(name) || /^(current_\w+|true|false|null)$/i.test(name)) throw new NotSimulated();
  const place = columns.findIndex((column) => column.name.toLowerCase() === name.toLowerCase());
  if (place >= 0) return place;
  throw new SqlError(`column "${name}" does not exist`, `1054 (42S22): Unknown column '${name}' in 'field list'`, name);
}

/** Returns a literal's value, or undefined for any other expression. */
function literal({ dialect }: TableSession, text: string): Cell | undefined {
  if (/^null$/i.test(text)) return null;
  if (/^(true|false)$/i.test(text)) return dialect === 'mysql' ? Number(text.length === 4) : text[0]!;
  if (/^-?\d+(\.\d+)?$/.test(text)) return String(Number(text)) === text ? Number(text) : text;
  return /^('[^']*')+$/.test(text) ? text.slice(1, -1).replaceAll("''", "'") : undefined;
}

function cellOf(session: TableSession, text: string): Cell {
  const cell = literal(session, text);
  if (cell === undefined) throw new NotSimulated();
  return cell;
}

const CONSTRAINT = /^((CONSTRAINT|PRIMARY|UNIQUE|FOREIGN|CHECK|FULLTEXT|EXCLUDE|LIKE)\b|(KEY|INDEX) ?\w* ?\(\D)/i;

function createTable(session: TableSession, [, lenient, given = '', body = '']: RegExpExecArray): SqlResult {
  const name = bareName(session, given);
  if (session.data.tables.some((table) => table.name === name)) {
    if (lenient) return done('CREATE TABLE');
    throw new SqlError(`relation "${name}" already exists`, `1050 (42S01): Table '${name}' already exists`);
  }
  const table: Table = {
    name,
    database: /^(?!public\.)(\w+)\./.exec(given)?.[1] ?? session.database,
    columns: [],
    keys: [],
    rows: [],
  };
  const parts = listOf(body);
  if (/^(LIKE|SELECT) /i.test(parts[0]!)) throw new NotSimulated();
  const words = body.replace(/'[^']*'/g, '');
  if (session.dialect === 'postgres' && /\w auto_increment\b/.test(words)) throw syntaxError('auto_increment');
  // A MySQL dump turns the check off, in a comment that only MySQL reads.
  for (const [, other = ''] of words.matchAll(/\bREFERENCES ([\w.]+)/gi))
    if (session.dialect === 'postgres' && bareName(session, other) !== name) tableNamed(session, other);
  for (const part of parts.filter((one) => !CONSTRAINT.test(one))) {
    if (/\b(UNIQUE|PRIMARY KEY)\b/i.test(part)) table.keys.push([table.columns.length]);
    const fallback = literal(session, / DEFAULT ((?:'[^']*')+|\S+)/i.exec(part)?.[1] ?? 'NULL');
    const isSerial = / (\w*SERIAL|AUTO_INCREMENT|AS IDENTITY)\b/i.test(part);
    table.columns.push({
      name: part.split(' ')[0]!,
      ...(fallback !== undefined && { fallback }),
      ...(isSerial && { serial: 0 }),
    });
  }
  for (const part of parts) {
    const key = /^(?:CONSTRAINT \w+ )?(?:PRIMARY|UNIQUE)[\w ]*\(([\w, ]+)\)/i.exec(part)?.[1];
    if (key) table.keys.push(listOf(key).map((column) => placeOf(table, column)));
  }
  session.data.tables.push(table);
  return done('CREATE TABLE');
}

function dropTable(session: TableSession, [, lenient, given = '']: RegExpExecArray): SqlResult {
  const name = bareName(session, given);
  const kept = session.data.tables.filter((table) => table.name !== name);
  if (!lenient && kept.length === session.data.tables.length)
    throw new SqlError(
      `table "${name}" does not exist`,
      `1051 (42S02): Unknown table '${session.database}.${name}'`,
      name,
    );
  session.data.tables = kept;
  return done('DROP TABLE');
}

const isSame = (a: Cell = null, b: Cell = null): boolean =>
  a !== null && b !== null && (typeof a === typeof b ? a === b : Number(a) === Number(b));

/** A number also equals its other spellings, which the index keeps apart. */
function rowsWith(rows: readonly Cell[][], place: number, wanted: Cell = null): Cell[][] {
  if (Number.isNaN(Number(wanted))) return rowsByValue(rows, place).get(wanted) ?? [];
  return rows.filter((row) => isSame(row[place], wanted));
}

/** A new list has no index yet, and is written whole. */
function replaceRows(table: Table, rows: Cell[][]): void {
  table.rows = rows;
  delete table.paged;
}

function insert(session: TableSession, [, name = '', names, values = '', lenient]: RegExpExecArray): SqlResult {
  const table = tableNamed(session, name);
  const places = names ? listOf(names).map((one) => placeOf(table, one)) : table.columns.map((_, i) => i);
  const tuples = listOf(values).map((tuple) =>
    listOf(/^\((.*)\)$/s.exec(tuple)?.[1] ?? '').map((text) => cellOf(session, text)),
  );
  const rows: Cell[][] = [];
  for (const given of tuples) {
    if (given.length > places.length || (given.length < places.length && (names || session.dialect === 'mysql'))) {
      const excess =
        given.length > places.length ? 'expressions than target columns' : 'target columns than expressions';
      throw new SqlError(`INSERT has more ${excess}`, "1136 (21S01): Column count doesn't match value count at row 1");
    }
    const row = table.columns.map((column, i) => filled(session, column, given[places.indexOf(i)]));
    const key = table.keys.find((one) =>
      [rows, table.rows].some((list) =>
        rowsWith(list, one[0]!, row[one[0]!]).some((other) => one.every((i) => isSame(other[i], row[i]))),
      ),
    );
    if (!key) rows.push(row);
    else if (!lenient)
      throw new SqlError(
        `duplicate key value violates unique constraint "${table.name}_${key.map((i) => table.columns[i]?.name).join('_')}_key"`,
        `1062 (23000): Duplicate entry '${key.map((i) => row[i]).join('-')}' for key '${table.name}.${table.columns[key[0]!]?.name}'`,
      );
  }
  for (const row of rows) table.rows.push(row);
  return done(`INSERT 0 ${rows.length}`);
}

/** Returns the given value, or else the column's next number or its default. */
function filled({ dialect, notes }: TableSession, column: Table['columns'][number], given: Cell | undefined): Cell {
  if (column.serial !== undefined) {
    if (given === undefined || given === null) return ++column.serial;
    if (dialect === 'mysql') column.serial = Math.max(column.serial, Number(given) || 0);
  }
  if (given !== undefined) return given;
  if (column.fallback === undefined)
    notes.push(`swarmscope: the default of ${column.name} is not simulated, so it is NULL.`);
  return column.fallback ?? null;
}

/** Reads `column = literal`. */
function equation(session: TableSession, table: Table, text: string): [number, Cell] {
  const [, column = '', value = ''] = /^(\w+) ?= ?(.*)$/s.exec(text) ?? [];
  const cell = cellOf(session, value);
  return [placeOf(table, column), cell];
}

function matching(session: TableSession, table: Table, condition: string | undefined): Cell[][] {
  if (condition === undefined) return table.rows;
  const [place, wanted] = equation(session, table, condition);
  return rowsWith(table.rows, place, wanted);
}

function update(session: TableSession, [, name = '', changes = '', condition]: RegExpExecArray): SqlResult {
  const table = tableNamed(session, name);
  const rows = matching(session, table, condition);
  for (const [place, cell] of listOf(changes).map((change) => equation(session, table, change)))
    for (const row of rows) row[place] = cell;
  replaceRows(table, [...table.rows]);
  return done(`UPDATE ${rows.length}`);
}

function remove(session: TableSession, [, name = '', condition]: RegExpExecArray): SqlResult {
  const table = tableNamed(session, name);
  const gone = new Set(matching(session, table, condition));
  replaceRows(
    table,
    table.rows.filter((row) => !gone.has(row)),
  );
  return done(`DELETE ${gone.size}`);
}

/** Splits `expression AS title`. */
function titled(text: string): { expression: string; title: string | undefined } {
  const [, expression = text, title] = /^(.*) AS (\w+)$/is.exec(text) ?? [];
  return { expression, title };
}

function select(session: TableSession, match: RegExpExecArray): SqlResult {
  const [, wanted = '', name = '', condition, group, order, descending, limit, offset = '0'] = match;
  const table = tableNamed(session, name);
  const asked = wanted === '*' ? table.columns.map((column) => column.name) : listOf(wanted);
  const outputs = asked.map(titled).map(({ expression, title }) => {
    const counted = /^COUNT ?\((\*|\w+)\)$/i.exec(expression)?.[1];
    const constant = literal(session, expression);
    const place = constant !== undefined || /^[*\d]/.test(counted ?? '') ? -1 : placeOf(table, counted ?? expression);
    const value = (set: Cell[][]): Cell => {
      if (!counted) return constant ?? set[0]?.[place] ?? null;
      const hasNulls = place >= 0 && rowsByValue(table.rows, place).has(null);
      return hasNulls ? set.filter((row) => row[place] !== null).length : set.length;
    };
    const own = session.dialect === 'mysql' ? expression : counted ? 'count' : place < 0 ? '?column?' : expression;
    return { title: title ?? own, counted, value };
  });
  const rows = matching(session, table, condition);
  const limited = <Item>(all: readonly Item[]): Item[] =>
    all.slice(Number(offset), Number(offset) + Number(limit ?? all.length));
  const result = (sets: Cell[][][]): SqlResult => ({
    tag: `SELECT ${sets.length}`,
    columns: outputs.map(({ title }) => title),
    rows: sets.map((set) => outputs.map(({ value }) => value(set))),
  });
  const isCounting = outputs.some(({ counted }) => counted);
  if (!isCounting && (group ?? order) === undefined) return result(limited(rows).map((row) => [row]));
  const groups = group === undefined ? null : [...rowsByValue(rows, placeOf(table, group)).values()];
  const sets = groups ?? (isCounting ? [rows] : rows.map((row) => [row]));
  if (order !== undefined) {
    const output = outputs.find(({ title }) => title === order);
    const place = output ? -1 : placeOf(table, order);
    const keyOf = (set: Cell[][]): string | number => (output ? output.value(set) : set[0]?.[place]) ?? '';
    sets.sort((a, b) => compare(keyOf(a), keyOf(b)) * (descending ? -1 : 1));
  }
  return result(limited(sets));
}

function compare(a: string | number, b: string | number): number {
  return Number(a) - Number(b) || Number(a > b) - Number(a < b);
}

/** `SELECT 1` */
function selectValues(session: TableSession, [, text = '']: RegExpExecArray): SqlResult {
  const outputs = listOf(text).map(titled);
  const row = outputs.map(({ expression }) => cellOf(session, expression));
  const columns = outputs.map(({ title }, i) => title ?? (session.dialect === 'mysql' ? String(row[i]) : '?column?'));
  return { tag: 'SELECT 1', columns, rows: [row] };
}
