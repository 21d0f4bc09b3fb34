/** Writes JSON as jq does: its numbers, indentation, colours. */
import { isArray, isObject, type Json, sortedNames, typeOf } from './values.ts';

export interface WritingOptions {
  /** The indentation of one level, or null for compact output. */
  indent?: string | null;
  sortKeys?: boolean;
  isColored?: boolean;
  asciiOnly?: boolean;
}

/** Values that are nested deeper are omitted. */
const MAX_DEPTH = 256;
const STRIPPED = '<stripped: exceeds max depth>';

/** Shortest digits that read back as the same number, with an exponent where C's `%.17g` would have one. */
function numberText(value: number): string {
  if (Number.isNaN(value)) return 'null';
  if (Number.isInteger(value) && Math.abs(value) < 1e15) return Object.is(value, -0) ? '-0' : String(value);
  const finite = Math.max(-Number.MAX_VALUE, Math.min(Number.MAX_VALUE, value));
  const [mantissa = '', exponentText = '0'] = Math.abs(finite).toExponential().split('e');
  const digits = mantissa.replace('.', '');
  const exponent = Number(exponentText);
  const sign = finite < 0 ? '-' : '';
  if (exponent < -4 || exponent + 1 > digits.length + 15) {
    const tail = digits.length > 1 ? `.${digits.slice(1)}` : '';
    return `${sign}${digits[0]}${tail}e${exponent < 0 ? '-' : '+'}${String(Math.abs(exponent)).padStart(2, '0')}`;
  }
  if (exponent < 0) return `${sign}0.${'0'.repeat(-exponent - 1)}${digits}`;
  const whole = digits.slice(0, exponent + 1).padEnd(exponent + 1, '0');
  return `${sign}${whole}${digits.length > exponent + 1 ? `.${digits.slice(exponent + 1)}` : ''}`;
}

/** Replaces lone surrogates with U+FFFD. */
export function wellFormed(text: string): string {
  return text.replace(/\p{Surrogate}/gu, '\ufffd');
}

function stringText(value: string, asciiOnly = false): string {
  const quoted = JSON.stringify(wellFormed(value));
  const escaped = (char: string): string => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return asciiOnly ? quoted.replace(/[\u007f-\uffff]/g, escaped) : quoted.replaceAll('\x7f', '\\u007f');
}

/** A value on one line. */
export function compactJson(value: Json): string {
  return writeJson(value, {});
}

/** Text as it is, anything else as JSON: what `tostring` and interpolation do. */
export function textOf(value: Json): string {
  return typeof value === 'string' ? value : compactJson(value);
}

/** A value as the command prints it, without the line feed at its end. */
export function writeJson(value: Json, options: WritingOptions): string {
  const pieces: string[] = [];
  write(value, options, pieces, 0);
  return pieces.join('');
}

function simpleText(value: Json, options: WritingOptions): string {
  if (typeof value === 'string') return stringText(value, options.asciiOnly);
  return typeof value === 'number' ? numberText(value) : String(value);
}

function entriesOf(value: Json, { sortKeys }: WritingOptions): [string | null, Json][] {
  if (isArray(value)) return value.map((each) => [null, each]);
  if (!isObject(value)) return [];
  return sortKeys ? sortedNames(value).map((name) => [name, value.get(name)!]) : [...value];
}

const RESET = '\x1b[0m';
const NAME_COLOR = '\x1b[34;1m';
const colors: Readonly<Record<string, string>> = {
  null: '\x1b[1;30m',
  boolean: '\x1b[0;39m',
  number: '\x1b[0;39m',
  string: '\x1b[0;32m',
  array: '\x1b[1;39m',
  object: '\x1b[1;39m',
};

function write(value: Json, options: WritingOptions, pieces: string[], depth: number): void {
  const [color, nameColor, reset] = options.isColored ? [colors[typeOf(value)]!, NAME_COLOR, RESET] : ['', '', ''];
  if (!isArray(value) && !isObject(value)) return void pieces.push(color, simpleText(value, options), reset);
  if (depth > MAX_DEPTH) return void pieces.push(color, STRIPPED, reset);
  const [open, close] = isArray(value) ? '[]' : '{}';
  const entries = entriesOf(value, options);
  if (entries.length === 0) return void pieces.push(color, open! + close!, reset);
  const indent = options.indent ?? null;
  const newline = indent === null ? '' : `\n${indent.repeat(depth + 1)}`;
  pieces.push(color, open!);
  entries.forEach(([name, each], index) => {
    pieces.push(index === 0 ? newline : `${color},${newline}`);
    if (name !== null) {
      const colon = indent === null ? ':' : ': ';
      pieces.push(reset, nameColor, stringText(name, options.asciiOnly), reset, color, colon, reset);
    }
    write(each, options, pieces, depth + 1);
  });
  pieces.push(color, indent === null ? '' : `\n${indent.repeat(depth)}`, color, close!, reset);
}
