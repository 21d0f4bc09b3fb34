/**
 * Parses sizes such as `512m` and `1.5GiB`, and formats byte counts as `512MiB` or `21.5MB`, as Docker does.
 * Source: `go-units: size.go` (`RAMInBytes`, `BytesSize`, `HumanSize`); errors checked against the real client.
 */

import { parseFloat64 } from './go-template/go-strconv.ts';
import { type ParseResult, parsed, unparsable } from './go-template/parse-result.ts';
import { exponential } from './text/c-format.ts';

const BINARY: Record<string, number> = { k: 2 ** 10, m: 2 ** 20, g: 2 ** 30, t: 2 ** 40, p: 2 ** 50 };

/** Reads an amount of memory; units are powers of 1024, in any case, with or without `b` or `ib`. */
export function parseMemoryBytes(text: string): ParseResult<number> {
  const numberAndUnit = /^([\s\S]*[0-9. ])([^0-9. ]*)$/.exec(text);
  if (!numberAndUnit) return unparsable(`invalid size: '${text}'`);
  const number = parseFloat64(numberAndUnit[1]!.replace(/ $/, ''));
  if (!number.ok) return number;
  if (number.value < 0) return unparsable(`invalid size: '${text}'`);
  const multiplier = unitOf(numberAndUnit[2]!);
  if (!multiplier.ok) return multiplier;
  return parsed(Math.trunc(number.value * multiplier.value));
}

/** Like `parseMemoryBytes`, but returns null if the text is missing or is not a size. */
export function memoryBytesOrNull(text = ''): number | null {
  const size = parseMemoryBytes(text);
  return size.ok ? size.value : null;
}

/** Parses `--memory-swap`, where -1 means unlimited. */
export function parseMemorySwap(text: string): ParseResult<number> {
  return text === '-1' ? parsed(-1) : parseMemoryBytes(text);
}

function unitOf(suffix: string): ParseResult<number> {
  if (suffix === '') return parsed(1);
  if (suffix.length > 3) return unparsable(`invalid suffix: '${suffix}'`);
  const lower = suffix.toLowerCase();
  if (lower === 'b') return parsed(1);
  const unit = BINARY[lower[0]!];
  if (unit === undefined || !/^.(b|ib)?$/.test(lower)) return unparsable(`invalid suffix: '${lower}'`);
  return parsed(unit);
}

const BINARY_NAMES = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB', 'EiB', 'ZiB', 'YiB'];
const DECIMAL_NAMES = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB', 'ZB', 'YB'];

/** Four significant digits and a binary unit: `1.5GiB`. */
export function formatBinarySize(bytes: number): string {
  return scaled(bytes, 1024, BINARY_NAMES, 4);
}

/** A decimal unit: `21.5MB`. */
export function formatDecimalSize(bytes: number, precision = 4): string {
  return scaled(bytes, 1000, DECIMAL_NAMES, precision);
}

function scaled(bytes: number, base: number, names: string[], precision: number): string {
  let size = bytes;
  let step = 0;
  while (size >= base && step < names.length - 1) {
    size /= base;
    step++;
  }
  return general(size, precision) + names[step]!;
}

/** C's `%.{precision}g`: significant digits without trailing zeros, an exponent when there are too few of them. */
function general(value: number, precision: number): string {
  if (value === 0) return '0';
  const exponent = Number(value.toExponential(precision - 1).split('e')[1]);
  const needsExponent = exponent >= precision || exponent < -4;
  const text = needsExponent ? exponential(value, precision - 1) : value.toFixed(Math.max(0, precision - 1 - exponent));
  return text.includes('.') ? text.replace(/\.?0*(?=e|$)/, '') : text;
}
