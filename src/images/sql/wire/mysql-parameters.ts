/**
 * The parameters of MySQL's prepared statements.
 * Simplified: their values become literals in the statement, which is first checked when it is executed.
 */
import { textOf } from '../../../lib/bytes.ts';
import { TOKENS } from '../syntax/script.ts';
import { arrayOf, Malformed, type Reader } from './fields.ts';
import { INTEGER_SIZES, TYPES } from './mysql-packets.ts';

export interface Prepared {
  /** The text before, between and after the placeholders. */
  readonly parts: readonly string[];
  /** Of the parameters, as the client has last given them. */
  types?: number[];
}

export function prepare(text: string): Prepared {
  const parts = [''];
  for (const [token] of text.matchAll(TOKENS.mysql))
    if (token === '?') parts.push('');
    else parts[parts.length - 1] += token;
  return { parts };
}

export function readPacked(body: Reader): number {
  const first = body.unsigned(1);
  return first < 252 ? first : body.unsigned([2, 3, 8][first - 252] ?? -1);
}

const UNSIGNED = 0x8000;

/** Reads the values of `COM_STMT_EXECUTE`, and returns the statement with them. Returns null if one is binary. */
export function bound(statement: Prepared, body: Reader): string | null {
  const [first = '', ...parts] = statement.parts;
  if (parts.length === 0) return first;
  const nulls = arrayOf(body.bytes((parts.length + 7) >> 3));
  if (body.unsigned(1)) statement.types = parts.map(() => body.unsigned(2));
  if (!statement.types) throw new Malformed();
  if (statement.types.includes(TYPES.blob)) return null;
  const literals = statement.types.map((type, i) => ((nulls[i >> 3]! >> (i % 8)) & 1 ? 'NULL' : literalOf(type, body)));
  if (body.left > 0) throw new Malformed();
  // A limit takes a string of digits from a parameter, though not from a literal.
  const isLimit = (i: number): boolean =>
    /\b(LIMIT|OFFSET)\s*(\?\s*,\s*)?$/i.test(
      statement.parts
        .slice(Math.max(0, i - 1), i + 1)
        .join('?')
        .slice(-40),
    );
  return (
    first +
    parts
      .map((part, i) => (isLimit(i) ? literals[i]!.replace(/^'(\d+)'$|^(\d+)e0$/, '$1$2') : literals[i]) + part)
      .join('')
  );
}

/** Without an exponent, it would be a decimal or an integer. */
const floatLiteral = (value: number): string => String(value).replace(/^[-\d.]+$/, '$&e0');

function literalOf(given: number, body: Reader): string {
  const type = given & 0xff;
  const size = INTEGER_SIZES[type];
  if (size) {
    const value = arrayOf(body.bytes(size)).reduceRight((sum, byte) => sum * 256n + BigInt(byte), 0n);
    return String(given & UNSIGNED ? value : BigInt.asIntN(8 * size, value));
  }
  const view = (count: number): DataView => new DataView(arrayOf(body.bytes(count)).buffer);
  switch (type) {
    case TYPES.null:
      return 'NULL';
    case TYPES.float:
      return floatLiteral(view(4).getFloat32(0, true));
    case TYPES.double:
      return floatLiteral(view(8).getFloat64(0, true));
    case TYPES.date:
    case TYPES.dateTime:
    case TYPES.timestamp:
    case TYPES.time:
      return `'${timeOf(type, body)}'`;
    case TYPES.varchar:
    case TYPES.json:
    case TYPES.decimal:
    case TYPES.varString:
    case TYPES.string:
      return `'${textOf(body.bytes(readPacked(body))).replace(/['\\]/g, '\\$&')}'`;
    default:
      throw new Malformed();
  }
}

/** The parts at its end may be left out if they are zero. */
function timeOf(type: number, body: Reader): string {
  const end = body.left - 1 - body.unsigned(1);
  const next = (size: number): number => (body.left > end ? body.unsigned(size) : 0);
  const digits = (value: number, count = 2): string => String(value).padStart(count, '0');
  const clock = (days: number): string =>
    `${digits(24 * days + next(1))}:${digits(next(1))}:${digits(next(1))}.${digits(next(4), 6)}`;
  if (type === TYPES.time) return (next(1) ? '-' : '') + clock(next(4));
  return `${digits(next(2), 4)}-${digits(next(1))}-${digits(next(1))} ${clock(0)}`;
}
