/**
 * Go's `fmt.Sprintf`: verbs with flags, width and precision, and its error markers (`%!d(string=hi)`, `%!s(MISSING)`).
 * Source: Go `fmt: print.go, format.go`.
 */

import { utf8Bytes } from '../base64.ts';
import { exponential } from '../text/c-format.ts';
import { printFloat, printValue } from './go-print.ts';
import { quote } from './go-strconv.ts';
import { elementsOf, entriesOf, fieldValue, type GoValue, type MaybeValue, stringValue, typeName } from './go-value.ts';

/** A verb with its flags, width and precision. */
interface Verb {
  letter: string;
  flags: string;
  width: number | null;
  precision: number | null;
}

/** `fmt.Sprintf(format, args...)`. */
export function sprintf(format: string, args: readonly MaybeValue[]): string {
  let next = 0;
  const text = format.replace(
    /%([-+# 0]*)(\*|\d+)?(?:\.(\*|\d*))?(.?)/gsu,
    (_all, flags: string, width: string | undefined, precision: string | undefined, letter: string) => {
      // In `%*d`, the star takes the size from the next argument. Null means that none is given.
      const size = (written: string | undefined): number | null =>
        written === undefined ? null : written === '*' ? Number(args[next++]?.value ?? 0) : Number(written);
      const [columns, places] = [size(width), size(precision)];
      const [isTooWide, isTooPrecise] = [isTooLarge(columns), isTooLarge(places)];
      // Go marks an invalid width or precision, and prints the value without it.
      const bad = (isTooWide ? '%!(BADWIDTH)' : '') + (isTooPrecise ? '%!(BADPREC)' : '');
      const verb: Verb = {
        letter,
        flags,
        width: isTooWide ? null : columns,
        precision: isTooPrecise ? null : places,
      };
      if (letter === '') return '%!(NOVERB)';
      if (letter === '%') return '%';
      return bad + (next < args.length ? formatVerb(verb, args[next++] ?? null) : `%!${letter}(MISSING)`);
    },
  );
  if (next >= args.length) return text;
  const extra = args.slice(next).map((arg) => (arg ? `${typeName(arg.type)}=${printValue(arg)}` : '<nil>'));
  return `${text}%!(EXTRA ${extra.join(', ')})`;
}

/** Go's limit for widths and precisions. */
const LARGEST = 1_000_000;

function isTooLarge(size: number | null): boolean {
  return size !== null && !(Math.abs(size) <= LARGEST);
}

/** JavaScript formats at most this many decimal places. Go's further digits are nearly always zeros. */
const MOST_PLACES = 100;

function withPlaces(places: number, write: (places: number) => string): string {
  const text = write(Math.min(places, MOST_PLACES));
  return places <= MOST_PLACES ? text : text.replace(/(?=e|$)/, '0'.repeat(places - MOST_PLACES));
}

function formatVerb(verb: Verb, arg: MaybeValue): string {
  if (verb.letter === 'T') return padText(verb, arg ? typeName(arg.type) : '<nil>');
  if (verb.letter === 'v') return padText(verb, formatDefault(verb, arg));
  if (!arg) return `%!${verb.letter}(<nil>)`;
  const composite = formatComposite(verb, arg);
  if (composite !== null) return composite;
  const body = formatBasic(verb, arg);
  if (body === null) return `%!${verb.letter}(${typeName(arg.type)}=${printValue(arg)})`;
  return padText(verb, body);
}

/** Applies the verb to each element of a slice, map or struct. */
function formatComposite(verb: Verb, arg: GoValue): string | null {
  const format = (value: GoValue) => formatVerb(verb, value);
  if (arg.type.kind === 'slice') return `[${elementsOf(arg).map(format).join(' ')}]`;
  if (arg.type.kind === 'map') {
    const entries = entriesOf(arg).map(({ key, value }) => `${format(stringValue(key))}:${format(value)}`);
    return `map[${entries.join(' ')}]`;
  }
  if (arg.type.kind !== 'struct' || arg.type.print) return null;
  return `{${arg.type.fields.map((field) => format(fieldValue(arg, field))).join(' ')}}`;
}

function formatDefault(verb: Verb, arg: MaybeValue): string {
  if (verb.flags.includes('#') && arg?.type.kind === 'string') return quote(String(arg.value));
  return printValue(arg, verb.flags.includes('+'));
}

/** The text for a verb on a value; null if the verb does not suit it. */
function formatBasic(verb: Verb, arg: GoValue): string | null {
  const { kind } = arg.type;
  if (verb.letter === 's') return formatText(verb, arg);
  if (verb.letter === 't') return kind === 'bool' ? String(arg.value) : null;
  if (kind === 'string') return formatString(verb, textOf(arg));
  if (kind === 'int' || kind === 'uint') return formatInteger(verb, Number(arg.value));
  return kind === 'float' ? formatFloat(verb, Number(arg.value)) : null;
}

function formatText(verb: Verb, arg: GoValue): string | null {
  const printer = 'print' in arg.type && arg.type.print;
  if (['int', 'uint', 'float', 'bool'].includes(arg.type.kind) && !printer) return null;
  const text = 'text' in arg.type ? textOf(arg) : printValue(arg);
  return verb.precision === null ? text : [...text].slice(0, verb.precision).join('');
}

function textOf({ type, value }: GoValue): string {
  return 'text' in type && type.text ? type.text(value) : String(value);
}

function formatString(verb: Verb, value: string): string | null {
  if (verb.letter === 'q') return verb.flags.includes('#') && !value.includes('`') ? `\`${value}\`` : quote(value);
  if (verb.letter !== 'x' && verb.letter !== 'X') return null;
  const hex = utf8Bytes(value)
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join(verb.flags.includes(' ') ? ' ' : '');
  return verb.letter === 'X' ? hex.toUpperCase() : hex;
}

function formatInteger(verb: Verb, value: number): string | null {
  const bases: Record<string, number> = { d: 10, b: 2, o: 8, x: 16, X: 16 };
  const prefixes: Record<string, string> = { b: '0b', o: '0', x: '0x', X: '0X' };
  const base = bases[verb.letter];
  if (base !== undefined) {
    const digits = Math.abs(value)
      .toString(base)
      .padStart(verb.precision ?? 0, '0');
    const prefix = verb.flags.includes('#') ? (prefixes[verb.letter] ?? '') : '';
    return signed(verb, value, prefix + (verb.letter === 'X' ? digits.toUpperCase() : digits));
  }
  if (verb.letter === 'c') return String.fromCodePoint(value);
  if (verb.letter === 'q') return `'${String.fromCodePoint(value)}'`;
  return verb.letter === 'U' ? `U+${value.toString(16).toUpperCase().padStart(4, '0')}` : null;
}

function formatFloat(verb: Verb, value: number): string | null {
  const digits = floatDigits(verb, Math.abs(value));
  return digits === null ? null : signed(verb, value, digits);
}

function floatDigits({ letter, precision }: Verb, magnitude: number): string | null {
  if (letter === 'f' || letter === 'F') return withPlaces(precision ?? 6, (places) => magnitude.toFixed(places));
  if (letter === 'e' || letter === 'E') {
    const text = withPlaces(precision ?? 6, (places) => exponential(magnitude, places));
    return letter === 'E' ? text.toUpperCase() : text;
  }
  if (letter !== 'g' && letter !== 'G') return null;
  if (precision === null) return printFloat(magnitude);
  return String(Number(magnitude.toPrecision(Math.min(precision || 1, MOST_PLACES))));
}

function signed(verb: Verb, value: number, digits: string): string {
  const sign = value < 0 ? '-' : verb.flags.includes('+') ? '+' : verb.flags.includes(' ') ? ' ' : '';
  const width = verb.width ?? 0;
  const zeros =
    verb.flags.includes('0') && !verb.flags.includes('-') ? Math.max(0, width - sign.length - digits.length) : 0;
  return sign + '0'.repeat(zeros) + digits;
}

function padText(verb: Verb, text: string): string {
  const missing = Math.max(0, (verb.width ?? 0) - [...text].length);
  return verb.flags.includes('-') ? text + ' '.repeat(missing) : ' '.repeat(missing) + text;
}
