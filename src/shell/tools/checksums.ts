/** `md5sum`, `sha1sum`, `sha256sum`, `sha512sum`, `cksum`: print and check sums. Source: RFC 1321, FIPS 180-4, POSIX `cksum`. */
import { sha256 } from '../../lib/sha256.ts';
import { splitLines } from '../os/line-reader.ts';
import { resolvePath } from '../os/paths.ts';
import type { Program } from '../process.ts';
import { bytesOf } from '../text/bytes.ts';
import { parseOptions } from '../text/getopt.ts';
import { fail, openInputs } from './tool-input.ts';

/** The text's bytes, filled up to blocks of 64 with its length at the end. */
function padded(text: string, isLittleEndian: boolean): DataView {
  const bytes = bytesOf(text);
  const size = Math.ceil((bytes.length + 9) / 64) * 64;
  const view = new DataView(new ArrayBuffer(size));
  for (const [index, byte] of [...bytes].entries()) view.setUint8(index, byte);
  view.setUint8(bytes.length, 0x80);
  const low = (bytes.length * 8) >>> 0;
  const high = Math.floor(bytes.length / 0x20000000);
  view.setUint32(size - 8, isLittleEndian ? low : high, isLittleEndian);
  view.setUint32(size - 4, isLittleEndian ? high : low, isLittleEndian);
  return view;
}

const rotate = (value: number, by: number): number => (value << by) | (value >>> (32 - by));

const md5Shifts = [7, 12, 17, 22, 5, 9, 14, 20, 4, 11, 16, 23, 6, 10, 15, 21];
const md5Constants = Array.from({ length: 64 }, (_, i) => Math.floor(Math.abs(Math.sin(i + 1)) * 2 ** 32) | 0);

/** MD5 in hexadecimal digits. */
export function md5(text: string): string {
  const view = padded(text, true);
  const state = [0x67452301, 0xefcdab89 | 0, 0x98badcfe | 0, 0x10325476];
  for (let block = 0; block < view.byteLength; block += 64) {
    let [a, b, c, d] = state as [number, number, number, number];
    for (let i = 0; i < 64; i++) {
      const round = i >> 4;
      const mixed = [(b & c) | (~b & d), (d & b) | (~d & c), b ^ c ^ d, c ^ (b | ~d)][round]!;
      const at = [i, (5 * i + 1) % 16, (3 * i + 5) % 16, (7 * i) % 16][round]!;
      const sum = (a + mixed + md5Constants[i]! + view.getInt32(block + at * 4, true)) | 0;
      [a, d, c, b] = [d, c, b, (b + rotate(sum, md5Shifts[round * 4 + (i % 4)]!)) | 0];
    }
    for (const [index, value] of [a, b, c, d].entries()) state[index] = (state[index]! + value) | 0;
  }
  const out = new DataView(new ArrayBuffer(16));
  for (const [index, value] of state.entries()) out.setInt32(index * 4, value, true);
  return hex(out);
}

/** SHA-1 in hexadecimal digits. */
export function sha1(text: string): string {
  const view = padded(text, false);
  const state = [0x67452301, 0xefcdab89 | 0, 0x98badcfe | 0, 0x10325476, 0xc3d2e1f0 | 0];
  const words = new Int32Array(80);
  for (let block = 0; block < view.byteLength; block += 64) {
    for (let i = 0; i < 80; i++)
      words[i] =
        i < 16
          ? view.getInt32(block + i * 4)
          : rotate(words[i - 3]! ^ words[i - 8]! ^ words[i - 14]! ^ words[i - 16]!, 1);
    let [a, b, c, d, e] = state as [number, number, number, number, number];
    for (let i = 0; i < 80; i++) {
      const [mixed, constant] =
        i < 20
          ? [(b & c) | (~b & d), 0x5a827999]
          : i < 40
            ? [b ^ c ^ d, 0x6ed9eba1]
            : i < 60
              ? [(b & c) | (b & d) | (c & d), 0x8f1bbcdc]
              : [b ^ c ^ d, 0xca62c1d6];
      const next = (rotate(a, 5) + mixed! + e + constant! + words[i]!) | 0;
      [e, d, c, b, a] = [d, c, rotate(b, 30), a, next];
    }
    for (const [index, value] of [a, b, c, d, e].entries()) state[index] = (state[index]! + value) | 0;
  }
  const out = new DataView(new ArrayBuffer(20));
  for (const [index, value] of state.entries()) out.setInt32(index * 4, value);
  return hex(out);
}

/** The first `count` primes: SHA-512's constants come of their roots. */
function primes(count: number): bigint[] {
  const found: bigint[] = [];
  for (let number = 2n; found.length < count; number++)
    if (found.every((prime) => number % prime !== 0n)) found.push(number);
  return found;
}

/** The first 64 bits behind the point of a prime's root. */
function rootFraction(prime: bigint, degree: 2n | 3n): bigint {
  const wanted = prime << (64n * degree);
  let root = 0n;
  for (let bit = 1n << 68n; bit > 0n; bit >>= 1n) if ((root | bit) ** degree <= wanted) root |= bit;
  return root & MASK;
}

const MASK = (1n << 64n) - 1n;
let sha512Constants: { start: bigint[]; rounds: bigint[] } | null = null;

/** SHA-512 in hexadecimal digits. */
export function sha512(text: string): string {
  sha512Constants ??= {
    start: primes(8).map((prime) => rootFraction(prime, 2n)),
    rounds: primes(80).map((prime) => rootFraction(prime, 3n)),
  };
  const { start, rounds } = sha512Constants;
  const bytes = bytesOf(text);
  const view = new DataView(new ArrayBuffer(Math.ceil((bytes.length + 17) / 128) * 128));
  for (const [index, byte] of [...bytes, 0x80].entries()) view.setUint8(index, byte);
  view.setBigUint64(view.byteLength - 8, BigInt(bytes.length) * 8n);
  const turn = (value: bigint, by: bigint): bigint => (value >> by) | ((value << (64n - by)) & MASK);
  const state = [...start];
  const words = new Array<bigint>(80).fill(0n);
  for (let block = 0; block < view.byteLength; block += 128) {
    for (let i = 0; i < 80; i++) {
      if (i < 16) words[i] = view.getBigUint64(block + i * 8);
      else {
        const [early, late] = [words[i - 15]!, words[i - 2]!];
        const mixed =
          (turn(early, 1n) ^ turn(early, 8n) ^ (early >> 7n)) + (turn(late, 19n) ^ turn(late, 61n) ^ (late >> 6n));
        words[i] = (words[i - 16]! + words[i - 7]! + mixed) & MASK;
      }
    }
    let [a, b, c, d, e, f, g, h] = state as [bigint, bigint, bigint, bigint, bigint, bigint, bigint, bigint];
    for (let i = 0; i < 80; i++) {
      const choice = (e & f) ^ (~e & MASK & g);
      const first = h + (turn(e, 14n) ^ turn(e, 18n) ^ turn(e, 41n)) + choice + rounds[i]! + words[i]!;
      const second = (turn(a, 28n) ^ turn(a, 34n) ^ turn(a, 39n)) + ((a & b) ^ (a & c) ^ (b & c));
      [h, g, f, e, d, c, b, a] = [g, f, e, (d + first) & MASK, c, b, a, (first + second) & MASK];
    }
    for (const [index, value] of [a, b, c, d, e, f, g, h].entries()) state[index] = (state[index]! + value) & MASK;
  }
  return state.map((value) => value.toString(16).padStart(16, '0')).join('');
}

/** The check sum of POSIX `cksum`: a CRC of the bytes and their number. */
function crc(bytes: readonly number[]): number {
  let sum = 0;
  const add = (byte: number): void => {
    sum ^= byte << 24;
    for (let bit = 0; bit < 8; bit++) sum = sum & 0x80000000 ? (sum << 1) ^ 0x04c11db7 : sum << 1;
  };
  for (const byte of bytes) add(byte);
  for (let length = bytes.length; length > 0; length = Math.floor(length / 256)) add(length & 255);
  return ~sum >>> 0;
}

export const cksum: Program = async (process) => {
  let status = 0;
  const inputs = openInputs(process, process.args, (name, reason) => {
    status = fail(process, 'cksum', `${name}: ${reason}`);
  });
  for (const input of inputs) {
    const bytes = bytesOf(await input.text());
    process.stdout.write(`${crc(bytes)} ${bytes.length}${input.name === '-' ? '' : ` ${input.name}`}\n`);
  }
  return status;
};

function hex(view: DataView): string {
  return Array.from({ length: view.byteLength }, (_, i) => view.getUint8(i).toString(16).padStart(2, '0')).join('');
}

function sumTool(tool: string, sum: (text: string) => string): Program {
  return async (process) => {
    const parsed = parseOptions(tool, process.args, {
      short: 'cbtqswTz',
      long: { check: 'c', binary: 'b', text: 't', quiet: 'q', status: 's', warn: 'w', tag: 'T', zero: 'z' },
    });
    if (!parsed.ok) return fail(process, tool, parsed.error.message);
    const { options } = parsed;
    let status = 0;
    const inputs = openInputs(process, options.operands, (name, reason) => {
      status = fail(process, tool, `${name}: ${reason}`);
    });
    let failures = 0;
    for (const input of inputs) {
      const text = await input.text();
      if (!options.has('c')) {
        const label = tool.replace('sum', '').toUpperCase();
        const line = options.has('T')
          ? `${label} (${input.name}) = ${sum(text)}`
          : `${sum(text)} ${options.has('b') ? '*' : ' '}${input.name}`;
        process.stdout.write(line + (options.has('z') ? '\0' : '\n'));
        continue;
      }
      const listed = splitLines(text).flatMap((line) => {
        const [, wanted, name] = /^([0-9a-f]{32,}) [ *](.+)$/.exec(line) ?? [];
        return wanted === undefined || name === undefined ? [] : [{ wanted, name }];
      });
      if (listed.length === 0)
        status = fail(process, tool, `${input.name}: no properly formatted checksum lines found`);
      for (const { wanted, name } of listed) {
        const content = process.host.files.read(resolvePath(process.cwd, name));
        const isRight = content !== null && sum(content) === wanted;
        if (!isRight) failures++;
        if (!options.has('s') && !(isRight && options.has('q')))
          process.stdout.write(`${name}: ${isRight ? 'OK' : 'FAILED'}\n`);
      }
    }
    if (failures > 0)
      process.stderr.write(`${tool}: WARNING: ${failures} computed checksum${failures > 1 ? 's' : ''} did NOT match\n`);
    return failures > 0 ? 1 : status;
  };
}

export const md5sum = sumTool('md5sum', md5);
export const sha1sum = sumTool('sha1sum', sha1);
export const sha256sum = sumTool('sha256sum', sha256);
export const sha512sum = sumTool('sha512sum', sha512);
