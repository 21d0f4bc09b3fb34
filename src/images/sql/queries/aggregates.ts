/** Aggregates and window functions. SQLite computes them, or collects the values where it lacks their type. */

import type { Cell, Type } from '../data.ts';
import { NotSimulated } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import * as decimals from '../values/decimals.ts';
import { arrayOf, BIGINT, FLOAT, isNumber, JSON_TYPE, JSONB, NUMERIC, TEXT } from '../values/types.ts';
import { noFunction } from './functions.ts';
import { leaveUntyped } from './parameters.ts';
import { asJson, cast, computed, equalityKey, orderKey, settled, type Term } from './terms.ts';

export const AGGREGATES = {
  postgres: /^(count|sum|avg|min|max|bool_and|every|bool_or|string_agg|array_agg|jsonb?_agg)$/,
  mysql: /^(count|sum|avg|min|max|group_concat|string_agg_of|json_arrayagg)$/,
};
export const WINDOW_FUNCTION = /^(row_number|rank|dense_rank|lag|lead)$/;

/** The clauses of a call, for SQLite. */
export interface Clauses {
  readonly distinct: string;
  readonly order: string;
  /** `FILTER` and `OVER`. */
  readonly after: string;
}

export function aggregate(
  session: Session,
  name: string,
  given: readonly Term[],
  { distinct, order, after }: Clauses,
): Term {
  if (name === 'count') leaveUntyped(session, given);
  const args = given.map(settled);
  const [first, second] = args;
  const native = (call: string, sql: string, type: Type): Term => ({
    sql: `${call}(${distinct}${sql}${order})${after}`,
    type,
  });
  /** Nulls are among the values, and there is at least one. */
  const collected = (type: Type, sql: string, combine: (cells: Cell[]) => Cell): Term =>
    computed(session, type, [native('json_group_array', sql, TEXT)], (list) => {
      const cells = JSON.parse(String(list)) as Cell[];
      return cells.length > 0 ? combine(cells) : null;
    });
  const present = (cells: Cell[]): string[] => cells.filter((cell) => cell !== null).map(String);

  if (/^(row_number|rank|dense_rank)$/.test(name) && !first) return native(name, '', BIGINT);
  if (name === 'count' && !second)
    return native(name, first ? (distinct ? equalityKey(session, first) : first.sql) : '*', BIGINT);
  if (!first) throw noFunction(session, name, args);
  const { type } = first;
  if (/^(string_agg|string_agg_of|group_concat)$/.test(name)) {
    if (name === 'string_agg' && (type.kind !== 'text' || !second)) throw noFunction(session, name, given);
    const separator = name === 'group_concat' ? (second ? undefined : ',') : second?.value;
    if (separator === undefined) throw new NotSimulated(`this form of ${name}`);
    return collected(TEXT, cast(session, first, TEXT).sql, (cells) =>
      present(cells).length > 0 ? present(cells).join(String(separator ?? '')) : null,
    );
  }
  if (second) throw new NotSimulated(`${name} with several arguments`);
  if (name === 'lag' || name === 'lead') return native(name, first.sql, type);
  if (name === 'array_agg') return collected(arrayOf(type), first.sql, (cells) => JSON.stringify(cells));
  if (name.startsWith('json')) {
    const list = collected(JSON_TYPE, asJson(session, first).sql, (cells) => `[${cells.join(', ')}]`);
    return name === 'json_agg' ? list : cast(session, list, JSONB);
  }
  if (/^(bool|every)/.test(name) && type.kind === 'bool')
    return native(name === 'bool_or' ? 'max' : 'min', first.sql, type);
  if ((name === 'min' || name === 'max') && (isMysql(session) || !/^(bool|uuid|json)/.test(type.kind))) {
    const key = orderKey(session, first);
    if (key === first.sql) return native(name, key, type);
    return collected(type, `json_array(${key}, ${first.sql})`, (pairs) =>
      best(pairs as unknown as Cell[][], name === 'max'),
    );
  }
  if ((name !== 'sum' && name !== 'avg') || (!isNumber(type) && !isMysql(session))) {
    if (type.kind === 'interval') throw new NotSimulated(`${name} of intervals`);
    throw noFunction(session, name, args);
  }
  if (type.isSingle && name === 'sum' && !isMysql(session)) return cast(session, native(name, first.sql, FLOAT), type);
  if (type.kind === 'float' || (!isNumber(type) && type.kind !== 'bool'))
    return native(name, cast(session, first, FLOAT).sql, FLOAT);
  if (name === 'sum' && type.kind !== 'numeric') {
    const sum = native(name, first.sql, BIGINT);
    return isMysql(session) || type.bits === 64 ? cast(session, sum, NUMERIC) : sum;
  }
  return collected(NUMERIC, first.sql, (cells) => {
    const values = present(cells);
    if (values.length === 0) return null;
    const [sum, count] = [values.reduce(decimals.add), String(values.length)];
    return name === 'sum' ? sum : decimals.divide(sum, count, decimals.quotientScale(sum, count, isMysql(session)));
  });
}

/** Returns the value of the pair with the least or greatest key. */
function best(pairs: Cell[][], isGreatest: boolean): Cell {
  const known = pairs.filter(([key]) => key !== null);
  return known.reduce((a, b) => (b[0]! > a![0]! === isGreatest ? b : a), known[0])?.[1] ?? null;
}
