/**
 * Compiles the two libraries and passes text to them. Their own JavaScript starts asynchronously and reads the real
 * clock, so it is not used.
 */
/// <reference path="./sql-binaries.d.ts" />
import { inflateSync } from 'fflate';
import { parser, sqlite } from '#sql-binaries';
import { decodeUtf8, encodeUtf8 } from '../../../lib/decode-text.ts';

export interface Memory {
  readonly buffer: ArrayBuffer;
  grow(pages: number): number;
}

export interface FunctionTable {
  get(index: number): (...args: number[]) => number;
  grow(count: number, value: unknown): number;
}

/** Browsers and Node.js both have these, but this folder is compiled without the types of either. */
declare function atob(base64: string): string;
declare const WebAssembly: {
  Module: { new (bytes: Uint8Array): object; imports(module: object): { module: string; name: string }[] };
  Instance: new (module: object, imports: object) => { exports: unknown };
  Memory: new (limits: { initial: number; maximum: number }) => Memory;
};

const PAGE_BYTES = 65_536;
const MAX_PAGES = 8192;

export const newMemory = (): Memory => new WebAssembly.Memory({ initial: 256, maximum: MAX_PAGES });

export const compile = (bytes: Uint8Array): object => new WebAssembly.Module(bytes);

const binaries = { parser, sqlite };
const modules: Partial<Record<keyof typeof binaries, object>> = {};

export function library(name: keyof typeof binaries): object {
  if (modules[name]) return modules[name];
  const text = atob(binaries[name]);
  const bytes = new Uint8Array(text.length).map((_, i) => text.charCodeAt(i));
  return (modules[name] = compile(inflateSync(bytes)));
}

export function instantiate<Exports>(module: object, importNamed: (name: string) => unknown): Exports {
  const imports: Record<string, Record<string, unknown>> = {};
  for (const { module: group, name } of WebAssembly.Module.imports(module))
    (imports[group] ??= {})[name] = importNamed(name);
  return new WebAssembly.Instance(module, imports).exports as Exports;
}

/** Emscripten's `emscripten_resize_heap`. */
export function resize(memory: Memory, bytes: number): boolean {
  const pages = Math.ceil((bytes >>> 0) / PAGE_BYTES);
  if (pages > MAX_PAGES) return false;
  memory.grow(pages - memory.buffer.byteLength / PAGE_BYTES);
  return true;
}

export const pointerAt = (memory: Memory, address: number): number => new Uint32Array(memory.buffer, address, 1)[0]!;

export function textAt(memory: Memory, address: number): string {
  const bytes = new Uint8Array(memory.buffer, address);
  return decodeUtf8(bytes.subarray(0, bytes.indexOf(0)));
}

/** Calls `use` with the address of a C string, which is freed afterwards. */
export function withText<Result>(
  heap: { memory: Memory; malloc(bytes: number): number; free(address: number): void },
  text: string,
  use: (address: number) => Result,
): Result {
  const bytes = encodeUtf8(`${text}\0`);
  const address = heap.malloc(bytes.length);
  if (address === 0) throw new RangeError('out of memory');
  new Uint8Array(heap.memory.buffer).set(bytes, address);
  const result = use(address);
  heap.free(address);
  return result;
}
