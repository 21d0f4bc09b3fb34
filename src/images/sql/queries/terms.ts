/**
 * A term is an expression for SQLite, with the type that the real server would give it. SQLite has no such types, so
 * whatever depends on them is a JavaScript function, which SQLite calls through `js`.
 */

import { type Cell, type Kind, quote, type Row, type Type } from '../data.ts';
import { NotSimulated, SqlError } from '../errors.ts';
import { isMysql, type Session, spend } from '../session.ts';
import { elementsOf, fitted, jsonValueOf, readCell, type Target, textOf, type Value } from '../values/cells.ts';
import { decimal, round } from '../values/decimals.ts';
import { DAY, floorTo, intervalOf, lengthOf } from '../values/times.ts';
import { BIGINT, BOOL, FLOAT, isJson, isMoment, isNumber, NUMERIC, TEXT, TIMESTAMP, VARCHAR } from '../values/types.ts';
import { MAX_TEXT, sqlite, stepsFor } from '../wasm/sqlite.ts';
import { deduce } from './parameters.ts';

export interface Term {
  readonly sql: string;
  readonly type: Type;
  /** Present if it is known without SQLite. */
  readonly value?: Cell;
  /** Its number, if it is a parameter of PostgreSQL. */
  readonly parameter?: number;
}

const STEPS_PER_QUERY = 200;
const STEPS_PER_CALL = 20;

export function constant(value: Cell, type: Type): Term {
  if (typeof value === 'string' && value.includes('\0'))
    throw new SqlError('22021', 'invalid byte sequence for encoding "UTF8": 0x00');
  return { sql: value === null ? 'NULL' : typeof value === 'string' ? quote(value) : `(${value})`, type, value };
}

/** Returns a query that gives these rows, with the columns `c0`, `c1` and so on. */
export function valuesQuery(rows: readonly Row[], width: number): string {
  const columns = Array.from({ length: width }, (_, i) => `${rows.length > 0 ? `column${i + 1}` : 'NULL'} AS c${i}`);
  const tuples = rows.map((row) => `(${row.map((cell) => constant(cell, TEXT).sql)})`);
  return `SELECT ${columns} ${rows.length > 0 ? `FROM (VALUES ${tuples})` : 'WHERE 0'}`;
}

/** Calls a function for each row, even if its arguments are constants. */
export function volatile(
  session: Session,
  type: Type,
  args: readonly Term[],
  compute: (...cells: Cell[]) => Cell,
): Term {
  const index = session.calls.push(compute) - 1;
  return { sql: `js(${[index, ...args.map(({ sql }) => sql)]})`, type };
}

function call(session: Session, compute: (...cells: Cell[]) => Cell, cells: Cell[]): Cell {
  const result = compute(...cells);
  if (typeof result === 'string' && result.length > MAX_TEXT) throw new NotSimulated('a value of this size');
  spend(session, STEPS_PER_CALL + stepsFor([result, ...cells]));
  return result;
}

/** Applies a pure function, which also gets nulls. */
export function computed(
  session: Session,
  type: Type,
  args: readonly Term[],
  compute: (...cells: Cell[]) => Cell,
): Term {
  const cells = args.map(({ value }) => value);
  if (cells.every((cell) => cell !== undefined)) return constant(call(session, compute, cells), type);
  return volatile(session, type, args, compute);
}

/** Applies a pure function. A null argument gives null. `Args` are the cells' types, as their terms' types imply. */
export function strict<Args extends (Value | undefined)[] = Value[]>(
  session: Session,
  type: Type,
  args: readonly Term[],
  compute: (...cells: Args) => Cell,
): Term {
  return computed(session, type, args, (...cells) => (cells.includes(null) ? null : compute(...(cells as Args))));
}

export function run(session: Session, sql: string): Row[] {
  spend(session, STEPS_PER_QUERY + (sql.length >> 1));
  return sqlite(sql, [[]], {
    call: ([index, ...cells]) => call(session, session.calls[Number(index)]!, cells),
    spend: (steps) => spend(session, steps),
  });
}

/** Evaluates a term that reads no row. */
export const cellOf = (session: Session, { value, sql }: Term): Cell =>
  value === undefined ? run(session, `SELECT ${sql}`)[0]![0]! : value;

/** PostgreSQL converts less in an expression than in an assignment, and most where a cast asks for it. */
type Occasion = 'expression' | 'assignment' | 'cast';

function converter(session: Session, from: Type, target: Target, occasion: Occasion): ((value: Value) => Value) | null {
  const to = target.type;
  const isFree = occasion === 'cast' || isMysql(session);
  if (from.kind === 'unknown') return (value) => readCell(session, String(value), target);
  const isNumeric = (type: Type): boolean => isNumber(type) || (type.kind === 'bool' && isFree);
  if (isNumeric(from) && isNumeric(to))
    return (value) => {
      if (to.kind === 'bool') return Number(Number(value) !== 0);
      if (to.kind === 'numeric')
        return fitted(
          decimal(String(from.kind === 'float' ? Number(Number(value).toPrecision(from.isSingle ? 6 : 15)) : value)),
          target,
        );
      if (to.kind === 'float' || typeof value === 'string')
        return fitted(Number(to.kind === 'int' ? round(String(value), 0) : value), target);
      // A float's half goes to the even neighbour.
      return fitted(Math.abs(value % 1) === 0.5 ? 2 * Math.round(value / 2) : Math.round(value), target);
    };
  if (isMoment(from) && isMoment(to)) return (value) => fitted(value, target);
  if (isMoment(from) && to.kind === 'time')
    return (value) => fitted(Number(value) - floorTo(Number(value), DAY), target);
  if (from.element && to.element) {
    const each = converter(session, from.element, { type: to.element }, occasion);
    return each && ((value) => JSON.stringify(elementsOf(value).map((item) => (item === null ? null : each(item)))));
  }
  if (from.kind === to.kind && from.labels?.join() === to.labels?.join()) return (value) => fitted(value, target);
  if (isMysql(session) && isMoment(from) && isNumber(to)) throw new NotSimulated('a date as a number');
  const isTextual =
    isMysql(session) || (to.kind === 'text' && occasion !== 'expression') || (isJson(from) && isJson(to));
  if (!isTextual && !(isFree && (from.kind === 'text' || from.kind === 'jsonb'))) return null;
  return (value) =>
    readCell(
      session,
      from.kind === 'bool' && !isMysql(session) ? String(value !== 0) : textOf(session, value, from),
      target,
    );
}

/** Returns null if the real server would refuse. */
export function converted(
  session: Session,
  term: Term,
  target: Target,
  occasion: Occasion = 'expression',
): Term | null {
  const { type } = target;
  deduce(session, term, type);
  const isWider =
    (type.bits ?? 0) >= (term.type.bits ?? 0) && type.isUnsigned === term.type.isUnsigned && !type.isSingle;
  const isUnlimited = type.length === undefined && type.scale === undefined && !type.labels && !type.element;
  if (term.type === type || (term.type.kind === type.kind && isUnlimited && isWider)) return { ...term, type };
  const convert = converter(session, term.type, target, occasion);
  return convert && strict(session, type, [term], convert);
}

export function cast(session: Session, term: Term, type: Type): Term {
  // A cast cuts text that is too long.
  const text =
    type.kind === 'text' && type.length !== undefined ? cast(session, term, { ...type, length: undefined }) : undefined;
  if (text) return strict(session, type, [text], (value: string) => [...value].slice(0, type.length).join(''));
  const result = converted(session, term, { type }, 'cast');
  if (!result) throw new SqlError('42846', `cannot cast type ${term.type.title} to ${type.title}`);
  return result;
}

const RANKS: readonly Kind[] = ['bool', 'int', 'numeric', 'float', 'date', 'timestamp', 'timestamptz'];

/** Returns the type to which both can be converted, or null. */
function wider(session: Session, a: Type, b: Type): Type | null {
  const isNumeric = (type: Type): boolean => isNumber(type) || (type.kind === 'bool' && isMysql(session));
  if (a.kind === b.kind && (a.kind !== 'enum' || a.title === b.title))
    return (b.bits ?? 0) > (a.bits ?? 0) || a.isSingle ? b : a;
  if ((isNumeric(a) && isNumeric(b)) || (isMoment(a) && isMoment(b)))
    return RANKS.indexOf(a.kind) > RANKS.indexOf(b.kind) ? a : b;
  return null;
}

/**
 * Converts terms to one type. In MySQL, a mixture is compared as numbers or dates, and is otherwise text. In PostgreSQL,
 * it is the error that `refuse` returns.
 */
export function unified(
  session: Session,
  terms: readonly Term[],
  use: 'compared' | 'returned',
  refuse: (a: Type, b: Type) => SqlError,
): Term[] {
  const types = terms
    .filter(({ type, value }) => type.kind !== 'unknown' || (isMysql(session) && value !== null))
    .map(({ type }) => type);
  let type = types.reduce((a, b) => {
    const both = wider(session, a, b);
    if (both) return both;
    if (!isMysql(session)) throw refuse(a, b);
    if (use === 'returned') return TEXT;
    if ([a, b].some(isMoment)) return { ...TIMESTAMP, scale: 6 };
    return (
      [a, b].find(({ kind }) => kind === 'time') ??
      ([a, b].some((one) => isNumber(one) || one.kind === 'bool') ? FLOAT : TEXT)
    );
  }, types[0] ?? TEXT);
  // PostgreSQL has no operators on `varchar` itself, but a result keeps that type.
  if (use === 'returned' && type.title === VARCHAR.title && !isMysql(session)) type = VARCHAR;
  else if (type.isSingle && (isMysql(session) || (use === 'compared' && types.some((one) => !one.isSingle))))
    type = FLOAT;
  else if (type.kind === 'unknown' || type.kind === 'text' || (type.kind === 'enum' && isMysql(session))) type = TEXT;
  else if (type.kind === 'numeric') type = NUMERIC;
  else if (type.kind === 'int' && isMysql(session)) type = BIGINT;
  // An integer is a float or a wider integer already, and without a call SQLite can use its index.
  const isReady = (term: Term): boolean => (type.kind === 'float' || type === BIGINT) && term.type.kind === 'int';
  return terms.map((term) => {
    const result = isReady(term) ? { ...term, type } : converted(session, term, { type });
    if (!result) throw refuse(term.type, type);
    return result;
  });
}

export const mismatch =
  (construct: string) =>
  (a: Type, b: Type): SqlError =>
    new SqlError('42804', `${construct} types ${a.title} and ${b.title} cannot be matched`);

/** Gives a literal that nothing has given a type the type `text`. */
export const settled = (term: Term): Term => (term.type.kind === 'unknown' ? { ...term, type: TEXT } : term);

export function condition(session: Session, term: Term, construct: string): Term {
  if (isMysql(session) && term.type.kind !== 'bool') return cast(session, cast(session, term, FLOAT), BOOL);
  const result = converted(session, term, { type: BOOL });
  if (!result)
    throw new SqlError('42804', `argument of ${construct} must be type boolean, not type ${term.type.title}`);
  return result;
}

/** Returns what SQLite has to compare to find equal values. Simplified: decimals count to 15 digits, and case only in ASCII. */
export function equalityKey(session: Session, term: Term): string {
  const { kind } = term.type;
  if (kind === 'numeric') return `CAST(${term.sql} AS REAL)`;
  if (kind === 'interval') return strict(session, FLOAT, [term], (value: string) => lengthOf(intervalOf(value))).sql;
  if (kind === 'json' && !isMysql(session))
    throw new SqlError('42883', 'could not identify an equality operator for type json');
  return isMysql(session) && kind === 'text' ? `${term.sql} COLLATE NOCASE` : term.sql;
}

/** Returns what SQLite has to compare to order values. Simplified: text is ordered by its letters, then accents, then case. */
export function orderKey(session: Session, term: Term): string {
  const { kind, labels } = term.type;
  if (labels) return strict(session, FLOAT, [term], (label: string) => labels.indexOf(label)).sql;
  if (kind === 'array' || kind === 'jsonb') throw new NotSimulated(`ordering values of the type ${term.type.title}`);
  if (kind !== 'text') return equalityKey(session, term);
  return strict(session, TEXT, [term], (text: string) => {
    const lower = text.toLowerCase().normalize('NFD');
    const letters = lower.replace(/\p{M}/gu, '');
    return isMysql(session) ? letters : `${letters}\x01${lower}\x01${text.replace(/\p{Lu}/gu, '\u{10ffff}')}`;
  }).sql;
}

/** Returns a term's value as the text of JSON. */
export function asJson(session: Session, term: Term): Term {
  return computed(session, TEXT, [term], (cell) =>
    cell !== null && /^(json|numeric)/.test(term.type.kind)
      ? cell
      : JSON.stringify(jsonValueOf(session, cell, term.type)),
  );
}
