/**
 * Answers the queries that applications repeat on tables which grow for hours: counts, and a page of rows. SQLite would
 * read the whole table each time.
 */
import type { Node, SelectStmt } from '@pgsql/types';
import type { Cell, Column, Row, Table } from '../data.ts';
import { isMysql, type Session, spend } from '../session.ts';
import { findTable, primaryKeyOf } from '../store/catalogue.ts';
import { countOf, indexOf, rowsIn } from '../store/heap.ts';
import { visibleIn } from '../store/transactions.ts';
import { all, as, namesOf } from '../syntax/parse.ts';
import { BIGINT } from '../values/types.ts';
import { stepsFor } from '../wasm/sqlite.ts';

const CLAUSES = new Set(['targetList', 'fromClause', 'groupClause', 'limitCount', 'limitOffset', 'limitOption', 'op']);

/** Returns each value of a column with the number of its rows, in the order of their first rows. */
function countsBy(table: Table, place: number): (readonly [Cell, number])[] {
  const first = (ids: ReadonlySet<number>): number => ids.values().next().value!;
  return [...indexOf(table, { places: [place], ignoresCase: false })]
    .sort(([, a], [, b]) => first(a) - first(b))
    .map(([cell, ids]) => [cell, ids.size]);
}

/** Returns the position of a column that is named plainly, or -1. */
function placeIn({ columns }: Table, node: Node | undefined): number {
  const [name, more] = namesOf(as('ColumnRef', node)?.fields);
  return more === undefined ? columns.findIndex((column) => column.name === name) : -1;
}

function countsAllRows(table: Table, node: Node | undefined): boolean {
  const { funcname, args = [], agg_star, agg_distinct, agg_filter, agg_order, over } = as('FuncCall', node) ?? {};
  if (namesOf(funcname).join().toLowerCase() !== 'count' || agg_distinct || agg_filter || agg_order || over)
    return false;
  return agg_star ?? (args.length === 1 && table.columns[placeIn(table, args[0])]?.isRequired === true);
}

/** Returns a limit's number, or NaN for anything else. */
function limitOf(node: Node | undefined, otherwise: number): number {
  const given = as('A_Const', node)?.ival;
  return node ? (given ? (given.ival ?? 0) : Number.NaN) : otherwise;
}

/** Returns null if the query is of another kind. */
export function shortcut(
  session: Session,
  node: SelectStmt,
  titles: readonly string[] = [],
): { fields: Column[]; rows: Row[] } | null {
  const { fromClause = [], groupClause = [] } = node;
  const name = as('RangeVar', fromClause[0]);
  if (
    !name ||
    name.alias ||
    fromClause.length > 1 ||
    groupClause.length > 1 ||
    Object.keys(node).some((key) => !CLAUSES.has(key))
  )
    return null;
  const table = findTable(session, name);
  const [limit, offset] = [limitOf(node.limitCount, Number.POSITIVE_INFINITY), limitOf(node.limitOffset, 0)];
  if (!table || table.query || !(limit >= 0 && offset >= 0)) return null;
  const targets = all('ResTarget', node.targetList).map((target) => ({ ...target, place: placeIn(table, target.val) }));
  const group = placeIn(table, groupClause[0]);
  const isCounting = groupClause.length > 0 || targets.some(({ place }) => place < 0);
  // MySQL groups text whatever its case, and keeps rows in the order of their primary key.
  const isSimple = isCounting
    ? (groupClause.length === 0 ||
        (!isMysql(session) && /^(int|text|bool)$/.test(table.columns[group]?.type.kind ?? ''))) &&
      targets.every(({ place, val }) => (place < 0 ? countsAllRows(table, val) : place === group))
    : !isMysql(session) || primaryKeyOf(table).length === 0;
  if (!isSimple) return null;
  const view = visibleIn(session, table);
  // The counts are those of the latest committed rows.
  if (isCounting && (session.readsSnapshot || view.ownRows.length + view.ownRemoved.length > 0)) return null;
  const groups = !isCounting ? [] : group < 0 ? [[null, countOf(table)] as const] : countsBy(table, group);
  const rows = isCounting
    ? groups
        .slice(offset, offset + limit)
        .map(([cell, count]) => targets.map(({ place }) => (place < 0 ? count : cell)))
    : rowsIn(view, offset + limit)
        .slice(offset, offset + limit)
        .map((row) => targets.map(({ place }) => row[place]!));
  for (const row of rows) spend(session, stepsFor(row));
  const fields = targets.map(({ name: alias, place }, i) => {
    const column = table.columns[place] ?? { name: titles[i] ?? 'count', type: BIGINT };
    return { name: alias ?? column.name, type: column.type, table: place < 0 ? undefined : table.name };
  });
  return { fields, rows };
}
