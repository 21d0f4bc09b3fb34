/** Byte dumps: `od`, `hexdump`, `xxd`. Source: GNU coreutils manual, "od invocation"; hexdump(1); xxd(1). */

import { bytesOf, textOf } from '../../lib/text/bytes.ts';
import { controlEscapes } from '../../lib/text/escapes.ts';
import type { ParsedOptions } from '../../lib/text/getopt.ts';
import type { HostTool, HostToolProcess } from './tool-input.ts';

/** Longer input is truncated. */
const MAX_BYTES = 4 * 1024 * 1024;

const hex = (value: number, width: number): string => value.toString(16).padStart(width, '0');
const printable = (byte: number): string => (byte >= 32 && byte < 127 ? String.fromCharCode(byte) : '.');

/** Reads the selected range of bytes from all operands, or reports the error and returns null. */
async function bytesFrom(
  process: HostToolProcess,
  operands: readonly string[],
  skip: string | null,
  limit: string | null,
): Promise<number[] | null> {
  const texts: string[] = [];
  for (const input of process.inputs(operands)) texts.push(await input.text());
  if (process.status !== 0) return null;
  const from = Number(skip ?? 0) || 0;
  return bytesOf(texts.join('').slice(0, MAX_BYTES)).slice(from, limit === null ? undefined : from + Number(limit));
}

/** Formats rows of `width` bytes. Repeated rows collapse into an asterisk. */
function rowsOf(
  bytes: readonly number[],
  width: number,
  showsAll: boolean,
  show: (at: number, row: number[]) => string,
): string {
  const lines: string[] = [];
  let last = '';
  let isStarred = false;
  for (let at = 0; at < bytes.length; at += width) {
    const row = bytes.slice(at, at + width);
    const key = row.join(' ');
    const isRepeated = !showsAll && key === last && row.length === width;
    if (!isRepeated) lines.push(show(at, row));
    else if (!isStarred) lines.push('*\n');
    isStarred = isRepeated;
    last = key;
  }
  return lines.join('');
}

// --- od -------------------------------------------------------------------------------------------------------------------

interface OdFormat {
  /** Bytes per value. */
  size: number;
  /** Columns per value, including the space before it. */
  width: number;
  show(value: number): string;
  /** `z` appends the printable characters to each line. */
  hasText?: boolean;
}

const escapes: Readonly<Record<string, string>> = { ...controlEscapes('abtnvfr'), '\0': '\\0' };
const controlNames =
  'nul soh stx etx eot enq ack bel bs ht nl vt ff cr so si dle dc1 dc2 dc3 dc4 nak syn etb can em sub esc fs gs rs us sp'.split(
    ' ',
  );

/** `x1`, `c`, `o2`, `d4`: a letter and how many bytes make a value; null if there is no such format. */
function odFormat(text: string): OdFormat | null {
  const [, letter = '', given = ''] = /^([acdoux])(\d|[CSIL])?z?$/.exec(text) ?? [];
  const size = { C: 1, S: 2, I: 4, L: 4 }[given] ?? Number(given || (letter === 'a' || letter === 'c' ? 1 : 4));
  if (letter === '' || ![1, 2, 4].includes(size)) return null;
  if (letter === 'c')
    return {
      size: 1,
      width: 4,
      show: (byte) =>
        byte >= 32 && byte < 127
          ? String.fromCharCode(byte)
          : (escapes[String.fromCharCode(byte)] ?? byte.toString(8).padStart(3, '0')),
    };
  if (letter === 'a')
    return {
      size: 1,
      width: 4,
      show: (byte) => controlNames[byte & 127] ?? ((byte & 127) === 127 ? 'del' : printable(byte & 127)),
    };
  if (letter === 'x') return { size, width: size * 2 + 1, show: (value) => hex(value, size * 2) };
  if (letter === 'o') {
    const digits = Math.ceil((size * 8) / 3);
    return { size, width: digits + 1, show: (value) => value.toString(8).padStart(digits, '0') };
  }
  const digits = { 1: letter === 'd' ? 4 : 3, 2: letter === 'd' ? 6 : 5, 4: letter === 'd' ? 11 : 10 }[size]!;
  const signBit = 2 ** (size * 8 - 1);
  return {
    size,
    width: digits + 1,
    show: (value) => String(letter === 'd' && value >= signBit ? value - signBit * 2 : value),
  };
}

/** Old options that stand for formats. */
const odShort: Readonly<Record<string, string>> = {
  b: 'o1',
  c: 'c',
  d: 'u2',
  o: 'o2',
  s: 'd2',
  x: 'x2',
  a: 'a',
  i: 'd4',
};

function odFormats(process: HostToolProcess, options: ParsedOptions): OdFormat[] {
  const wanted = [
    ...options.values('t').flatMap((text) => text.match(/[acdoux](?:\d|[CSIL])?z?|.+/g) ?? []),
    ...Object.keys(odShort)
      .filter((letter) => options.has(letter))
      .map((letter) => odShort[letter]!),
  ];
  return (wanted.length > 0 ? wanted : ['o2']).map((text) => {
    const format = odFormat(text);
    if (format) return { ...format, hasText: text.endsWith('z') };
    if (/^[acdfoux]/.test(text)) process.giveUp(`swarmscope: ${text} is not among the simulated types of od.`);
    return process.giveUp(`invalid character '${text[0]}' in type string ‘${text}’`);
  });
}

export const od: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'A:j:N:t:vw::abcdiosx',
    long: {
      'address-radix': 'A',
      'skip-bytes': 'j',
      'read-bytes': 'N',
      format: 't',
      'output-duplicates': 'v',
      width: 'w',
    },
  });
  const formats = odFormats(process, options);
  const bytes = await bytesFrom(process, options.operands, options.value('j'), options.value('N'));
  if (!bytes) return 1;
  const width = Number((options.value('w') ?? 16) || 32);
  if (!(width > 0) || formats.some(({ size }) => width % size !== 0))
    return process.complain('swarmscope: od simulates only widths that are a multiple of the size of its types.');
  const start = Number(options.value('j') ?? 0) || 0;
  const address = addressIn(options.value('A') ?? 'o');
  const columnsPerByte = Math.max(...formats.map((format) => format.width / format.size));
  const body = rowsOf(bytes, width, options.has('v'), (at, row) =>
    formats
      .map((format, index) => {
        const label = address(start + at);
        const values = valuesIn(row, format, columnsPerByte);
        const text = format.hasText
          ? `${values.padEnd(width * columnsPerByte)}  >${row.map(printable).join('')}<`
          : values;
        return `${index === 0 ? label : ' '.repeat(label.length)}${text}\n`;
      })
      .join(''),
  );
  const end = address(start + bytes.length);
  process.stdout.write(`${body}${end === '' ? '' : `${end}\n`}`);
  return 0;
};

function addressIn(radix: string): (at: number) => string {
  if (radix === 'n') return () => '';
  const [base, width] = radix === 'x' ? [16, 6] : radix === 'd' ? [10, 7] : [8, 7];
  return (at) => at.toString(base).padStart(width, '0');
}

/** Little-endian values, each as wide as the widest format needs. */
function valuesIn(row: readonly number[], { size, show }: OdFormat, columnsPerByte: number): string {
  let text = '';
  for (let at = 0; at < row.length; at += size) {
    let value = 0;
    for (let i = size - 1; i >= 0; i--) value = value * 256 + (row[at + i] ?? 0);
    text += show(value).padStart(columnsPerByte * size);
  }
  return text;
}

// --- hexdump --------------------------------------------------------------------------------------------------------------

export const hexdump: HostTool = async (process) => {
  const options = process.parseOptions({
    short: 'Cvn:s:x',
    long: { canonical: 'C', 'no-squeezing': 'v', length: 'n', skip: 's' },
  });
  const bytes = await bytesFrom(process, options.operands, options.value('s'), options.value('n'));
  if (!bytes) return 1;
  const start = Number(options.value('s') ?? 0) || 0;
  const isCanonical = options.has('C');
  const digits = isCanonical ? 8 : 7;
  const body = rowsOf(bytes, 16, options.has('v'), (at, row) => {
    const label = hex(start + at, digits);
    const words = { size: 2, width: 5, show: (value: number): string => hex(value, 4) };
    if (!isCanonical) return `${(label + valuesIn(row, words, 2.5)).padEnd(47)}\n`;
    const pairs = row.map((byte, index) => `${index === 8 ? ' ' : ''}${hex(byte, 2)}`).join(' ');
    return `${label}  ${pairs.padEnd(48)}  |${row.map(printable).join('')}|\n`;
  });
  process.stdout.write(bytes.length === 0 ? '' : `${body}${hex(start + bytes.length, digits)}\n`);
  return 0;
};

// --- xxd ------------------------------------------------------------------------------------------------------------------

export const xxd: HostTool = async (process) => {
  const options = process.parseOptions({ short: 'pruc:l:s:g:' });
  const bytes = await bytesFrom(process, options.operands.slice(0, 1), options.value('s'), options.value('l'));
  if (!bytes) return 2;
  if (options.has('r')) {
    process.stdout.write(textOf(readBack(textOf(bytes), options.has('p'))));
    return 0;
  }
  const width = Math.max(1, Number(options.value('c') ?? (options.has('p') ? 30 : 16)) || 16);
  const group = Math.max(1, Number(options.value('g') ?? 2) || width);
  const start = Number(options.value('s') ?? 0) || 0;
  const hexColumns = width * 2 + Math.ceil(width / group) - 1;
  const text = rowsOf(bytes, width, true, (at, row) => {
    const digits = row.map((byte) => hex(byte, 2));
    if (options.has('p')) return `${digits.join('')}\n`;
    const groups = digits.map((pair, index) => (index > 0 && index % group === 0 ? ` ${pair}` : pair)).join('');
    return `${hex(start + at, 8)}: ${groups.padEnd(hexColumns)}  ${row.map(printable).join('')}\n`;
  });
  process.stdout.write(options.has('u') ? text.toUpperCase() : text);
  return 0;
};

/** `xxd -r`: the bytes of a dump. */
function readBack(text: string, isPlain: boolean): number[] {
  const digits = isPlain ? text : text.replace(/^[0-9a-f]+: ?((?:[0-9a-f]{2,} ?)+).*$/gim, '$1');
  return (digits.replace(/\s/g, '').match(/[0-9a-f]{2}/gi) ?? []).map((pair) => Number.parseInt(pair, 16));
}
