/** Reads and writes the values of each type as text, with the errors of both servers. */
import type { Cell, Type } from '../data.ts';
import { NotSimulated, SqlError } from '../errors.ts';
import { isMysql, type Session } from '../session.ts';
import { DECIMAL, decimal, round } from './decimals.ts';
import { normalJson, parseJson } from './json.ts';
import {
  DAY,
  dateText,
  floorTo,
  intervalOf,
  intervalText,
  readInterval,
  readMoment,
  readTime,
  SECOND,
  timeText,
} from './times.ts';
import { isMoment } from './types.ts';

export type Value = NonNullable<Cell>;

/** Where a value goes. MySQL's errors name the column, and it reads values more loosely where there is none. */
export interface Target {
  readonly type: Type;
  readonly name?: string;
  /** MySQL's `IGNORE` cuts text that is too long, and takes the nearest integer that fits. */
  readonly isAdjusted?: boolean;
}

const place = ({ name }: Target): string => `for column '${name}' at row 1`;
const inMysql = (target: Target, error: string): string | undefined => target.name && `${error} ${place(target)}`;
const OUT_OF_RANGE = '1264 (22003): Out of range value';

function invalid(target: Target, text: string, code: string, mysql: string): SqlError {
  const title = target.type.kind === 'jsonb' ? 'json' : target.type.title.replace(' without time zone', '');
  const value = title === 'json' ? '' : `: "${text}"`;
  return new SqlError(code, `invalid input syntax for type ${title}${value}`, inMysql(target, mysql));
}

/** Makes a value fit its type's range, length and scale. */
export function fitted(value: Value, target: Target): Value {
  const { kind, title, bits = 64, isUnsigned, length, scale, isSingle, lastSecond } = target.type;
  if (kind === 'int') {
    const limit = 2 ** (isUnsigned ? bits : bits - 1);
    if (target.isAdjusted)
      return fitted(Math.max(isUnsigned ? 0 : -limit, Math.min(Number(value), limit - 1)), { type: target.type });
    if (Number(value) >= limit || Number(value) < (isUnsigned ? 0 : -limit))
      throw new SqlError('22003', `${title} out of range`, inMysql(target, OUT_OF_RANGE));
    if (!Number.isSafeInteger(value)) throw new NotSimulated('an integer beyond 2^53');
    return Number(value) + 0;
  }
  if (kind === 'float') {
    const float = isSingle ? Math.fround(Number(value)) : value;
    if (!Number.isFinite(float)) throw new NotSimulated('a number that is not finite');
    return float;
  }
  if (kind === 'numeric' && length !== undefined) {
    const rounded = round(String(value), scale!);
    if (Math.abs(Number(rounded)) < 10 ** (length - scale!)) return rounded;
    throw new SqlError('22003', 'numeric field overflow', inMysql(target, OUT_OF_RANGE));
  }
  if (kind === 'text' && length !== undefined) {
    const text = String(value);
    if (!target.isAdjusted && text.length > length && [...text.trimEnd()].length > length)
      throw new SqlError(
        '22001',
        `value too long for type ${title}(${length})`,
        inMysql(target, '1406 (22001): Data too long'),
      );
    const kept = text.length > length ? [...text].slice(0, length).join('') : text;
    // The padding of `char` counts only in the output.
    return title === 'character' ? kept.trimEnd() : kept;
  }
  if (kind === 'date') return floorTo(Number(value), DAY);
  if (lastSecond && target.name && !(Number(value) >= SECOND && Number(value) < (lastSecond + 1) * SECOND)) {
    const text = `${dateText(Number(value))} ${timeText(Number(value) - floorTo(Number(value), DAY))}`;
    throw new SqlError('22008', '', inMysql(target, `1292 (22007): Incorrect datetime value: '${text}'`));
  }
  if (kind.startsWith('time') && scale !== undefined)
    return Math.round(Number(value) / 10 ** (6 - scale)) * 10 ** (6 - scale);
  return value;
}

function readNumber(session: Session, given: string, target: Target): Value {
  const { kind, title, bits = 64 } = target.type;
  let text = given.trim();
  if (isMysql(session) && !target.name)
    text = String((kind === 'int' ? Number.parseInt(text, 10) : Number.parseFloat(text)) || 0);
  if (!(kind === 'int' && !isMysql(session) ? /^[+-]?\d+$/ : DECIMAL).test(text)) {
    if (kind !== 'int' && !isMysql(session) && /^[+-]?(nan|inf(inity)?)$/i.test(text))
      throw new NotSimulated(`the number ${text}`);
    const incorrect = `1366 (${session.isMariaDb ? '22007' : 'HY000'}): Incorrect ${kind === 'int' ? 'integer' : kind === 'float' ? 'double' : 'decimal'} value: '${given}'`;
    throw invalid(target, given, '22P02', /^\d/.test(text) ? '1265 (01000): Data truncated' : incorrect);
  }
  if (kind !== 'int') return kind === 'float' ? Number(text) : decimal(text);
  if (!isMysql(session) && (Number(text) >= 2 ** (bits - 1) || Number(text) < -(2 ** (bits - 1))))
    throw new SqlError('22003', `value "${given}" is out of range for type ${title}`);
  return Number(round(decimal(text), 0));
}

const MONTH_FIRST = /^(\d\d?)([-/.])(\d\d?)\2(\d{4})\b/;

function readDateOrTime(session: Session, text: string, target: Target): number {
  const { kind } = target.type;
  // PostgreSQL's default `DateStyle` puts the month first.
  const moment = readMoment(isMysql(session) ? text.trim() : text.trim().replace(MONTH_FIRST, '$4-$1-$3'));
  const mysql = `1292 (22007): Incorrect ${kind === 'timestamp' ? 'datetime' : kind} value: '${text}'`;
  const value = kind === 'time' ? readTime(text.trim()) : null;
  if (value !== null) return value;
  if (moment === 'out of range')
    throw new SqlError('22008', `date/time field value out of range: "${text}"`, inMysql(target, mysql));
  // MySQL refuses the `Z` of JavaScript's `toISOString`.
  if (moment && kind !== 'time' && !(isMysql(session) && target.name && /z$/i.test(text)))
    return moment.local - (kind === 'timestamptz' || isMysql(session) ? moment.offset : 0);
  const mayBeValid = /\d.*\d.*\d.*\d|\d:\d|^(now|today|tomorrow|yesterday|epoch|-?infinity)$/i.test(text);
  if (mayBeValid && !(moment && isMysql(session)))
    throw new NotSimulated(`the date or time '${text}', which is not in ISO form`);
  throw invalid(target, text, '22007', mysql);
}

function readJson(session: Session, text: string, target: Target): string {
  try {
    JSON.parse(text);
  } catch {
    throw invalid(
      target,
      text,
      '22P02',
      session.isMariaDb ? '4025 (23000): CONSTRAINT failed' : '3140 (22032): Invalid JSON text',
    );
  }
  if (target.type.kind === 'json') return text;
  // MySQL keeps only integers exactly.
  const isExact = (digits: string): boolean => !session.hasLooseRules && (!isMysql(session) || /^-?\d+$/.test(digits));
  return normalJson(parseJson(text, (digits) => (isExact(digits) ? decimal(digits) : String(Number(digits)))));
}

function readArray(session: Session, text: string, element: Type): string {
  const body = /^\s*\{(.*)\}\s*$/s.exec(text)?.[1];
  if (body === undefined) throw new SqlError('22P02', `malformed array literal: "${text}"`);
  const items = [...body.matchAll(/\s*"((?:[^"\\]|\\.)*)"\s*|[^,]+/gs)].map(([bare, quoted]) => {
    if (quoted === undefined && bare.includes('{')) throw new NotSimulated('an array of arrays');
    if (/^null$/i.test(bare.trim())) return null;
    return readCell(session, quoted?.replace(/\\(.)/gs, '$1') ?? bare.trim(), { type: element });
  });
  return JSON.stringify(items);
}

function read(session: Session, text: string, target: Target): Value {
  const { kind, title, labels, element } = target.type;
  if (kind === 'int' || kind === 'numeric' || kind === 'float') return readNumber(session, text, target);
  if (kind === 'time' || isMoment(target.type)) return readDateOrTime(session, text, target);
  if (kind === 'json' || kind === 'jsonb') return readJson(session, text, target);
  if (kind === 'interval') return readInterval(text);
  if (element) return readArray(session, text, element);
  if (kind === 'bool') {
    if (/^(t|tr|tru|true|y|ye|yes|on|1)$/i.test(text.trim())) return 1;
    if (/^(f|fa|fal|fals|false|n|no|of|off|0)$/i.test(text.trim())) return 0;
    throw invalid(target, text, '22P02', '');
  }
  if (kind === 'uuid') {
    const parts = /^\{?([\da-f]{8})-?([\da-f]{4})-?([\da-f]{4})-?([\da-f]{4})-?([\da-f]{12})\}?$/.exec(
      text.toLowerCase(),
    );
    if (!parts) throw invalid(target, text, '22P02', '');
    return parts.slice(1).join('-');
  }
  if (!labels) return text;
  const label = labels.find((one) => (isMysql(session) ? one.toLowerCase() === text.toLowerCase() : one === text));
  if (label !== undefined) return label;
  throw new SqlError(
    '22P02',
    `invalid input value for enum ${title}: "${text}"`,
    inMysql(target, '1265 (01000): Data truncated'),
  );
}

export const readCell = (session: Session, text: string, target: Target): Value =>
  fitted(read(session, text, target), target);

export const elementsOf = (array: Value): Cell[] => JSON.parse(String(array)) as Cell[];

/** MySQL shows six digits of a short float, and PostgreSQL as few as tell it from its neighbours. */
function shortened(session: Session, value: number): number {
  const forms = [6, 7, 8, 9].map((digits) => Number(value.toPrecision(digits)));
  return forms.find((form) => isMysql(session) || Math.fround(form) === Math.fround(value))!;
}

export function textOf(session: Session, value: Value, type: Type): string {
  const scale = isMysql(session) ? (type.scale ?? 0) : undefined;
  const micros = Number(value);
  switch (type.kind) {
    case 'bool':
      return isMysql(session) ? String(value) : value ? 't' : 'f';
    case 'float':
      return String(type.isSingle ? shortened(session, Number(value)) : value);
    case 'date':
      return dateText(micros);
    case 'time':
      return timeText(micros, scale);
    case 'timestamp':
    case 'timestamptz':
      return `${dateText(micros)} ${timeText(micros - floorTo(micros, DAY), scale)}${type.kind === 'timestamp' ? '' : '+00'}`;
    case 'interval':
      return intervalText(intervalOf(String(value)));
    case 'array':
      return `{${elementsOf(value).map((item) => {
        const text = item === null ? null : textOf(session, item, type.element!);
        return text !== null && /^(null)?$|[\s{},"\\]/i.test(text)
          ? `"${text.replace(/["\\]/g, '\\$&')}"`
          : (text ?? 'NULL');
      })}}`;
    default:
      return String(value);
  }
}

/** Returns a value as the JavaScript value of its JSON. */
export function jsonValueOf(session: Session, cell: Cell, type: Type): unknown {
  if (cell === null) return null;
  if (type.element) return elementsOf(cell).map((item) => jsonValueOf(session, item, type.element!));
  if (type.kind === 'bool') return cell !== 0;
  if (/^(json|int$|numeric|float)/.test(type.kind)) return JSON.parse(textOf(session, cell, type));
  const text = textOf(session, cell, type);
  return isMoment(type) && !isMysql(session) ? text.replace(' ', 'T').replace(/\+00$/, '+00:00') : text;
}

/** Returns a value as a client gets it. */
export function shown(session: Session, cell: Cell, type: Type): Cell {
  if (cell !== null && type.isSingle) return shortened(session, Number(cell));
  if (cell === null || type.kind === 'int' || type.kind === 'float' || (type.kind === 'bool' && isMysql(session)))
    return cell;
  return textOf(session, cell, type).padEnd(type.title === 'character' ? (type.length ?? 0) : 0);
}
