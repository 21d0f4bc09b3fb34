/** Translates the items of `FROM`, and adds their columns to the scope. */

import type { Alias, JoinExpr, Node, RangeFunction, RangeVar } from '@pgsql/types';
import type { Table } from '../data.ts';
import { SqlError, unknownColumn } from '../errors.ts';
import { isMysql } from '../session.ts';
import { tableNamed } from '../store/catalogue.ts';
import { mirrorOf } from '../store/mirror.ts';
import { shareTable } from '../store/table-locks.ts';
import { as, itemsOf, lacking, namesOf } from '../syntax/parse.ts';
import { INT } from '../values/types.ts';
import { catalogueNamed } from './catalogues.ts';
import { conditionOf, nested, termsOf } from './expressions.ts';
import { compared } from './operators.ts';
import { type Field, findField, inner, type Scope, type Source } from './scope.ts';
import { cast, cellOf, settled, valuesQuery } from './terms.ts';

export const newAlias = ({ counts }: Scope): string => `s${counts.aliases++}`;

/** `item` is a table or a subquery of SQLite, whose columns are `c0`, `c1` and so on. */
export function addSource(
  scope: Scope,
  item: string,
  columns: readonly Pick<Field, 'name' | 'type'>[],
  given: Alias,
  table?: Table,
): string {
  const { aliasname: name = '', colnames } = given;
  if (name !== '' && scope.sources.some((source) => source.name === name))
    throw new SqlError(
      '42712',
      `table name "${name}" specified more than once`,
      `1066 (42000): Not unique table/alias: '${name}'`,
    );
  const alias = newAlias(scope);
  const names = namesOf(colnames);
  const fields = columns.map((column, i) => ({
    ...settled({ sql: `${alias}.c${i}`, type: column.type }),
    name: names[i] ?? column.name,
    table: name,
  }));
  scope.sources.push({ name, fields, ...(table && { stored: { table, alias } }) });
  return `${item} ${alias}`;
}

export function addTable(scope: Scope, name: RangeVar): string {
  const alias = name.alias ?? { aliasname: name.relname };
  const named = name.schemaname ? undefined : scope.named.get(name.relname!);
  if (named) return addSource(scope, named.alias, named.fields, alias);
  const catalogue = catalogueNamed(scope.session, name);
  if (catalogue) {
    const { columns, rows } = catalogue;
    const item = addSource(scope, `(${valuesQuery(rows(scope.session), columns.length)})`, columns, alias);
    // Libraries select all columns of the standard's catalogues only to see whether a row exists.
    scope.sources.at(-1)!.partial = /^information_schema$/i.test(name.schemaname ?? '') ? 'listed' : 'unlisted';
    return item;
  }
  const table = tableNamed(scope.session, name);
  shareTable(scope.session, table);
  if (!table.query) return addSource(scope, mirrorOf(scope.session, table).name, table.columns, alias, table);
  const query = scope.select({ ...inner(scope), outer: undefined, named: new Map() }, as('SelectStmt', table.query)!);
  // A view keeps the columns that it had at first.
  return addSource(scope, `(${query.sql()})`, table.columns, alias);
}

function addJoin(
  scope: Scope,
  { jointype = 'JOIN_INNER', larg, rarg, quals, usingClause, isNatural, alias }: JoinExpr,
): string {
  if (isNatural || alias || (usingClause && /RIGHT|FULL/.test(jointype))) lacking('this kind of join');
  const first = scope.sources.length;
  const left = addItem(scope, larg!);
  const middle = scope.sources.length;
  const right = addItem(scope, rarg!);
  const among = (sources: Source[], name: string): Field => {
    const field = findField({ ...inner(scope, sources), outer: undefined }, name);
    if (!field) throw unknownColumn(name);
    return field;
  };
  const tests = namesOf(usingClause).map((name) => {
    const pair = [among(scope.sources.slice(first, middle), name), among(scope.sources.slice(middle), name)] as const;
    pair[1].isHidden = true;
    return compared(scope.session, '=', ...pair).sql;
  });
  if (quals) tests.push(conditionOf(scope, quals, 'JOIN/ON').sql);
  return `${left} ${jointype.replace('JOIN_', '')} JOIN ${as('JoinExpr', rarg) ? `(${right})` : right} ON ${tests.join(' AND ') || 1}`;
}

/** The only function that gives rows here is `generate_series` of integers. */
function addSeries(scope: Scope, { functions, alias = {}, ordinality }: RangeFunction): string {
  const { session } = scope;
  const { funcname, args } = as('FuncCall', itemsOf(functions?.[0])[0]) ?? {};
  const name = namesOf(funcname).at(-1) ?? '';
  const bounds = name === 'generate_series' && !ordinality && !isMysql(session) ? termsOf(inner(scope), args) : [];
  if (bounds.length < 2 || bounds.some(({ type, value }) => !/^(int|unknown)$/.test(type.kind) || value === undefined))
    lacking(`${name} in FROM`);
  const [first, last, step = 1] = bounds.map((bound) => Number(cellOf(session, cast(session, bound, INT))));
  const fits = (sql: string): string => `${sql} ${step > 0 ? '<=' : '>='} ${last}`;
  const series = `WITH RECURSIVE n(c0) AS (SELECT ${first} WHERE ${fits(String(first))} UNION ALL SELECT c0 + ${step} FROM n WHERE ${fits(`c0 + ${step}`)})`;
  const { aliasname = name } = alias;
  return addSource(scope, `(${series} SELECT c0 FROM n)`, [{ name: aliasname, type: INT }], { ...alias, aliasname });
}

export function addItem(scope: Scope, node: Node): string {
  if ('RangeVar' in node) return addTable(scope, node.RangeVar);
  if ('JoinExpr' in node) return nested(scope, () => addJoin(scope, node.JoinExpr));
  if ('RangeFunction' in node) return addSeries(scope, node.RangeFunction);
  if (!('RangeSubselect' in node) || node.RangeSubselect.lateral) lacking('this item of FROM');
  const { subquery, alias } = node.RangeSubselect;
  if (!alias && isMysql(scope.session))
    throw new SqlError('42601', '', '1248 (42000): Every derived table must have its own alias');
  const query = scope.select({ ...scope, sources: [] }, as('SelectStmt', subquery)!);
  return addSource(scope, `(${query.sql()})`, query.fields, alias ?? {});
}
