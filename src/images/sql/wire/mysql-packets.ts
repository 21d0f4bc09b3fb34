/** The packets that MySQL sends, without their headers. Source: its source documentation, "Client/Server Protocol". */
import { type Bytes, bytesOf } from '../../../lib/bytes.ts';
import type { SqlField } from '../../../lib/clients/psql.ts';
import type { Failure, Success } from './backend.ts';
import { fromArray, integer } from './fields.ts';

export const int = (value: number, size: number): Bytes => integer(value, size, 'little');

/** A number that takes only as many bytes as it needs. */
export function packed(value: number): Bytes {
  if (value >= 0 && value < 251) return int(value, 1);
  if (value >= 0 && value < 2 ** 24) return value < 2 ** 16 ? `\xfc${int(value, 2)}` : `\xfd${int(value, 3)}`;
  return `\xfe${int(value, 8)}`;
}

const counted = (bytes: Bytes): Bytes => packed(bytes.length) + bytes;

export const TYPES = {
  tiny: 1,
  short: 2,
  long: 3,
  float: 4,
  double: 5,
  null: 6,
  timestamp: 7,
  longLong: 8,
  int24: 9,
  date: 10,
  time: 11,
  dateTime: 12,
  year: 13,
  varchar: 15,
  json: 245,
  decimal: 246,
  blob: 252,
  varString: 253,
  string: 254,
} as const;

/** The bytes of each type of integer in a binary row. */
export const INTEGER_SIZES: Readonly<Record<number, number>> = {
  [TYPES.tiny]: 1,
  [TYPES.short]: 2,
  [TYPES.year]: 2,
  [TYPES.int24]: 4,
  [TYPES.long]: 4,
  [TYPES.longLong]: 8,
};

export const UTF8MB4 = 224;
const [BINARY, UNSIGNED_FLAG] = [63, 32];

export const okPacket = (status: number, affected = 0, insertId = 0, info = ''): Bytes =>
  `\0${packed(affected)}${packed(insertId)}${int(status, 2)}${int(0, 2)}${info && counted(info)}`;

export const eofPacket = (status: number): Bytes => `\xfe${int(0, 2)}${int(status, 2)}`;

/** Before the greeting, the server does not know whether the client reads an SQL state. */
export function errorPacket({ mysql, message }: Failure, hasState: boolean): Bytes {
  const [, number = '1105', state = 'HY000', text = message] = /^(\d+) \((\w{5})\): (.*)$/s.exec(mysql ?? '') ?? [];
  return `\xff${int(Number(number), 2)}${hasState ? `#${state}` : ''}${bytesOf(text)}`;
}

/** Each type with its display width, by the bits of an integer or by the kind. */
const COLUMN_TYPES: Readonly<Record<string, readonly [type: number, width: number]>> = {
  8: [TYPES.tiny, 4],
  16: [TYPES.short, 6],
  24: [TYPES.int24, 9],
  32: [TYPES.long, 11],
  64: [TYPES.longLong, 20],
  bool: [TYPES.long, 1],
  numeric: [TYPES.decimal, 67],
  float: [TYPES.double, 22],
  date: [TYPES.date, 10],
  time: [TYPES.time, 10],
  timestamp: [TYPES.dateTime, 19],
  json: [TYPES.json, 2 ** 32 - 1],
  jsonb: [TYPES.json, 2 ** 32 - 1],
};

const TEXT: SqlField = { kind: 'text', title: 'text' };

function typeOf({ bits, kind, title, length }: SqlField): readonly [type: number, width: number] {
  const textual = kind === 'enum' ? TYPES.string : title === 'text' && length ? TYPES.blob : TYPES.varString;
  return COLUMN_TYPES[bits ?? kind] ?? [textual, 4 * (length ?? 255)];
}

/** Simplified: it gives a column's name and table as the query calls them, and no flag about keys or nulls. */
export function columnDefinition(database: string, name: string, field = TEXT): Bytes {
  const { table = '', width, isUnsigned, scale = 0 } = field;
  const [type, usualWidth] = typeOf(field);
  const names = ['def', table && database, table, table, name, table && name];
  const sizes = int(type >= TYPES.blob ? UTF8MB4 : BINARY, 2) + int(width ?? usualWidth, 4);
  const rest = int(type, 1) + int(isUnsigned ? UNSIGNED_FLAG : 0, 2) + int(scale, 1);
  return `${names.map((one) => counted(bytesOf(one))).join('')}\x0c${sizes}${rest}\0\0`;
}

type Row = Success['rows'][number];

export const textRow = (row: Row): Bytes =>
  row.map((cell) => (cell === null ? '\xfb' : counted(bytesOf(String(cell))))).join('');

/** The result of a prepared statement. Its map of nulls leaves out the first two bits. */
export function binaryRow(row: Row, fields: readonly SqlField[] = []): Bytes {
  const nulls = new Uint8Array((row.length + 9) >> 3);
  for (const [i, cell] of row.entries()) if (cell === null) nulls[(i + 2) >> 3]! |= 1 << ((i + 2) % 8);
  const cells = row.map((cell, i) => (cell === null ? '' : binaryCell(cell, typeOf(fields[i] ?? TEXT)[0])));
  return `\0${fromArray(nulls)}${cells.join('')}`;
}

function binaryCell(cell: string | number, type: number): Bytes {
  const size = INTEGER_SIZES[type];
  if (size) return int(Number(cell), size);
  if (type === TYPES.double) {
    const bytes = new Uint8Array(8);
    new DataView(bytes.buffer).setFloat64(0, Number(cell), true);
    return fromArray(bytes);
  }
  const text = String(cell);
  if (type !== TYPES.date && type !== TYPES.dateTime && type !== TYPES.time) return counted(bytesOf(text));
  const [whole = '', fraction = ''] = text.split('.');
  const [first = 0, ...parts] = whole.match(/\d+/g)!.map(Number);
  const micros = Number(fraction.padEnd(6, '0'));
  const start =
    type === TYPES.time
      ? int(Number(text[0] === '-'), 1) + int(Math.floor(first / 24), 4) + int(first % 24, 1)
      : int(first, 2);
  return counted(start + String.fromCharCode(...parts) + (micros > 0 ? int(micros, 4) : ''));
}
