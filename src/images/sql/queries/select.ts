/** Translates `SELECT` for SQLite, and refuses what the real servers refuse. */
import type { Node, ResTarget, SelectStmt, WithClause } from '@pgsql/types';
import { mysqlSyntaxError, SqlError } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import { isSameName, placesOf, primaryKeyOf } from '../store/catalogue.ts';
import { all, as, itemsOf, lacking, nameOf, namesOf, spellingOf } from '../syntax/parse.ts';
import { BIGINT } from '../values/types.ts';
import { conditionOf, nested, ordering, termOf, termsOf } from './expressions.ts';
import { lockedRows } from './locks.ts';
import { type Field, fieldsOf, findField, type Grouping, inner, type Query, type Scope, within } from './scope.ts';
import { addItem, addSource, newAlias } from './sources.ts';
import { cast, cellOf, condition, equalityKey, mismatch, type Term, unified, valuesQuery } from './terms.ts';

export const rootScope = (session: Session): Scope => ({
  session,
  sources: [],
  named: new Map(),
  select: translateQuery,
  counts: { aliases: 0, depth: 0 },
});

const uncast = (node: Node): Node => ('TypeCast' in node ? uncast(node.TypeCast.arg!) : node);

/** The name that PostgreSQL gives a column without an alias. */
function titleOf(node: Node): string | undefined {
  if ('ColumnRef' in node) return namesOf(node.ColumnRef.fields).at(-1);
  if ('FuncCall' in node) return namesOf(node.FuncCall.funcname).at(-1);
  if ('TypeCast' in node) return titleOf(uncast(node)) ?? namesOf(node.TypeCast.typeName!.names).at(-1);
  if ('SQLValueFunction' in node) return node.SQLValueFunction.op?.replace(/^SVFOP_|_N$/g, '').toLowerCase();
  if ('MinMaxExpr' in node) return node.MinMaxExpr.op?.slice(3).toLowerCase();
  if ('A_Expr' in node) return node.A_Expr.kind === 'AEXPR_NULLIF' ? 'nullif' : undefined;
  if (!('SubLink' in node))
    return { CaseExpr: 'case', CoalesceExpr: 'coalesce', A_ArrayExpr: 'array' }[nameOf(node) as string];
  if (node.SubLink.subLinkType !== 'EXPR_SUBLINK')
    return node.SubLink.subLinkType === 'EXISTS_SUBLINK' ? 'exists' : undefined;
  const target = as('ResTarget', as('SelectStmt', node.SubLink.subselect)?.targetList?.[0]);
  return target && (target.name ?? titleOf(target.val!));
}

type Result = Field & { readonly node?: Node };

/** Translates the list after `SELECT` or `RETURNING`. `titles` are MySQL's names for expressions. */
export function resultsOf(scope: Scope, targets: readonly ResTarget[], titles: readonly string[] = []): Result[] {
  return targets.flatMap(({ name, val }, i): Result | Result[] => {
    const [last, source] = namesOf(as('ColumnRef', val)?.fields).toReversed();
    if (last === '*' && scope.sources.length === 0)
      throw new SqlError('42601', 'SELECT * with no tables specified is not valid', '1096 (HY000): No tables used');
    if (last === '*') return fieldsOf(scope, source);
    const term = termOf(scope, val!);
    if (term.type.title === 'record' && as('ColumnRef', val)) lacking('a whole row as a column');
    return { ...term, node: val, name: name ?? last ?? titles[i] ?? titleOf(val!) ?? '?column?' };
  });
}

/** Adds the queries of `WITH` to a new scope, and returns the clause for SQLite. */
export function withScope(outer: Scope, clause: WithClause | undefined): { scope: Scope; prefix: string } {
  if (!clause) return { scope: inner(outer), prefix: '' };
  const named = new Map(outer.named);
  const scope = { ...inner(outer), named };
  const parts = all('CommonTableExpr', clause.ctes).map(({ ctename = '', ctequery, aliascolnames }) => {
    const node = as('SelectStmt', ctequery) ?? lacking('a WITH query that changes rows');
    const [alias, names] = [newAlias(scope), namesOf(aliascolnames)];
    const declare = ({ fields }: Query): unknown =>
      named.set(ctename, { alias, fields: fields.map((field, i) => ({ ...field, name: names[i] ?? field.name })) });
    if (clause.recursive && node.larg) declare(scope.select(scope, node.larg));
    const query = scope.select(scope, node);
    declare(query);
    return `${alias} AS (${query.sql()})`;
  });
  return { scope, prefix: `WITH RECURSIVE ${parts} ` };
}

const listed = (terms: readonly Term[]): string => terms.map(({ sql }, i) => `${sql} AS c${i}`).join(', ') || 'NULL';

/** Gives each column of several lists one type. */
function aligned(session: Session, lists: readonly (readonly Term[])[], construct: string): Term[][] {
  if (lists.some(({ length }) => length !== lists[0]!.length))
    throw new SqlError(
      '42601',
      construct === 'VALUES'
        ? 'VALUES lists must all be the same length'
        : `each ${construct} query must have the same number of columns`,
      '1222 (21000): The used SELECT statements have a different number of columns',
    );
  const columns = lists[0]!.map((_, i) =>
    unified(
      session,
      lists.map((list) => list[i]!),
      'returned',
      mismatch(construct),
    ),
  );
  return lists.map((_, row) => columns.map((column) => column[row]!));
}

/** Translates `VALUES` or a set operation, whose rows are then read like a table's. */
function compound(
  scope: Scope,
  { op = 'SETOP_NONE', all: keepsAll, larg, rarg, valuesLists }: SelectStmt,
): { sql: string; fields: Field[] } {
  if (valuesLists) {
    const rows = aligned(
      scope.session,
      valuesLists.map((list) => termsOf(scope, itemsOf(list))),
      'VALUES',
    );
    const fields = rows[0]!.map(({ type }, i) => ({ sql: `column${i + 1}`, name: `column${i + 1}`, type }));
    return {
      sql: `SELECT ${listed(fields)} FROM (VALUES ${rows.map((row) => `(${row.map(({ sql }) => sql)})`)})`,
      fields,
    };
  }
  const word = op.replace('SETOP_', '');
  const nodes = [larg!, rarg!];
  const sides = nodes.map((side) => scope.select(scope, side));
  const terms = aligned(
    scope.session,
    sides.map(({ fields }) => fields),
    word,
  );
  const [left, right] = sides.map((side, i) => {
    const { sortClause, limitCount, limitOffset, withClause } = nodes[i]!;
    const sql = side.sql(terms[i]);
    return sortClause || limitCount || limitOffset || withClause ? `SELECT * FROM (${sql})` : sql;
  });
  return {
    sql: `${left} ${word}${keepsAll ? ' ALL' : ''} ${right}`,
    fields: sides[0]!.fields.map(({ name }, i) => ({ ...terms[0]![i]!, name })),
  };
}

/** Finds the result that `ORDER BY` or `GROUP BY` names by its position or its name. */
function resultNamed<One extends { name?: string }>(
  session: Session,
  results: readonly One[],
  node: Node,
  clause: string,
): One | undefined {
  const position = as('A_Const', node)?.ival;
  if (position && !results[(position.ival ?? 0) - 1])
    throw new SqlError(
      '42P10',
      `${clause} position ${position.ival ?? 0} is not in select list`,
      `1054 (42S22): Unknown column '${position.ival ?? 0}' in 'order clause'`,
    );
  if (position) return results[position.ival! - 1];
  const names = namesOf(as('ColumnRef', node)?.fields);
  return names.length === 1 ? results.find(({ name }) => isSameName(session, name ?? '', names[0]!)) : undefined;
}

/** Translates `GROUP BY`. A table whose primary key is grouped counts as grouped altogether. */
function groupsOf(
  scope: Scope,
  { groupClause = [] }: SelectStmt,
  targets: readonly ResTarget[],
  { grouped }: Grouping,
): string[] {
  const { session } = scope;
  const named = groupClause.length > 0 ? targets.map(({ name, val }) => ({ name: name ?? titleOf(val!), val })) : [];
  const keys = groupClause.map((given) => {
    const [name, more] = namesOf(as('ColumnRef', given)?.fields);
    const isColumn = name !== undefined && (more !== undefined || findField(scope, name));
    const node = (isColumn ? undefined : resultNamed(session, named, given, 'GROUP BY')?.val) ?? given;
    const term = within(scope, 'GROUP BY', () => termOf(scope, node));
    grouped.add(spellingOf(node)).add(term.sql);
    return term.value === undefined ? equalityKey(session, term) : 'NULL';
  });
  for (const { stored, fields } of keys.length > 0 ? scope.sources : []) {
    const key = stored ? placesOf(session, stored.table, primaryKeyOf(stored.table)) : [];
    if (key.length > 0 && key.every((place) => grouped.has(fields[place]!.sql)))
      for (const { sql } of fields) grouped.add(sql);
  }
  return keys;
}

function checkGrouping({ session, sources }: Scope, { loose }: Grouping, hasGroups: boolean): void {
  // MariaDB takes any row's value.
  if (loose === undefined || session.isMariaDb) return;
  if (isMysql(session) && hasGroups && sources.length > 1)
    lacking(`deciding whether ${loose} depends on the grouped columns`);
  const column = `nonaggregated column '${session.connection.database}.${loose}'`;
  const mysql = hasGroups
    ? `1055 (42000): Expression of SELECT list is not in GROUP BY clause and contains ${column} which is not functionally dependent on columns in GROUP BY clause`
    : `1140 (42000): In aggregated query without GROUP BY, the SELECT list contains ${column}`;
  const postgres = `column "${loose}" must appear in the GROUP BY clause or be used in an aggregate function`;
  throw new SqlError('42803', postgres, `${mysql}; this is incompatible with sql_mode=only_full_group_by`);
}

/** The order of rows without `ORDER BY`: as they were written in PostgreSQL, and by their primary key in MySQL. */
export function storedOrder({ session, sources }: Scope): string[] {
  return sources.flatMap(({ stored, fields }) => {
    if (!stored) return [];
    const key = isMysql(session) ? placesOf(session, stored.table, primaryKeyOf(stored.table)) : [];
    return key.length > 0 ? key.map((place) => equalityKey(session, fields[place]!)) : `${stored.alias}.rowid`;
  });
}

function limitsOf(scope: Scope, { limitCount, limitOffset, limitOption }: SelectStmt): [limit: number, offset: number] {
  const { session } = scope;
  if (limitOption === 'LIMIT_OPTION_WITH_TIES') lacking('WITH TIES');
  const read = (node: Node | undefined, clause: string, code: string): number | undefined => {
    const given = node && termOf({ ...inner(scope), outer: undefined, clause }, node);
    const count = given && cellOf(session, cast(session, given, BIGINT));
    // MySQL takes only digits here, so a parameter that is a string is an error.
    if (given && isMysql(session) && (given.type.kind === 'unknown' || Number(count) < 0))
      throw mysqlSyntaxError(given.sql, session.isMariaDb);
    if (Number(count) < 0) throw new SqlError(code, `${clause} must not be negative`);
    return typeof count === 'number' ? count : undefined;
  };
  return [read(limitCount, 'LIMIT', '2201W') ?? -1, read(limitOffset, 'OFFSET', '2201X') ?? 0];
}

/** A query with `FOR UPDATE` runs at once, and then stands for the rows that it has locked. */
export function translateQuery(outer: Scope, node: SelectStmt, titles?: readonly string[]): Query {
  if (!node.lockingClause) return translateSelect(outer, node, titles);
  const query = translateSelect(outer, { ...node, limitCount: undefined, limitOffset: undefined }, titles);
  const rows = valuesQuery(lockedRows(node, query, limitsOf(outer, node)), query.fields.length);
  const fields = query.fields.map(({ name, type }, i) => ({ name, type, sql: `c${i}` }));
  return { fields, sql: (terms = fields) => `SELECT ${listed(terms)} FROM (${rows})` };
}

/** Also returns the query's own scope. */
function translateSelect(outer: Scope, node: SelectStmt, titles?: readonly string[]): Query & { scope: Scope } {
  return nested(outer, () => {
    const { session } = outer;
    const { distinctClause, havingClause, sortClause, whereClause } = node;
    if (node.intoClause || node.windowClause) lacking('this form of SELECT');
    if (distinctClause && nameOf(distinctClause[0]!)) lacking('DISTINCT ON');
    const { scope, prefix } = withScope(outer, node.withClause);
    const parts = node.larg || node.valuesLists ? compound(scope, node) : undefined;
    const items = parts
      ? [addSource(scope, `(${parts.sql})`, parts.fields, {})]
      : (node.fromClause ?? []).map((item) => addItem(scope, item));
    const targets = all('ResTarget', node.targetList);
    const grouping: Grouping = { grouped: new Set() };
    const groups = groupsOf(scope, node, targets, grouping);
    scope.grouping = grouping;
    const fields: Result[] = parts ? fieldsOf(scope) : resultsOf(scope, targets, titles);
    const where = whereClause && conditionOf(scope, whereClause, 'WHERE');
    if (isMysql(session)) scope.results = fields;
    const having = havingClause && condition(session, termOf(scope, havingClause), 'HAVING');
    const order = all('SortBy', sortClause).map((item) => {
      const result =
        resultNamed(session, fields, item.node!, 'ORDER BY') ??
        (distinctClause && fields.find((field) => field.node && spellingOf(field.node) === spellingOf(item.node!)));
      const term = result ?? termOf(scope, item.node!);
      if (distinctClause && !session.isMariaDb && !fields.some(({ sql }) => sql === term.sql))
        throw new SqlError('42P10', 'for SELECT DISTINCT, ORDER BY expressions must appear in select list');
      return ordering(scope, term, item);
    });
    const isGrouped = groups.length > 0 || grouping.hasAggregate;
    if (isGrouped) checkGrouping(scope, grouping, groups.length > 0);
    scope.grouping = undefined;
    // A part of a compound query may have no order in SQLite.
    const isOutermost = outer.outer === undefined && outer.counts.depth === 1;
    if (!isGrouped && !distinctClause && (isOutermost || node.lockingClause || order.length > 0 || node.limitCount))
      order.push(...storedOrder(scope));
    const [limit, offset] = limitsOf(scope, node);
    const rest = [
      items.length > 0 && `FROM ${items}`,
      where && `WHERE ${where.sql}`,
      groups.length > 0 && `GROUP BY ${groups}`,
      having && `HAVING ${having.sql}`,
      order.length > 0 && `ORDER BY ${order}`,
      (limit >= 0 || offset > 0) && `LIMIT ${limit} OFFSET ${offset}`,
    ].filter(Boolean);
    const sql = (terms: readonly Term[] = fields): string =>
      // SQLite finds a recursive query only at the top of its definition.
      parts && rest.length === 1 && terms === fields
        ? prefix + parts.sql
        : `${prefix}SELECT ${distinctClause ? 'DISTINCT ' : ''}${listed(terms)} ${rest.join(' ')}`;
    return { fields, sql, scope };
  });
}
