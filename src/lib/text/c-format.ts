/** Numbers as C's `printf` writes them: for `printf`, awk and `seq`. Source: printf(3). */

/** `%d %i %u %o %x %X` of a whole number of any size. */
export function formatInteger(kind: string, value: bigint, precision: number | null, flags: string): string {
  const isSigned = kind === 'd' || kind === 'i';
  const shown = isSigned ? value : BigInt.asUintN(64, value);
  const size = shown < 0n ? -shown : shown;
  const radix = kind === 'o' ? 8 : kind === 'x' || kind === 'X' ? 16 : 10;
  let digits = precision === 0 && size === 0n ? '' : size.toString(radix).padStart(precision ?? 1, '0');
  if (flags.includes('#') && radix === 8 && !digits.startsWith('0')) digits = `0${digits}`;
  const prefix = flags.includes('#') && radix === 16 && size !== 0n ? '0x' : '';
  const text = prefix + digits;
  return signOf(isSigned && shown < 0n, isSigned ? flags : '') + (kind === 'X' ? text.toUpperCase() : text);
}

/** `%f %e %g`, and their upper-case forms. */
export function formatFloat(kind: string, value: number, precision: number | null, flags: string): string {
  const isUpper = kind === kind.toUpperCase();
  const sign = signOf(value < 0 || Object.is(value, -0), flags);
  const size = Math.abs(value);
  if (!Number.isFinite(size)) return sign + (Number.isNaN(size) ? (isUpper ? 'NAN' : 'nan') : isUpper ? 'INF' : 'inf');
  const places = Math.min(precision ?? 6, MAX_PLACES);
  let text: string;
  if (/e/i.test(kind)) text = exponential(size, places);
  else if (/g/i.test(kind)) text = general(size, places || 1, flags.includes('#'));
  else text = fixed(size, places);
  return sign + (isUpper ? text.toUpperCase() : text);
}

function signOf(isNegative: boolean, flags: string): string {
  return isNegative ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';
}

/** The most decimals that `toFixed` and `toExponential` accept. */
const MAX_PLACES = 100;

/**
 * JavaScript rounds an exact tie up, and C to the even digit: 2.5 becomes 2. Given a number with all its `decimals`,
 * this returns it cut to `places` if it is a tie that C rounds down, and otherwise null.
 */
function tieRoundedDown(decimals: string, places: number): string | null {
  const end = decimals.indexOf('.') + 1 + places;
  const kept = decimals.slice(0, end).replace(/\.$/, '');
  return /^50*$/.test(decimals.slice(end)) && /[02468]$/.test(kept) ? kept : null;
}

/** `%f` */
function fixed(size: number, places: number): string {
  if (size >= 1e21) return BigInt(size).toString() + (places > 0 ? `.${'0'.repeat(places)}` : '');
  return tieRoundedDown(size.toFixed(MAX_PLACES), places) ?? size.toFixed(Math.min(places, MAX_PLACES));
}

/** Writes the exponent with at least two digits, as C and Go do. Without `places`, it has as many as it needs. */
export function exponential(size: number, places?: number): string {
  const [decimals = '', exponent] = size.toExponential(MAX_PLACES).split('e');
  const tie = places === undefined ? null : tieRoundedDown(decimals, places);
  return (tie ? `${tie}e${exponent}` : size.toExponential(places)).replace(/e([-+])(\d)$/, 'e$10$2');
}

/** `%g`: `places` counts significant digits, and a very small or large number gets an exponent. */
function general(size: number, places: number, keepsZeros: boolean): string {
  if (size === 0) return keepsZeros ? `0.${'0'.repeat(places - 1)}` : '0';
  const exponent = Number(size.toExponential(places - 1).split('e')[1]);
  const text =
    exponent < -4 || exponent >= places
      ? exponential(size, places - 1)
      : fixed(size, Math.max(0, places - 1 - exponent));
  if (keepsZeros || !text.includes('.')) return text;
  // Drops the zeros that end the fraction, but not those of the exponent.
  return text.replace(/\.?0*(e.*)?$/, '$1');
}

/** Fills a converted value to its width. */
export function pad(text: string, width: number, flags: string, isNumber: boolean): string {
  const length = Math.min(Math.abs(width), MAX_WIDTH);
  const missing = length - [...text].length;
  if (missing <= 0) return text;
  if (width < 0 || flags.includes('-')) return text + ' '.repeat(missing);
  if (!flags.includes('0') || !isNumber || !/\d/.test(text)) return ' '.repeat(missing) + text;
  const head = /^[-+ ]?(?:0[xX])?/.exec(text)![0];
  return head + '0'.repeat(missing) + text.slice(head.length);
}

const MAX_WIDTH = 100_000;
