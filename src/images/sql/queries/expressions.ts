/** Translates the expressions of a syntax tree into terms. */

import type { A_Const, A_Expr, CaseExpr, FuncCall, Node, SortBy, SubLink } from '@pgsql/types';
import { NotSimulated, SqlError } from '../errors.ts';
import { isMysql, spend } from '../session.ts';
import { all, as, itemsOf, lacking, type NodeName, type NodeOf, nameOf, namesOf, spellingOf } from '../syntax/parse.ts';
import { fitted } from '../values/cells.ts';
import { decimal } from '../values/decimals.ts';
import {
  arrayOf,
  BIGINT,
  BOOL,
  DATE,
  FLOAT,
  INT,
  NUMERIC,
  TEXT,
  TIME,
  TIMESTAMP,
  typeOf,
  UNKNOWN,
} from '../values/types.ts';
import { AGGREGATES, aggregate, WINDOW_FUNCTION } from './aggregates.ts';
import { functionCall } from './functions.ts';
import { compared, contains, noOperator, operation } from './operators.ts';
import { leaveUntyped } from './parameters.ts';
import { columnTerm, type Scope, within } from './scope.ts';
import {
  cast,
  computed,
  condition,
  constant,
  equalityKey,
  mismatch,
  orderKey,
  settled,
  type Term,
  unified,
  volatile,
} from './terms.ts';
import { now } from './time-functions.ts';

const MAX_DEPTH = 150;

/** Runs `read` one level deeper in the statement. */
export function nested<Result>({ counts }: Scope, read: () => Result): Result {
  if (++counts.depth > MAX_DEPTH) throw new NotSimulated('a statement that is nested this deeply');
  const result = read();
  counts.depth--;
  return result;
}

export function termOf(scope: Scope, node: Node): Term {
  const name = nameOf(node);
  const translate = (TRANSLATIONS[name] ?? lacking('this kind of expression')) as (
    scope: Scope,
    fields: unknown,
  ) => Term;
  const read = (): Term => translate(scope, as(name, node));
  const isGrouped = scope.grouping?.grouped.size && scope.grouping.grouped.has(spellingOf(node));
  const term = nested(scope, isGrouped ? () => within(scope, 'GROUP BY', read) : read);
  spend(scope.session, 1 + (term.sql.length >> 2));
  return term;
}

export const termsOf = (scope: Scope, nodes: readonly Node[] = []): Term[] => nodes.map((node) => termOf(scope, node));

/** Translates a condition that allows no aggregates. */
export const conditionOf = (scope: Scope, node: Node, clause: string): Term =>
  condition(
    scope.session,
    within(scope, clause, () => termOf(scope, node)),
    clause,
  );

/** Returns an item of SQLite's `ORDER BY`. Nulls are greatest in PostgreSQL, and least in MySQL. */
export function ordering(
  { session }: Scope,
  term: Term,
  { sortby_dir: direction, sortby_nulls: nulls }: SortBy,
): string {
  if (direction === 'SORTBY_USING') lacking('ORDER BY ... USING');
  const isDescending = direction === 'SORTBY_DESC';
  const isNullFirst =
    nulls === 'SORTBY_NULLS_DEFAULT' ? isDescending !== isMysql(session) : nulls === 'SORTBY_NULLS_FIRST';
  // SQLite would take a number for a column's position.
  const key = term.value === undefined ? orderKey(session, settled(term)) : 'NULL';
  return `${key} ${isDescending ? 'DESC' : 'ASC'} NULLS ${isNullFirst ? 'FIRST' : 'LAST'}`;
}

function orderClause(scope: Scope, nodes: Node[] | undefined): string {
  return nodes
    ? ` ORDER BY ${all('SortBy', nodes).map((item) => ordering(scope, termOf(scope, item.node!), item))}`
    : '';
}

const bool = (sql: string): Term => ({ sql: `(${sql})`, type: BOOL });

function literal({ session }: Scope, { isnull, ival, fval, boolval, sval }: A_Const): Term {
  if (isnull || sval) return constant(sval ? (sval.sval ?? '') : null, UNKNOWN);
  if (ival) return constant(ival.ival ?? 0, INT);
  if (boolval) return constant(Number(boolval.boolval ?? false), BOOL);
  const text = fval?.fval ?? '';
  if (!/^-?[\d.]+(e[+-]?\d+)?$/i.test(text)) lacking('this kind of literal');
  if (isMysql(session) && /e/i.test(text)) return constant(fitted(Number(text), { type: FLOAT }), FLOAT);
  return /^-?\d+$/.test(text) && Number.isSafeInteger(Number(text))
    ? constant(Number(text), BIGINT)
    : constant(decimal(text), NUMERIC);
}

function operator(scope: Scope, { kind, name, lexpr, rexpr }: A_Expr): Term {
  const { session } = scope;
  const sign = namesOf(name).at(-1)!;
  const left = lexpr ? termOf(scope, lexpr) : constant(0, INT);
  const list = termsOf(scope, as('List', rexpr) ? itemsOf(rexpr) : [rexpr!]);
  const right = list[0]!;
  if (!lexpr && sign === '-' && right.type.kind === 'interval')
    return operation(session, '*', right, constant(-1, INT));
  // A sign keeps a short float short, and makes an unsigned integer signed.
  if (!lexpr && (right.type.isSingle || right.type.isUnsigned))
    return right.type.isSingle
      ? operation(session, sign, constant(0, right.type), right)
      : operation(session, sign, left, { ...right, type: { ...right.type, isUnsigned: undefined } });
  switch (kind) {
    case 'AEXPR_OP':
    case 'AEXPR_LIKE':
    case 'AEXPR_ILIKE':
      return operation(session, sign, left, right);
    case 'AEXPR_DISTINCT':
    case 'AEXPR_NOT_DISTINCT':
      return compared(session, kind === 'AEXPR_DISTINCT' ? 'IS NOT' : 'IS', left, right);
    case 'AEXPR_NULLIF':
      return functionCall(session, 'nullif', [left, right]);
    case 'AEXPR_IN': {
      // PostgreSQL gives a longer list one type first.
      const use = list.length > 1 && left.type.isSingle && !isMysql(session) ? 'returned' : 'compared';
      const [first, ...others] = unified(session, [left, ...list], use, noOperator(sign)).map((term) =>
        equalityKey(session, term),
      );
      return bool(`${first} ${sign === '=' ? '' : 'NOT '}IN (${others})`);
    }
    case 'AEXPR_BETWEEN':
    case 'AEXPR_NOT_BETWEEN': {
      const lower = compared(session, '>=', left, right);
      // A parameter has its type by now.
      const both = `${lower.sql} AND ${compared(session, '<=', left.parameter ? termOf(scope, lexpr!) : left, list[1]!).sql}`;
      return bool(kind === 'AEXPR_BETWEEN' ? both : `NOT (${both})`);
    }
    case 'AEXPR_OP_ANY':
    case 'AEXPR_OP_ALL': {
      if (isMysql(session) || sign !== (kind === 'AEXPR_OP_ANY' ? '=' : '<>')) break;
      if (!right.type.element && right.type !== UNKNOWN)
        throw new SqlError('42809', 'op ANY/ALL (array) requires array on right side');
      const [wanted] = unified(
        session,
        [left, constant(null, right.type.element ?? UNKNOWN)],
        'compared',
        noOperator(sign),
      );
      const found = contains(session, wanted!, cast(session, right, arrayOf(wanted!.type)));
      return sign === '=' ? found : bool(`NOT ${found.sql}`);
    }
  }
  return lacking('this operator');
}

function caseTerm(scope: Scope, { arg, args, defresult }: CaseExpr): Term {
  const { session } = scope;
  const subject = arg && termOf(scope, arg);
  const branches = all('CaseWhen', args);
  const tests = termsOf(
    scope,
    branches.map(({ expr }) => expr!),
  ).map((test) => (subject ? compared(session, '=', subject, test) : condition(session, test, 'CASE/WHEN')));
  const given = [
    defresult ? termOf(scope, defresult) : constant(null, UNKNOWN),
    ...termsOf(
      scope,
      branches.map(({ result }) => result!),
    ),
  ];
  const [otherwise, ...results] = unified(session, given, 'returned', mismatch('CASE'));
  const whens = tests.map((test, i) => `WHEN ${test.sql} THEN ${results[i]!.sql}`);
  return { sql: `(CASE ${whens.join(' ')} ELSE ${otherwise!.sql} END)`, type: otherwise!.type };
}

function subquery(scope: Scope, { subLinkType: kind, subselect, testexpr, operName }: SubLink): Term {
  const { session } = scope;
  const query = scope.select(scope, as('SelectStmt', subselect)!);
  if (kind === 'EXISTS_SUBLINK') return bool(`EXISTS (${query.sql()})`);
  if (testexpr && isMysql(session) && as('SelectStmt', subselect)!.limitCount && !session.hasLooseRules)
    throw new SqlError(
      '0A000',
      '',
      `1235 (42000): This version of ${session.isMariaDb ? 'MariaDB' : 'MySQL'} doesn't yet support 'LIMIT & IN/ALL/ANY/SOME subquery'`,
    );
  const left = testexpr && termOf(scope, testexpr);
  if (query.fields.length !== 1)
    throw new SqlError(
      '42601',
      left ? 'subquery has too many columns' : 'subquery must return only one column',
      '1241 (21000): Operand should contain 1 column(s)',
    );
  const result: Term = { sql: 'c0', type: settled(query.fields[0]!).type };
  if (kind === 'ANY_SUBLINK' && (namesOf(operName)[0] ?? '=') === '=') {
    const [wanted, each] = unified(session, [left!, result], 'compared', noOperator('=')).map((term) =>
      equalityKey(session, term),
    );
    return bool(`${wanted} IN (SELECT ${each} FROM (${query.sql()}))`);
  }
  if (kind !== 'EXPR_SUBLINK') lacking('this kind of subquery');
  const only = volatile(
    session,
    result.type,
    [
      { sql: 'count(*)', type: BIGINT },
      { ...result, sql: 'max(c0)' },
    ],
    (count, cell) => {
      if (Number(count) <= 1) return cell!;
      throw new SqlError(
        '21000',
        'more than one row returned by a subquery used as an expression',
        '1242 (21000): Subquery returns more than 1 row',
      );
    },
  );
  return { sql: `(SELECT ${only.sql} FROM (${query.sql()}))`, type: result.type };
}

/** The frame of a window that names none. */
const DEFAULT_FRAME = 1058;

function call(scope: Scope, { funcname, args, agg_distinct, agg_order, agg_filter, over }: FuncCall): Term {
  const { session, grouping, clause } = scope;
  const name = namesOf(funcname).at(-1)!.toLowerCase();
  if (!AGGREGATES[session.dialect].test(name) && !(over && WINDOW_FUNCTION.test(name)))
    return functionCall(session, name, termsOf(scope, args));
  if (!grouping)
    throw new SqlError(
      over ? '42P20' : '42803',
      clause
        ? `${over ? 'window' : 'aggregate'} functions are not allowed in ${clause}`
        : 'aggregate function calls cannot be nested',
      '1111 (HY000): Invalid use of group function',
    );
  if (over && (over.frameOptions !== DEFAULT_FRAME || over.name || over.refname))
    lacking('a window with a name or a frame');
  const read = (): Term => {
    const partition = over?.partitionClause
      ? `PARTITION BY ${termsOf(scope, over.partitionClause).map((term) => equalityKey(session, term))}`
      : '';
    const filter = agg_filter ? ` FILTER (WHERE ${conditionOf(scope, agg_filter, 'FILTER').sql})` : '';
    const after = filter + (over ? ` OVER (${partition}${orderClause(scope, over.orderClause)})` : '');
    const terms = termsOf(scope, args);
    // The servers find distinct values by sorting them.
    const sorted =
      agg_distinct && /agg|concat/.test(name) && terms[0] && !terms[0].type.kind.startsWith('json')
        ? ` ORDER BY ${orderKey(session, settled(terms[0]))}`
        : '';
    return aggregate(session, name, terms, {
      distinct: agg_distinct ? 'DISTINCT ' : '',
      order: orderClause(scope, agg_order) || sorted,
      after,
    });
  };
  if (over) return read();
  grouping.hasAggregate = true;
  return within(scope, undefined, read);
}

const TRANSLATIONS: { [Name in NodeName]?: (scope: Scope, fields: NodeOf<Name>) => Term } = {
  A_Const: literal,
  A_Expr: operator,
  CaseExpr: caseTerm,
  FuncCall: call,
  SubLink: subquery,
  ColumnRef: (scope, { fields }) => columnTerm(scope, namesOf(fields)),
  ParamRef({ session }, { number = 0 }) {
    const value = session.script.values?.[number - 1];
    if (value === undefined) throw new SqlError('42P02', `there is no parameter $${number}`);
    const [term, type] = [constant(value, UNKNOWN), session.parameters?.types.get(number)];
    return type ? cast(session, term, type) : { ...term, parameter: number };
  },
  TypeCast: (scope, { arg, typeName }) => cast(scope.session, termOf(scope, arg!), typeOf(scope.session, typeName!)),
  BoolExpr(scope, { boolop = '', args }) {
    const word = boolop.replace('_EXPR', '');
    const parts = termsOf(scope, args).map((term) => condition(scope.session, term, word).sql);
    return bool(word === 'NOT' ? `NOT ${parts[0]}` : parts.join(` ${word} `));
  },
  NullTest(scope, { arg, nulltesttype }) {
    const term = termOf(scope, arg!);
    leaveUntyped(scope.session, [term]);
    return bool(`${term.sql} IS ${nulltesttype === 'IS_NULL' ? '' : 'NOT '}NULL`);
  },
  BooleanTest(scope, { arg, booltesttype = '' }) {
    const test = booltesttype.replaceAll('_', ' ');
    return bool(`${condition(scope.session, termOf(scope, arg!), test).sql} ${test.replace('UNKNOWN', 'NULL')}`);
  },
  CoalesceExpr: (scope, { args }) => functionCall(scope.session, 'coalesce', termsOf(scope, args)),
  MinMaxExpr: (scope, { op, args }) =>
    functionCall(scope.session, op === 'IS_LEAST' ? 'least' : 'greatest', termsOf(scope, args)),
  A_ArrayExpr(scope, { elements }) {
    if (!elements) return constant('{}', UNKNOWN);
    const terms = unified(scope.session, termsOf(scope, elements), 'returned', mismatch('ARRAY'));
    if (terms[0]!.type.element) lacking('an array of arrays');
    return computed(scope.session, arrayOf(terms[0]!.type), terms, (...cells) => JSON.stringify(cells));
  },
  SQLValueFunction({ session }, { op = '' }) {
    if (/USER|ROLE/.test(op)) return constant(session.connection.user + (isMysql(session) ? '@%' : ''), TEXT);
    if (op === 'SVFOP_CURRENT_SCHEMA') return functionCall(session, 'current_schema', []);
    if (op.startsWith('SVFOP_CURRENT_TIMESTAMP')) return now(session);
    const type = { SVFOP_CURRENT_DATE: DATE, SVFOP_LOCALTIMESTAMP: TIMESTAMP, SVFOP_LOCALTIME: TIME }[op as string];
    return cast(session, now(session), type ?? lacking(op.replace('SVFOP_', '')));
  },
};
