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

/** `%f %e %g %a` */
export function formatFloat(kind: string, value: number, precision: number | null, flags: string): string {
  const isUpper = kind === kind.toUpperCase();
  const sign = signOf(value < 0 || Object.is(value, -0), flags);
  const size = Math.abs(value);
  if (!Number.isFinite(size)) return sign + (Number.isNaN(size) ? (isUpper ? 'NAN' : 'nan') : isUpper ? 'INF' : 'inf');
  const places = Math.min(precision ?? 6, 100);
  const text =
    { f: fixed(size, places), e: exponential(size, places), g: general(size, places || 1, flags.includes('#')) }[
      kind.toLowerCase()
    ] ?? fixed(size, places);
  return sign + (isUpper ? text.toUpperCase() : text);
}

function signOf(isNegative: boolean, flags: string): string {
  return isNegative ? '-' : flags.includes('+') ? '+' : flags.includes(' ') ? ' ' : '';
}

/** Like `toFixed`, but rounds ties to even. */
function fixed(size: number, places: number): string {
  if (size >= 1e21) return BigInt(size).toString() + (places > 0 ? `.${'0'.repeat(places)}` : '');
  const scaled = size * 10 ** places;
  // `toFixed` rounds an exact tie up. C rounds it down if that gives an even digit, so 2.5 becomes 2.
  if (places <= 15 && scaled % 1 === 0.5 && scaled / 10 ** places === size && Math.floor(scaled) % 2 === 0) {
    const digits = String(Math.floor(scaled)).padStart(places + 1, '0');
    return places === 0 ? digits : `${digits.slice(0, -places)}.${digits.slice(-places)}`;
  }
  return size.toFixed(places);
}

/** Writes the exponent with at least two digits, as C and Go do. Without `places`, it has as many as it needs. */
export function exponential(size: number, places?: number): string {
  return size.toExponential(places).replace(/e([-+])(\d)$/, 'e$10$2');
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
  return text.replace(/\.?0+(?=e|$)/, '');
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
