/**
 * A QR code of a text (ISO/IEC 18004, byte mode): the smallest version that holds it, error correction M if it fits into the same version,
 * else L. No library: a link is only letters, and the tables for one mode and two levels are short.
 */

/** Rows of modules, true = dark; null: the text is too long for any code. */
export function qrCode(text: string): boolean[][] | null {
  const bytes = new TextEncoder().encode(text);
  const version = versionFor(bytes.length, 'L');
  if (version === null) return null;
  const level: Level = versionFor(bytes.length, 'M') === version ? 'M' : 'L';
  const words = interleaved(dataWords(bytes, version, level), version, level);
  let best: Modules | null = null;
  let least = Number.POSITIVE_INFINITY;
  for (let mask = 0; mask < 8; mask++) {
    const modules = new Modules(version);
    modules.drawFunctions(level, mask);
    modules.drawWords(words, mask);
    const penalty = modules.penalty();
    if (penalty >= least) continue;
    least = penalty;
    best = modules;
  }
  return best!.dark;
}

type Level = 'L' | 'M';

/** Per version, for L and M: words of error correction in each block, and blocks (table 9 of the standard). */
const correction: Readonly<Record<Level, readonly number[]>> = {
  L: [
    7, 10, 15, 20, 26, 18, 20, 24, 30, 18, 20, 24, 26, 30, 22, 24, 28, 30, 28, 28, 28, 28, 30, 30, 26, 28, 30, 30, 30,
    30, 30, 30, 30, 30, 30, 30, 30, 30, 30, 30,
  ],
  M: [
    10, 16, 26, 18, 24, 16, 18, 22, 22, 26, 30, 22, 22, 24, 24, 28, 28, 26, 26, 26, 26, 28, 28, 28, 28, 28, 28, 28, 28,
    28, 28, 28, 28, 28, 28, 28, 28, 28, 28, 28,
  ],
};
const blocks: Readonly<Record<Level, readonly number[]>> = {
  L: [
    1, 1, 1, 1, 1, 2, 2, 2, 2, 4, 4, 4, 4, 4, 6, 6, 6, 6, 7, 8, 8, 9, 9, 10, 12, 12, 12, 13, 14, 15, 16, 17, 18, 19, 19,
    20, 21, 22, 24, 25,
  ],
  M: [
    1, 1, 1, 2, 2, 4, 4, 4, 5, 5, 5, 8, 9, 9, 10, 10, 11, 13, 14, 16, 17, 17, 18, 20, 21, 23, 25, 26, 28, 29, 31, 33,
    35, 37, 38, 40, 43, 45, 47, 49,
  ],
};

/** Modules that are not taken by functions, in words of eight. */
function allWords(version: number): number {
  let modules = (16 * version + 128) * version + 64;
  if (version >= 2) {
    const aligns = Math.floor(version / 7) + 2;
    modules -= (25 * aligns - 10) * aligns - 55;
    if (version >= 7) modules -= 36;
  }
  return Math.floor(modules / 8);
}

function wordsForData(version: number, level: Level): number {
  return allWords(version) - correction[level][version - 1]! * blocks[level][version - 1]!;
}

const countBits = (version: number): number => (version < 10 ? 8 : 16);

function versionFor(length: number, level: Level): number | null {
  for (let version = 1; version <= 40; version++)
    if (4 + countBits(version) + 8 * length <= 8 * wordsForData(version, level)) return version;
  return null;
}

/** Mode, length, bytes, end, and what fills the rest. */
function dataWords(bytes: Uint8Array, version: number, level: Level): number[] {
  const bits: number[] = [];
  const put = (value: number, count: number): void => {
    for (let bit = count - 1; bit >= 0; bit--) bits.push((value >>> bit) & 1);
  };
  put(0b0100, 4);
  put(bytes.length, countBits(version));
  for (const byte of bytes) put(byte, 8);
  const room = 8 * wordsForData(version, level);
  put(0, Math.min(4, room - bits.length));
  put(0, (8 - (bits.length % 8)) % 8);
  for (let fill = 0xec; bits.length < room; fill ^= 0xec ^ 0x11) put(fill, 8);
  const words: number[] = [];
  for (let at = 0; at < bits.length; at += 8)
    words.push(bits.slice(at, at + 8).reduce((word, bit) => (word << 1) | bit, 0));
  return words;
}

/** Blocks with their correction, taken word by word from each in turn. */
function interleaved(data: readonly number[], version: number, level: Level): number[] {
  const count = blocks[level][version - 1]!;
  const extra = correction[level][version - 1]!;
  const total = allWords(version);
  const short = count - (total % count);
  const shortLength = Math.floor(total / count) - extra;
  const divisor = divisorOf(extra);
  const parts: { data: number[]; extra: number[] }[] = [];
  for (let block = 0, at = 0; block < count; block++) {
    const length = shortLength + (block < short ? 0 : 1);
    const part = data.slice(at, at + length);
    parts.push({ data: part, extra: remainderOf(part, divisor) });
    at += length;
  }
  const words: number[] = [];
  for (let at = 0; at <= shortLength; at++)
    for (const part of parts) if (at < part.data.length) words.push(part.data[at]!);
  for (let at = 0; at < extra; at++) for (const part of parts) words.push(part.extra[at]!);
  return words;
}

/** In the field of 256 elements that the standard uses. */
function product(a: number, b: number): number {
  let result = 0;
  for (let bit = 7; bit >= 0; bit--) {
    result = (result << 1) ^ ((result >>> 7) * 0x11d);
    result ^= ((b >>> bit) & 1) * a;
  }
  return result;
}

/** The product of (x - 2^i), without its highest term. */
function divisorOf(degree: number): number[] {
  const divisor = [...new Array<number>(degree - 1).fill(0), 1];
  let root = 1;
  for (let i = 0; i < degree; i++) {
    for (let j = 0; j < degree; j++) divisor[j] = product(divisor[j]!, root) ^ (divisor[j + 1] ?? 0);
    root = product(root, 2);
  }
  return divisor;
}

function remainderOf(data: readonly number[], divisor: readonly number[]): number[] {
  const remainder = divisor.map(() => 0);
  for (const word of data) {
    const factor = word ^ remainder.shift()!;
    remainder.push(0);
    divisor.forEach((coefficient, index) => {
      remainder[index]! ^= product(coefficient, factor);
    });
  }
  return remainder;
}

const masks: readonly ((x: number, y: number) => boolean)[] = [
  (x, y) => (x + y) % 2 === 0,
  (_, y) => y % 2 === 0,
  (x) => x % 3 === 0,
  (x, y) => (x + y) % 3 === 0,
  (x, y) => (Math.floor(x / 3) + Math.floor(y / 2)) % 2 === 0,
  (x, y) => ((x * y) % 2) + ((x * y) % 3) === 0,
  (x, y) => (((x * y) % 2) + ((x * y) % 3)) % 2 === 0,
  (x, y) => (((x + y) % 2) + ((x * y) % 3)) % 2 === 0,
];

/** The square. */
class Modules {
  readonly #version: number;
  readonly #size: number;
  readonly dark: boolean[][];
  /** Modules that hold no data. */
  readonly #fixed: boolean[][];

  constructor(version: number) {
    this.#version = version;
    this.#size = 17 + 4 * version;
    const empty = (): boolean[][] =>
      Array.from({ length: this.#size }, () => new Array<boolean>(this.#size).fill(false));
    this.dark = empty();
    this.#fixed = empty();
  }

  #fix(x: number, y: number, dark: boolean): void {
    if (x < 0 || y < 0 || x >= this.#size || y >= this.#size) return;
    this.dark[y]![x] = dark;
    this.#fixed[y]![x] = true;
  }

  drawFunctions(level: Level, mask: number): void {
    const size = this.#size;
    for (let at = 0; at < size; at++) {
      this.#fix(6, at, at % 2 === 0);
      this.#fix(at, 6, at % 2 === 0);
    }
    for (const [x, y] of [
      [3, 3],
      [size - 4, 3],
      [3, size - 4],
    ] as const)
      this.#finder(x, y);
    const places = this.#alignments();
    const last = places.length - 1;
    places.forEach((x, i) => {
      places.forEach((y, j) => {
        const isCorner = (i === 0 && j === 0) || (i === 0 && j === last) || (i === last && j === 0);
        if (!isCorner) this.#square(x, y, 2, (far) => far !== 1);
      });
    });
    this.#format(level, mask);
    this.#versionBits();
  }

  #finder(x: number, y: number): void {
    this.#square(x, y, 4, (far) => far !== 2 && far !== 4);
  }

  #square(x: number, y: number, radius: number, isDark: (far: number) => boolean): void {
    for (let dy = -radius; dy <= radius; dy++)
      for (let dx = -radius; dx <= radius; dx++)
        this.#fix(x + dx, y + dy, isDark(Math.max(Math.abs(dx), Math.abs(dy))));
  }

  #alignments(): number[] {
    const version = this.#version;
    if (version === 1) return [];
    const count = Math.floor(version / 7) + 2;
    const step = version === 32 ? 26 : Math.ceil((version * 4 + 4) / (count * 2 - 2)) * 2;
    const places = [6];
    for (let at = this.#size - 7; places.length < count; at -= step) places.splice(1, 0, at);
    return places;
  }

  #format(level: Level, mask: number): void {
    const data = ((level === 'L' ? 1 : 0) << 3) | mask;
    let rest = data;
    for (let i = 0; i < 10; i++) rest = (rest << 1) ^ ((rest >>> 9) * 0x537);
    const bits = ((data << 10) | rest) ^ 0x5412;
    const bit = (i: number): boolean => ((bits >>> i) & 1) === 1;
    const size = this.#size;
    for (let i = 0; i <= 5; i++) this.#fix(8, i, bit(i));
    this.#fix(8, 7, bit(6));
    this.#fix(8, 8, bit(7));
    this.#fix(7, 8, bit(8));
    for (let i = 9; i < 15; i++) this.#fix(14 - i, 8, bit(i));
    for (let i = 0; i < 8; i++) this.#fix(size - 1 - i, 8, bit(i));
    for (let i = 8; i < 15; i++) this.#fix(8, size - 15 + i, bit(i));
    this.#fix(8, size - 8, true);
  }

  #versionBits(): void {
    if (this.#version < 7) return;
    let rest = this.#version;
    for (let i = 0; i < 12; i++) rest = (rest << 1) ^ ((rest >>> 11) * 0x1f25);
    const bits = (this.#version << 12) | rest;
    for (let i = 0; i < 18; i++) {
      const dark = ((bits >>> i) & 1) === 1;
      const a = this.#size - 11 + (i % 3);
      const b = Math.floor(i / 3);
      this.#fix(a, b, dark);
      this.#fix(b, a, dark);
    }
  }

  /** In columns of two, up and down, from the right. */
  drawWords(words: readonly number[], mask: number): void {
    const size = this.#size;
    let at = 0;
    for (let right = size - 1; right >= 1; right -= 2) {
      if (right === 6) right = 5;
      for (let step = 0; step < size; step++) {
        for (const x of [right, right - 1]) {
          const isUp = ((right + 1) & 2) === 0;
          const y = isUp ? size - 1 - step : step;
          if (this.#fixed[y]![x]) continue;
          const bit = at < words.length * 8 && ((words[at >>> 3]! >>> (7 - (at & 7))) & 1) === 1;
          this.dark[y]![x] = bit !== masks[mask]!(x, y);
          at++;
        }
      }
    }
  }

  /** How hard it is to read: long runs, blocks, what looks like a finder, too much of one colour. */
  penalty(): number {
    const size = this.#size;
    let penalty = 0;
    let darks = 0;
    for (let a = 0; a < size; a++) {
      penalty += runs((b) => this.dark[a]![b]!, size) + runs((b) => this.dark[b]![a]!, size);
      for (let b = 0; b < size; b++) {
        if (this.dark[a]![b]) darks++;
        if (a === 0 || b === 0) continue;
        const one = this.dark[a]![b];
        if (this.dark[a - 1]![b] === one && this.dark[a]![b - 1] === one && this.dark[a - 1]![b - 1] === one)
          penalty += 3;
      }
    }
    return penalty + 10 * Math.floor(Math.abs((darks * 20) / (size * size) - 10));
  }
}

function runs(at: (index: number) => boolean, size: number): number {
  let penalty = 0;
  let length = 0;
  let line = '';
  for (let index = 0; index < size; index++) {
    length = index > 0 && at(index) === at(index - 1) ? length + 1 : 1;
    if (length === 5) penalty += 3;
    else if (length > 5) penalty++;
    line += at(index) ? '1' : '0';
  }
  for (const pattern of ['00001011101', '10111010000'])
    for (let from = line.indexOf(pattern); from >= 0; from = line.indexOf(pattern, from + 1)) penalty += 40;
  return penalty;
}
