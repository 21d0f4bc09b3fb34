/** Exact arithmetic on decimals, which are kept as text with all digits of their scale, such as `9.90`. */
import { NotSimulated } from '../errors.ts';

const MAX_DIGITS = 1000;

export const DECIMAL = /^([+-]?)(?=\.?\d)(\d*)\.?(\d*)(?:e([+-]?\d+))?$/i;

export const scaleOf = (text: string): number => text.split('.')[1]?.length ?? 0;

const unitsOf = (text: string): bigint => BigInt(text.replace('.', ''));
const magnitude = (units: bigint): bigint => (units < 0n ? -units : units);

function power(exponent: number): bigint {
  if (exponent > MAX_DIGITS) throw new NotSimulated('a number with this many digits');
  return 10n ** BigInt(exponent);
}

function written(units: bigint, scale: number): string {
  if (scale < 0) return String(units * power(-scale));
  const digits = String(magnitude(units));
  if (Math.max(digits.length, scale) > MAX_DIGITS) throw new NotSimulated('a number with this many digits');
  const padded = digits.padStart(scale + 1, '0');
  return `${units < 0n ? '-' : ''}${scale > 0 ? `${padded.slice(0, -scale)}.${padded.slice(-scale)}` : padded}`;
}

/** Reads any text that matches `DECIMAL`. */
export function decimal(text: string): string {
  const [, sign, whole, fraction = '', exponent = '0'] = DECIMAL.exec(text)!;
  return written(BigInt(`${sign}0${whole}${fraction}`), fraction.length - Number(exponent));
}

/** Halves are rounded away from zero. */
export function divide(a: string, b: string, scale: number): string {
  const shift = scale + scaleOf(b) - scaleOf(a);
  const [top, bottom] = [unitsOf(a) * power(Math.max(shift, 0)), unitsOf(b) * power(Math.max(-shift, 0))];
  const units = (2n * magnitude(top) + magnitude(bottom)) / (2n * magnitude(bottom));
  return written(top < 0n === bottom < 0n ? units : -units, scale);
}

export const round = (text: string, scale: number): string => divide(text, '1', scale);

export const multiply = (a: string, b: string): string => written(unitsOf(a) * unitsOf(b), scaleOf(a) + scaleOf(b));

const atOneScale =
  (combine: (a: bigint, b: bigint) => bigint) =>
  (a: string, b: string): string => {
    const scale = Math.max(scaleOf(a), scaleOf(b));
    return written(combine(unitsOf(round(a, scale)), unitsOf(round(b, scale))), scale);
  };

export const add = atOneScale((a, b) => a + b);
export const subtract = atOneScale((a, b) => a - b);
export const remainder = atOneScale((a, b) => a % b);

/** The scale of a quotient. MySQL adds four digits. PostgreSQL wants 16 significant ones, which it counts in groups of four. */
export function quotientScale(a: string, b: string, isMysql: boolean): number {
  if (isMysql) return scaleOf(a) + 4;
  const [top, bottom] = [a, b].map((text) => {
    const size = Math.abs(Number(text));
    const weight = size === 0 ? 0 : Math.floor(Number(size.toExponential().split('e')[1]) / 4);
    return { weight, first: Math.floor(size / 10_000 ** weight) };
  });
  const weight = top!.weight - bottom!.weight - Number(top!.first <= bottom!.first);
  return Math.max(16 - 4 * weight, scaleOf(a), scaleOf(b));
}
