// Adds a fuel counter to a WebAssembly module, so that its caller can limit a call without a thread or a clock.
// Source: WebAssembly Core Specification 2.0, "Binary Format".

const SECTIONS = { global: 6, export: 7, code: 10 };
const [LOOP, END, GLOBAL_GET, GLOBAL_SET, I32_CONST, PREFIX] = [0x03, 0x0b, 0x23, 0x24, 0x41, 0xfc];
const [MEMORY_COPY, MEMORY_FILL] = [10, 11];
const [I32_LT_S, I32_SUB, I32_SHR_U] = [0x48, 0x6b, 0x76];
const TRAP_IF_TRUE = [0x04, 0x40, 0x00, END];
const MUTABLE_I32 = [0x7f, 0x01, I32_CONST, 0, END];

class Reader {
  at = 0;

  /** @param {Uint8Array} bytes */
  constructor(bytes) {
    this.bytes = bytes;
  }

  get isAtEnd() {
    return this.at >= this.bytes.length;
  }

  byte() {
    return this.bytes[this.at++] ?? 0;
  }

  /** Reads an unsigned LEB128 number. It also skips a signed one. */
  number() {
    for (let value = 0, scale = 1; ; scale *= 128) {
      const byte = this.byte();
      value += (byte & 127) * scale;
      if (byte < 128) return value;
    }
  }

  /** @param {number} count */
  skipNumbers(count) {
    for (let i = 0; i < count; i++) this.number();
  }

  take(length = this.bytes.length - this.at) {
    this.at += length;
    return this.bytes.subarray(this.at - length, this.at);
  }
}

/** @type {(value: number) => number[]} */
const leb128 = (value) => (value < 128 ? [value] : [(value & 127) | 128, ...leb128(value >>> 7)]);

/** @type {(...parts: (Uint8Array | number[])[]) => Buffer} */
const join = (...parts) => Buffer.concat(parts.map((part) => new Uint8Array(part)));

/** @type {(bytes: Uint8Array) => Buffer} */
const sized = (bytes) => join(leb128(bytes.length), bytes);

/**
 * The result exports the global `fuel`. Each round of a loop uses one unit, and so do 32 bytes that are copied or
 * filled. A loop traps when the fuel is below zero. The module must define a global, and import none.
 * @param {Uint8Array} wasm
 * @returns {Uint8Array}
 */
export function withFuel(wasm) {
  const reader = new Reader(wasm);
  const parts = [reader.take(8)];
  let fuel = 0;
  while (!reader.isAtEnd) {
    const id = reader.byte();
    const content = reader.take(reader.number());
    const section = new Reader(content);
    const count = section.number();
    let result = content;
    if (id === SECTIONS.global) {
      fuel = count;
      result = join(leb128(count + 2), section.take(), MUTABLE_I32, MUTABLE_I32);
    } else if (id === SECTIONS.export)
      result = join(leb128(count + 1), section.take(), sized(Buffer.from('fuel')), [0x03], leb128(fuel));
    else if (id === SECTIONS.code) {
      const bodies = Array.from({ length: count }, () => sized(meteredBody(section.take(section.number()), fuel)));
      result = join(leb128(count), ...bodies);
    }
    parts.push(join([id], sized(result)));
  }
  return join(...parts);
}

/**
 * @param {Uint8Array} body
 * @param {number} index Of the global with the fuel. The next one holds a length while it is charged.
 */
function meteredBody(body, index) {
  const [getFuel, setFuel] = [
    [GLOBAL_GET, ...leb128(index)],
    [GLOBAL_SET, ...leb128(index)],
  ];
  const [getLength, setLength] = [
    [GLOBAL_GET, ...leb128(index + 1)],
    [GLOBAL_SET, ...leb128(index + 1)],
  ];
  const perRound = [getFuel, I32_CONST, 1, I32_SUB, setFuel, getFuel, I32_CONST, 0, I32_LT_S, TRAP_IF_TRUE].flat();
  const perLength = [setLength, getFuel, getLength, I32_CONST, 5, I32_SHR_U, I32_SUB, setFuel, getLength].flat();
  const reader = new Reader(body);
  // The local variables: a count and a type for each group.
  reader.skipNumbers(2 * reader.number());
  const code = [...body.subarray(0, reader.at)];
  while (!reader.isAtEnd) {
    const start = reader.at;
    const opcode = reader.byte();
    if (opcode === PREFIX && [MEMORY_COPY, MEMORY_FILL].includes(body[reader.at] ?? 0)) code.push(...perLength);
    skipOperands(reader, opcode);
    for (let at = start; at < reader.at; at++) code.push(body[at] ?? 0);
    if (opcode === LOOP) code.push(...perRound);
  }
  return Uint8Array.from(code);
}

/** @type {(reader: Reader, opcode: number) => void} */
function skipOperands(reader, opcode) {
  /** @type {(first: number, last?: number) => boolean} */
  const is = (first, last = first) => opcode >= first && opcode <= last;
  if (is(0x00, 0x01) || is(0x05) || is(END) || is(0x0f) || is(0x1a, 0x1b) || is(0x45, 0xc4)) return;
  // Blocks, branches, calls, variables, the memory's size and integer constants.
  if (is(0x02, 0x04) || is(0x0c, 0x0d) || is(0x10) || is(0x20, 0x24) || is(0x3f, 0x42)) reader.skipNumbers(1);
  // Indirect calls, loads and stores.
  else if (is(0x11) || is(0x28, 0x3e)) reader.skipNumbers(2);
  // A branch table.
  else if (is(0x0e)) reader.skipNumbers(reader.number() + 1);
  // Floating-point constants.
  else if (is(0x43, 0x44)) reader.take(is(0x43) ? 4 : 8);
  // Saturating conversions, which have no operands, and bulk memory.
  else if (is(PREFIX)) reader.skipNumbers([2, 1, 2, 1][reader.number() - 8] ?? 0);
  else throw new Error(`The WebAssembly instruction 0x${opcode.toString(16)} cannot be metered.`);
}
