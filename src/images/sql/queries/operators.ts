/** Comparisons, arithmetic, patterns, and the operators on text, times, arrays and JSON. */

import type { Type } from '../data.ts';
import { NotSimulated, SqlError } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import { elementsOf, fitted } from '../values/cells.ts';
import * as decimals from '../values/decimals.ts';
import { compactJson, normalJson, parseJson, partOf, stringIn } from '../values/json.ts';
import { combined, DAY, intervalOf, shifted } from '../values/times.ts';
import {
  BIGINT,
  BOOL,
  DATE,
  DATETIME,
  FLOAT,
  INT,
  INTERVAL,
  isJson,
  isMoment,
  isNumber,
  NUMERIC,
  TEXT,
  TIMESTAMP,
  UNSIGNED_BIGINT,
} from '../values/types.ts';
import { deduce } from './parameters.ts';
import { cast, equalityKey, orderKey, settled, strict, type Term, unified, volatile } from './terms.ts';

export const noOperator =
  (sign: string) =>
  (a: Type, b: Type): SqlError =>
    new SqlError('42883', `operator does not exist: ${a.title} ${sign} ${b.title}`);

/** `sign` may also be SQLite's `IS` or `IS NOT`. */
export function compared(session: Session, sign: string, left: Term, right: Term): Term {
  const key = /^[<>]=?$/.test(sign) ? orderKey : equalityKey;
  const [a, b] = unified(session, [left, right], 'compared', noOperator(sign)).map((term) => key(session, term));
  return { sql: `(${a} ${sign} ${b})`, type: BOOL };
}

export function operation(session: Session, sign: string, left: Term, right: Term): Term {
  if (/^(=|<>|<|>|<=|>=)$/.test(sign)) return compared(session, sign, left, right);
  if (/^!?~~\*?$/.test(sign)) return like(session, sign, left, right);
  if (sign === '->' || sign === '->>') return jsonPart(session, sign, left, right);
  if (sign === '==' || (sign === '||' && [left, right].every(({ type }) => isNumber(type))))
    throw noOperator(sign)(left.type, right.type);
  if (sign === '||' && !left.type.element && !right.type.element && left.type.kind !== 'jsonb') {
    const texts = [left, right].map((term) => cast(session, term, TEXT));
    return strict(session, TEXT, texts, (a: string, b: string) => a + b);
  }
  if (!/^[-+*/%]$/.test(sign) || isJson(left.type))
    throw new NotSimulated(`the operator ${sign} on ${left.type.title}`);
  const isTemporal = [left, right].some(
    ({ type }) => isMoment(type) || type.kind === 'interval' || type.kind === 'time',
  );
  return isTemporal ? timeArithmetic(session, sign, left, right) : arithmetic(session, sign, left, right);
}

const ON_NUMBERS: Readonly<Record<string, (a: number, b: number) => number>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
};

export function arithmetic(session: Session, sign: string, left: Term, right: Term): Term {
  const mysql = isMysql(session);
  if (!mysql && left.type.kind === 'unknown' && right.type.kind === 'unknown')
    throw new SqlError('42725', `operator is not unique: unknown ${sign} unknown`);
  const given = [left, right].map((term) =>
    mysql && !isNumber(term.type) ? cast(session, term, term.type.kind === 'bool' ? BIGINT : FLOAT) : term,
  );
  if (given.some(({ type }) => !isNumber(type) && type.kind !== 'unknown'))
    throw noOperator(sign)(left.type, right.type);
  let terms = unified(session, given, 'compared', noOperator(sign));
  if (mysql && sign === '/' && terms[0]!.type.kind === 'int') terms = terms.map((term) => cast(session, term, NUMERIC));
  const { type } = terms[0]!;
  const onDecimals = {
    '+': decimals.add,
    '-': decimals.subtract,
    '*': decimals.multiply,
    '/': (a: string, b: string) => decimals.divide(a, b, decimals.quotientScale(a, b, mysql)),
  }[sign];
  const unsigned = [left, right].some((term) => term.type.isUnsigned);
  if (unsigned && type.kind === 'int' && sign !== '%' && !session.hasLooseRules)
    return unsignedResult(session, sign, terms);
  return strict(session, type, terms, (a, b) => {
    if ((sign === '/' || sign === '%') && Number(b) === 0) {
      if (mysql) return null;
      throw new SqlError('22012', 'division by zero');
    }
    if (type.kind === 'numeric') return (onDecimals ?? decimals.remainder)(String(a), String(b));
    const result = ON_NUMBERS[sign]!(Number(a), Number(b));
    return fitted(type.kind === 'int' ? Math.trunc(result) : result, { type });
  });
}

/** It is not computed ahead, so that `IF(n > 0, n - 1, 0)` does not fail. Simplified: the error has values for names. */
function unsignedResult(session: Session, sign: string, terms: readonly Term[]): Term {
  return volatile(session, UNSIGNED_BIGINT, terms, (a, b) => {
    if (a === null || b === null) return null;
    const result = ON_NUMBERS[sign]!(Number(a), Number(b));
    if (result >= 0) return fitted(result, { type: UNSIGNED_BIGINT });
    throw new SqlError('22003', '', `1690 (22003): BIGINT UNSIGNED value is out of range in '${a} ${sign} ${b}'`);
  });
}

function timeArithmetic(session: Session, sign: string, left: Term, right: Term): Term {
  const [a, b] = [left.type, right.type];
  const direction = sign === '+' ? 1 : sign === '-' ? -1 : 0;
  if (isMysql(session)) {
    if (b.kind !== 'interval' || !direction) throw new NotSimulated('arithmetic on dates without INTERVAL');
    const moment = isMoment(a) ? left : cast(session, left, DATETIME);
    // MySQL's intervals of days and more are marked as dates.
    const type = moment.type.kind === 'date' && b.title !== DATE.title ? DATETIME : moment.type;
    return strict(session, type, [moment, right], (at: number, step: string) =>
      shifted(at, intervalOf(step), direction),
    );
  }
  if ((sign === '+' && isMoment(b) && !isMoment(a)) || (sign === '*' && b.kind === 'interval' && a.kind !== 'interval'))
    return timeArithmetic(session, sign, right, left);
  if (a.kind === 'time' || b.kind === 'time') throw new NotSimulated('arithmetic on times of day');
  if (a.kind === 'date' && b.kind === 'int' && direction)
    return strict(session, DATE, [left, right], (at: number, days: number) => at + direction * days * DAY);
  if (isMoment(a) && direction && (b.kind === 'interval' || (b.kind === 'unknown' && sign === '+')))
    return strict(
      session,
      a.kind === 'date' ? TIMESTAMP : a,
      [left, cast(session, right, INTERVAL)],
      (at: number, step: string) => shifted(at, intervalOf(step), direction),
    );
  if (a.kind === 'interval' && !direction && sign !== '%' && (isNumber(b) || b.kind === 'unknown'))
    return strict(session, INTERVAL, [left, cast(session, right, FLOAT)], (step: string, factor: number) => {
      if (sign === '/' && factor === 0) throw new SqlError('22012', 'division by zero');
      return combined([0, 0, 0], intervalOf(step), sign === '*' ? factor : 1 / factor);
    });
  const terms = unified(session, [left, right], 'compared', noOperator(sign));
  const { kind } = terms[0]!.type;
  if (kind === 'interval' && direction)
    return strict(session, INTERVAL, terms, (base: string, step: string) =>
      combined(intervalOf(base), intervalOf(step), direction),
    );
  if (sign !== '-') throw noOperator(sign)(a, b);
  return strict(session, kind === 'date' ? INT : INTERVAL, terms, (end: number, start: number) =>
    kind === 'date' ? (end - start) / DAY : `0 ${Math.trunc((end - start) / DAY)} ${(end - start) % DAY}`,
  );
}

const MAX_PATTERN = 500;

/** The parser writes `LIKE` as `~~`, and `ILIKE` as `~~*`. SQLite's `GLOB` does the matching. */
function like(session: Session, sign: string, left: Term, right: Term): Term {
  if (!isMysql(session) && [left, right].some((term) => settled(term).type.kind !== 'text'))
    throw noOperator(sign)(left.type, right.type);
  const cased = (text: string): string => (isMysql(session) || sign.endsWith('*') ? text.toLowerCase() : text);
  const text = strict(session, TEXT, [cast(session, left, TEXT)], cased);
  const glob = strict(session, TEXT, [cast(session, right, TEXT)], (pattern: string) => {
    // SQLite counts a whole match as one step.
    if (pattern.length > MAX_PATTERN) throw new NotSimulated('a pattern of this length');
    return cased(pattern).replace(/\\.|[%_*?[]/gs, (part) =>
      part === '%' ? '*' : part === '_' ? '?' : part.at(-1)!.replace(/[*?[]/, '[$&]'),
    );
  });
  return { sql: `(${text.sql} ${sign[0] === '!' ? 'NOT ' : ''}GLOB ${glob.sql})`, type: BOOL };
}

/** Reads MySQL's paths of the forms `$.a` and `$[0]`. */
function pathOf(text: string): (string | number)[] {
  if (!/^\$(\.\w+|\[\d+\])*$/.test(text)) throw new NotSimulated(`the JSON path ${text}`);
  return [...text.matchAll(/\.(\w+)|\d+/g)].map(([index, name]) => name ?? Number(index));
}

export function jsonPart(session: Session, sign: string, left: Term, right: Term): Term {
  if (!isJson(left.type)) throw noOperator(sign)(left.type, right.type);
  deduce(session, right, TEXT);
  return strict(session, sign === '->' ? left.type : TEXT, [left, right], (json: string, key: string | number) => {
    const part = (isMysql(session) ? pathOf(String(key)) : [key]).reduce(partOf, parseJson(json));
    if (part === undefined || (part === null && sign === '->>' && !isMysql(session))) return null;
    if (sign === '->>' && typeof part === 'string') return stringIn(part);
    return left.type.kind === 'jsonb' ? normalJson(part) : compactJson(part);
  });
}

/** `= ANY (array)`. The array's elements have the type of `left`. */
export function contains(session: Session, left: Term, array: Term): Term {
  const plain = (cell: unknown): unknown => (left.type.kind === 'numeric' && cell !== null ? Number(cell) : cell);
  return strict(session, BOOL, [left, array], (wanted, list) => {
    const elements = elementsOf(list).map(plain);
    return elements.includes(plain(wanted)) ? 1 : elements.includes(null) ? null : 0;
  });
}
