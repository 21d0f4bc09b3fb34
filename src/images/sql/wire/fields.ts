/** Reads and writes the fields of messages. PostgreSQL's numbers are big-endian, and MySQL's little-endian. */
import { type Bytes, bytesOf, textOf } from '../../../lib/bytes.ts';

export type Order = 'big' | 'little';

/** A message is shorter than its fields say, or has none of the known forms. */
export class Malformed extends Error {}

export const arrayOf = (bytes: Bytes): Uint8Array => Uint8Array.from(bytes, (byte) => byte.charCodeAt(0));

export const fromArray = (array: Uint8Array): Bytes => String.fromCharCode(...array);

/** A negative value is written as its two's complement. */
export function integer(value: number, size: number, order: Order): Bytes {
  let bytes = '';
  for (let i = 0, rest = value; i < size; i++, rest = Math.floor(rest / 256)) {
    const byte = String.fromCharCode(rest & 255);
    bytes = order === 'big' ? byte + bytes : bytes + byte;
  }
  return bytes;
}

/** Ends a text with a zero. */
export const terminated = (text: string): Bytes => `${bytesOf(text)}\0`;

export class Reader {
  readonly #bytes: Bytes;
  readonly #order: Order;
  #at = 0;

  constructor(bytes: Bytes, order: Order) {
    this.#bytes = bytes;
    this.#order = order;
  }

  get left(): number {
    return this.#bytes.length - this.#at;
  }

  bytes(count = this.left): Bytes {
    if (count < 0 || count > this.left) throw new Malformed();
    return this.#bytes.slice(this.#at, (this.#at += count));
  }

  unsigned(size: number): number {
    const bytes = this.bytes(size);
    let value = 0;
    for (let i = 0; i < size; i++) value = value * 256 + bytes.charCodeAt(this.#order === 'big' ? i : size - 1 - i);
    return value;
  }

  /** Reads up to a zero. */
  text(): string {
    const bytes = this.bytes(this.#bytes.indexOf('\0', this.#at) - this.#at);
    this.#at++;
    return textOf(bytes);
  }
}
