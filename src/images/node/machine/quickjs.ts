/**
 * One instance of QuickJS. It uses the WebAssembly of `quickjs-wasi` without that package's JavaScript, which starts only
 * asynchronously and keeps part of its state outside the memory. Between two calls, the memory is all the state here.
 */
/// <reference path="./quickjs-binary.d.ts" />
import { inflateSync } from 'fflate';
import binary from '#quickjs-binary';
import { decodeUtf8, encodeUtf8 } from '../../../lib/decode-text.ts';

/** Browsers and Node.js have both, but this folder is compiled without the types of either. */
declare function atob(base64: string): string;
declare const WebAssembly: {
  Module: new (bytes: Uint8Array) => object;
  Instance: new (module: object, imports: object) => { exports: Exports };
};

/** The address of a JavaScript value, which its owner must free. */
export type Value = number;

/** The functions of `c/interface.c` take and return addresses and other integers. */
type Exports = Record<
  | '_initialize'
  | `wasm_${'malloc' | 'free'}`
  | `qjs_${'init' | 'eval' | 'compile' | 'eval_bytecode' | 'call' | 'throw' | 'execute_pending_job'}`
  | `qjs_${'free_value' | 'free_cstring' | 'dup_value' | 'promise_state' | 'promise_result' | 'run_gc'}`
  | `qjs_new_${'string' | 'number' | 'object' | 'host_function' | 'uint8_array'}`
  | `qjs_get_${'global' | 'undefined' | 'true' | 'false' | 'exception' | 'string_len' | 'prop_string' | 'bytes' | 'allocated_size' | 'class_name'}`
  | `qjs_set_${'prop_string' | 'memory_limit' | 'max_stack_size' | 'interrupt_handler' | 'module_loader' | 'promise_rejection_handler'}`
  | `qjs_is_${'exception' | 'uncatchable_error' | 'string' | 'proxy'}`,
  (...args: number[]) => number
> & {
  memory: { buffer: ArrayBuffer; grow(pages: number): void };
  fuel: { value: number };
  __stack_pointer: { value: number };
};

/** What QuickJS calls. A function that returns 0 has left an exception pending. */
export interface Imports {
  /** The arguments are borrowed. */
  hostFunction(name: string, args: Value[]): Value;
  normalizeModule(importer: string, specifier: string): string | null;
  loadModule(name: string): string | null;
  /** The values are borrowed. */
  rejected(promise: Value, reason: Value, isHandled: boolean): void;
  nowMs(): number;
  /** QuickJS calls it now and then while it computes. It may throw, to stop that. */
  poll(): void;
}

const ENOSYS = 52;
const STRIP_SOURCE = 1 << 4;

let compiled: object | undefined;

export class QuickJs {
  readonly exports: Exports;

  constructor(imports: Imports) {
    compiled ??= new WebAssembly.Module(inflateSync(Uint8Array.from(atob(binary), (char) => char.charCodeAt(0))));
    const env = {
      host_call: (name: number, length: number, _this: number, count: number, list: number): Value => {
        const args = [...new Uint32Array(this.exports.memory.buffer, list, count)];
        return imports.hostFunction(decodeUtf8(this.bytesAt(name, length)), args);
      },
      host_module_normalize: (importer: number, specifier: number): number => {
        const name = imports.normalizeModule(this.cString(importer), this.cString(specifier));
        return name === null ? 0 : this.allocate(encodeUtf8(name));
      },
      host_module_load: (name: number, lengthAt: number): number => {
        const source = imports.loadModule(this.cString(name));
        if (source === null) return 0;
        const bytes = encodeUtf8(source);
        this.view.setUint32(lengthAt, bytes.length, true);
        return this.allocate(bytes);
      },
      host_promise_rejection: (promise: Value, reason: Value, isHandled: number): void => {
        imports.rejected(promise, reason, isHandled !== 0);
        this.free(promise, reason);
      },
      host_interrupt: (): number => {
        imports.poll();
        return 0;
      },
      host_get_timezone_offset: () => 0,
    };
    const wasi = {
      clock_time_get: (_clock: number, _precision: bigint, at: number): number => {
        this.view.setBigUint64(at, BigInt(Math.floor(imports.nowMs() * 1000)) * 1000n, true);
        return 0;
      },
      // These bytes only seed the hash tables.
      random_get: (at: number, length: number): number => {
        this.bytesAt(at, length).fill(0x5a);
        return 0;
      },
      ...Object.fromEntries(['close', 'fdstat_get', 'seek', 'write'].map((name) => [`fd_${name}`, () => ENOSYS])),
    };
    this.exports = new WebAssembly.Instance(compiled, { env, wasi_snapshot_preview1: wasi }).exports;
  }

  private get view(): DataView {
    return new DataView(this.exports.memory.buffer);
  }

  private bytesAt(address: number, length?: number): Uint8Array {
    return new Uint8Array(this.exports.memory.buffer, address, length);
  }

  private cString(address: number): string {
    return decodeUtf8(this.bytesAt(address, this.bytesAt(address).indexOf(0)));
  }

  /** Copies bytes into the memory, followed by a zero. */
  private allocate(bytes: Uint8Array): number {
    const address = this.exports.wasm_malloc(bytes.length + 1);
    const target = this.bytesAt(address, bytes.length + 1);
    target.set(bytes);
    target[bytes.length] = 0;
    return address;
  }

  private lend<Result>(data: Uint8Array | string, use: (address: number, length: number) => Result): Result {
    const bytes = typeof data === 'string' ? encodeUtf8(data) : data;
    const address = this.allocate(bytes);
    const result = use(address, bytes.length);
    this.exports.wasm_free(address);
    return result;
  }

  /** Calls a function that returns an address and stores a length, with room for a status after it. Returns a copy of those bytes, or null. */
  private take(get: (lengthAt: number) => number, release?: (address: number) => void): Uint8Array | null {
    return this.lend(new Uint8Array(8), (lengthAt) => {
      const address = get(lengthAt);
      if (address === 0) return null;
      const bytes = this.bytesAt(address, this.view.getUint32(lengthAt, true)).slice();
      release?.(address);
      return bytes;
    });
  }

  free(...values: Value[]): void {
    for (const value of values) this.exports.qjs_free_value(value);
  }

  /** Turns the marker of a pending exception into 0. */
  private checked(value: Value): Value {
    if (!this.exports.qjs_is_exception(value)) return value;
    this.free(value);
    return 0;
  }

  newString(text: string): Value {
    return this.checked(this.lend(text, this.exports.qjs_new_string));
  }

  newBytes(bytes: Uint8Array): Value {
    return this.checked(this.lend(bytes, this.exports.qjs_new_uint8_array));
  }

  newFunction(name: string): Value {
    return this.lend(name, (address, length) => this.exports.qjs_new_host_function(address, length, 0));
  }

  /** Returns a string's UTF-8, or the bytes of a `Uint8Array`. */
  bytesOf(value: Value): Uint8Array {
    const { qjs_is_string, qjs_get_string_len, qjs_get_bytes, qjs_free_cstring } = this.exports;
    const bytes = qjs_is_string(value)
      ? this.take((lengthAt) => qjs_get_string_len(value, lengthAt), qjs_free_cstring)
      : this.take((lengthAt) => qjs_get_bytes(value, lengthAt, lengthAt + 4));
    return bytes ?? new Uint8Array();
  }

  /** Converts a value as `String` does. */
  textOf(value: Value): string {
    const { qjs_get_string_len, qjs_free_cstring } = this.exports;
    const bytes = this.take((lengthAt) => qjs_get_string_len(value, lengthAt), qjs_free_cstring);
    return bytes ? decodeUtf8(bytes) : '';
  }

  get(object: Value, key: string): Value {
    return this.lend(key, (address) => this.exports.qjs_get_prop_string(object, address));
  }

  set(object: Value, key: string, value: Value): void {
    this.lend(key, (address) => this.exports.qjs_set_prop_string(object, address, value));
  }

  /** Like the other functions that return a value, this returns 0 if an exception is pending. */
  call(callee: Value, ...args: Value[]): Value {
    const { qjs_call, qjs_get_undefined } = this.exports;
    const self = qjs_get_undefined();
    const list = new Uint8Array(Uint32Array.from(args).buffer);
    const result = this.lend(list, (address) => qjs_call(callee, self, args.length, address));
    this.free(self);
    return this.checked(result);
  }

  evaluate(source: string, file: string, isModule = false): Value {
    return this.checked(
      this.lend(source, (address, length) =>
        this.lend(file, (name) => this.exports.qjs_eval(address, length, name, Number(isModule))),
      ),
    );
  }

  /** The bytecode has line numbers, but not the source. */
  compile(source: string, file: string): Uint8Array | null {
    const { qjs_compile, wasm_free } = this.exports;
    return this.lend(source, (address, length) =>
      this.lend(file, (name) =>
        this.take((lengthAt) => qjs_compile(address, length, name, 0, STRIP_SOURCE, lengthAt), wasm_free),
      ),
    );
  }

  run(bytecode: Uint8Array): Value {
    return this.checked(this.lend(bytecode, this.exports.qjs_eval_bytecode));
  }

  /** Takes the pending exception, and describes it with its stack. */
  takeException(): { text: string; isUncatchable: boolean } {
    const error = this.exports.qjs_get_exception();
    const stack = this.get(error, 'stack');
    const text = `${this.textOf(error)}\n${this.exports.qjs_is_string(stack) ? this.textOf(stack) : ''}`.trimEnd();
    const isUncatchable = this.exports.qjs_is_uncatchable_error(error) !== 0;
    this.free(error, stack);
    return { text, isUncatchable };
  }
}
