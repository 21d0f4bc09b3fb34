/** Reads and writes C's data in the memory of a WebAssembly instance. */
import { decodeUtf8, encodeUtf8 } from '../../../lib/decode-text.ts';

export interface WasmMemory {
  readonly buffer: ArrayBuffer;
  grow(pages: number): number;
}

const PAGE = 65_536;
const MAX_BYTES = 128 * 1024 * 1024;

export class Heap {
  readonly #memory: WasmMemory;
  bytes: Uint8Array;
  words: Int32Array;

  constructor(memory: WasmMemory) {
    this.#memory = memory;
    this.bytes = new Uint8Array(memory.buffer);
    this.words = new Int32Array(memory.buffer);
  }

  /** Returns false if that is too much. */
  growTo(size: number): boolean {
    if (size > MAX_BYTES) return false;
    const { length } = this.bytes;
    this.#memory.grow(Math.ceil((Math.min(MAX_BYTES, Math.max(size, 2 * length)) - length) / PAGE));
    this.bytes = new Uint8Array(this.#memory.buffer);
    this.words = new Int32Array(this.#memory.buffer);
    return true;
  }

  wordsAt(address: number, count: number): Int32Array {
    return this.words.subarray(address >> 2, (address >> 2) + count);
  }

  setWords(address: number, ...words: number[]): void {
    this.words.set(words, address >> 2);
  }

  textAt(address: number): string {
    return decodeUtf8(this.bytes.subarray(address, this.bytes.indexOf(0, address)));
  }

  /** Returns the address after the text's closing zero. */
  setText(address: number, text: string): number {
    const bytes = encodeUtf8(`${text}\0`);
    this.bytes.set(bytes, address);
    return address + bytes.length;
  }

  /** Writes a list such as `argv`: the texts from `address` on, and a pointer to each at `pointers`. */
  setTexts(pointers: number, address: number, texts: readonly string[]): void {
    let next = address;
    for (const [index, text] of texts.entries()) {
      this.setWords(pointers + 4 * index, next);
      next = this.setText(next, text);
    }
  }
}

/** Returns the bytes that `setTexts` needs for the texts themselves. */
export function sizeOfTexts(texts: readonly string[]): number {
  return texts.reduce((size, text) => size + encodeUtf8(text).length + 1, 0);
}
