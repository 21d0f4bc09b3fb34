/**
 * Answers the queries that applications repeat on tables which grow for hours: counts, and a page of rows. SQLite would
 * read the whole table each time.
 */
import type { Node, SelectStmt } from '@pgsql/types';
import type { Cell, Column, Row, Table } from '../data.ts';
import { isMysql, type Session, spend } from '../session.ts';
import { findTable, primaryKeyOf } from '../store/catalogue.ts';
import { rowsOf } from '../store/transactions.ts';
import { all, as, namesOf } from '../syntax/parse.ts';
import { BIGINT } from '../values/types.ts';
import { stepsFor } from '../wasm/sqlite.ts';

const CLAUSES = new Set(['targetList', 'fromClause', 'groupClause', 'limitCount', 'limitOffset', 'limitOption', 'op']);

/** By list of rows, and then by column. A list can only have grown since it was counted. */
const tallies = new WeakMap<readonly Row[], { covered: number; counts: Map<Cell, number> }[]>();

function countsBy(rows: readonly Row[], place: number): Map<Cell, number> {
  const tally = ((tallies.get(rows) ?? tallies.set(rows, []).get(rows)!)[place] ??= { covered: 0, counts: new Map() });
  for (; tally.covered < rows.length; tally.covered++) {
    const cell = rows[tally.covered]![place]!;
    tally.counts.set(cell, (tally.counts.get(cell) ?? 0) + 1);
  }
  return tally.counts;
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
function countOf(node: Node | undefined, otherwise: number): number {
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
  const [limit, offset] = [countOf(node.limitCount, Number.POSITIVE_INFINITY), countOf(node.limitOffset, 0)];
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
  const stored = rowsOf(session, table);
  const groups = !isCounting ? [] : group < 0 ? [[null, stored.length] as const] : [...countsBy(stored, group)];
  const rows = isCounting
    ? groups
        .slice(offset, offset + limit)
        .map(([cell, count]) => targets.map(({ place }) => (place < 0 ? count : cell)))
    : stored.slice(offset, offset + limit).map((row) => targets.map(({ place }) => row[place]!));
  for (const row of rows) spend(session, stepsFor(row));
  const fields = targets.map(({ name: alias, place }, i) => {
    const column = table.columns[place] ?? { name: titles[i] ?? 'count', type: BIGINT };
    return { name: alias ?? column.name, type: column.type };
  });
  return { fields, rows };
}
