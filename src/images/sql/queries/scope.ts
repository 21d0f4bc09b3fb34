/** The names that an expression can see. */
import type { SelectStmt } from '@pgsql/types';
import type { Row, Table } from '../data.ts';
import { NotSimulated, SqlError, unknownColumn } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import { isSameName } from '../store/catalogue.ts';
import { JSON_TYPE } from '../values/types.ts';
import { asJson, computed, constant, type Term } from './terms.ts';

export interface Field extends Term {
  readonly name: string;
  /** The item of `FROM` whose column it is. */
  readonly table?: string;
  /** `USING` has merged it with another, so that only its full name reaches it. */
  isHidden?: boolean;
}

/** An item of `FROM`. */
export interface Source {
  readonly name: string;
  readonly fields: Field[];
  /** The real table has further columns. `*` then lists ours, or is a gap. */
  partial?: 'listed' | 'unlisted';
  /** Present for a stored table, with its alias in SQLite. */
  readonly stored?: { table: Table; alias: string };
}

/** A translated `SELECT`. Its columns in SQLite are `c0`, `c1` and so on. */
export interface Query {
  readonly fields: readonly Field[];
  /** Writes it with these terms in place of its fields. */
  sql(terms?: readonly Term[]): string;
}

export interface Scope {
  readonly session: Session;
  readonly outer?: Scope;
  readonly sources: Source[];
  /** The queries of `WITH`, and their names in SQLite. */
  readonly named: ReadonlyMap<string, { alias: string; fields: readonly Field[] }>;
  /** Translates a subquery. */
  readonly select: (outer: Scope, node: SelectStmt) => Query;
  /** Counted over the whole statement. */
  readonly counts: { aliases: number; depth: number };
  /** The clause that is being read, if it allows no aggregates. */
  clause?: string;
  /** Present while the clauses after `GROUP BY` are read. */
  grouping?: Grouping;
  /** MySQL's `HAVING` also sees the result's columns. */
  results?: readonly Field[];
}

export interface Grouping {
  /** The spellings of the grouped expressions, and the SQL of the grouped columns. */
  readonly grouped: Set<string>;
  /** The first column that is used outside of these and of any aggregate. */
  loose?: string;
  hasAggregate?: boolean;
}

export const inner = (outer: Scope, sources: Source[] = []): Scope => {
  const { session, named, select, counts } = outer;
  return { session, outer, sources, named, select, counts };
};

/** Makes the cells of one row available under a name. Without a row, they are all null. */
export function rowSource(table: Pick<Table, 'columns'>, name: string, row: Row = []): Source {
  return {
    name,
    fields: table.columns.map((column, i) => ({ ...constant(row[i] ?? null, column.type), name: column.name })),
  };
}

function used(scope: Scope, source: Source, field: Field): Field {
  const { grouping } = scope;
  if (grouping && !grouping.grouped.has(field.sql)) grouping.loose ??= `${source.name}.${field.name}`;
  return field;
}

function missingSource(scope: Scope, name: string, column: string): SqlError {
  const isAliased = scope.sources.some(({ stored }) => stored?.table.name === name);
  const message = `${isAliased ? 'invalid reference to' : 'missing'} FROM-clause entry for table "${name}"`;
  return new SqlError('42P01', message, unknownColumn(`${name}.${column}`).mysql);
}

/** Expands `*` or `name.*`. */
export function fieldsOf(scope: Scope, name?: string): Field[] {
  const sources = scope.sources.filter((source) => source.name === (name ?? source.name));
  if (sources.some(({ partial }) => partial === 'unlisted')) throw new NotSimulated('all columns of a catalogue');
  if (name !== undefined && sources.length === 0) throw missingSource(scope, name, '*');
  return sources.flatMap((source) =>
    source.fields.filter(({ isHidden }) => name || !isHidden).map((field) => used(scope, source, field)),
  );
}

export function findField(start: Scope, name: string, sourceName?: string): Field | undefined {
  const { session } = start;
  for (let scope: Scope | undefined = start; scope; scope = scope.outer) {
    const found = scope.sources
      .filter((source) => source.name === (sourceName ?? source.name))
      .flatMap((source) =>
        source.fields
          .filter((field) => isSameName(session, field.name, name) && (sourceName || !field.isHidden))
          .map((field) => ({ source, field })),
      );
    if (found.length > 1)
      throw new SqlError(
        '42702',
        `column reference "${name}" is ambiguous`,
        `1052 (23000): Column '${name}' in field list is ambiguous`,
      );
    if (found[0]) return used(scope, found[0].source, found[0].field);
  }
}

const hasSource = (scope: Scope | undefined, name: string): boolean =>
  scope !== undefined && (scope.sources.some((source) => source.name === name) || hasSource(scope.outer, name));

/** Resolves `column`, `table.column`, or a table's name, which stands for its whole row. */
export function columnTerm(scope: Scope, names: readonly string[]): Term {
  const { session } = scope;
  const [name = '', sourceName] = names.toReversed();
  const result =
    sourceName === undefined ? scope.results?.find((field) => isSameName(session, field.name, name)) : undefined;
  const field = result ?? findField(scope, name, sourceName);
  if (field) return field;
  if (scope.sources.some(({ partial }) => partial)) throw new NotSimulated(`the column ${name} of a catalogue`);
  const whole = name === '*' ? sourceName : sourceName === undefined ? name : undefined;
  if (whole !== undefined && !isMysql(session) && hasSource(scope, whole)) return wholeRow(scope, whole);
  if (sourceName === undefined) throw unknownColumn(name);
  if (!hasSource(scope, sourceName)) throw missingSource(scope, sourceName, name);
  throw new SqlError('42703', `column ${sourceName}.${name} does not exist`, unknownColumn(names.join('.')).mysql, {
    missing: name,
  });
}

/** The title `record` keeps it from being returned as it is. The row of an outer join without a match is null. */
function wholeRow(scope: Scope, name: string): Term {
  if (!scope.sources.some((source) => source.name === name)) throw new NotSimulated('a whole row of an outer query');
  const { session } = scope;
  const fields = fieldsOf(scope, name);
  return computed(
    session,
    { ...JSON_TYPE, title: 'record' },
    fields.map((field) => asJson(session, field)),
    (...cells) =>
      cells.every((cell) => cell === 'null')
        ? null
        : `{${cells.map((cell, i) => `${JSON.stringify(fields[i]!.name)}:${cell}`)}}`,
  );
}

/** Runs `read` on a clause that allows no aggregates, or on the arguments of one. */
export function within<Result>(scope: Scope, clause: string | undefined, read: () => Result): Result {
  const before = { clause: scope.clause, grouping: scope.grouping, results: scope.results };
  Object.assign(scope, { clause, grouping: undefined, results: undefined });
  const result = read();
  Object.assign(scope, before);
  return result;
}
