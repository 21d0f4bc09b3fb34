/** A QuickJS with the guest in it: provides `Native`, delivers events, and limits what one event may cost. */

import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha224, sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { memoized } from '../../../lib/memoized.ts';
import type { Variable } from '../../../protocol/code-lines.ts';
import type { GuestBundle, GuestEvent, HostCalls } from '../bridge.ts';
import { checkedArguments } from './call-arguments.ts';
import { bcrypt, deriveKey } from './derive-key.ts';
import { instrument } from './instrument.ts';
import { PAGE_BYTES, type Pages, pagesOf, writePages } from './pages.ts';
import { QuickJs, type Value } from './quickjs.ts';
import { Standstill } from './standstill.ts';
import { transpile } from './transpile.ts';

/** The container's side of one event. */
export type Host = HostCalls & { random(): number };

/** `fault` is an error of the guest or of QuickJS, and so ours. After all but `done`, the memory is of no further use. */
export type Outcome =
  | { kind: 'done' | 'exited' | 'endless' | 'too-deep' }
  | { kind: 'out-of-memory'; limitBytes: number }
  | { kind: 'fault'; text: string };

/** The instructions that one event may take. One is a round of a loop in QuickJS, mostly that over its bytecode. */
const MOST_INSTRUCTIONS = 200_000_000;
/** An event gets further instructions for each file of a package that it loads. The counter has 31 bits. */
const LOADING = { perFile: 100_000, perByte: 200, most: 2_000_000_000 };
const MOST_HEAP_BYTES = 48 * 2 ** 20;
/** An endless loop that has kept this much would have filled the heap. */
const ENDLESS_GROWTH = 4 * 2 ** 20;
const OUT_OF_MEMORY: Outcome = { kind: 'out-of-memory', limitBytes: MOST_HEAP_BYTES };
/** A worker of Chromium has a stack for about 190 KiB of this, and QuickJS has to notice an overflow first. */
const STACK_BYTES = 160 * 1024;
const HEADROOM = 0.6;
const WASM_PAGE_BYTES = 65_536;
/** The price of work outside QuickJS. */
const INSTRUCTIONS = { call: 200, byte: 2, transpiled: 20 };

const HASHES = new Map(Object.entries({ md5, sha1, sha224, sha256, sha384, sha512 }));
const NATIVE = [
  'call',
  'evaluate',
  'evaluateModule',
  'library',
  'hash',
  'deriveKey',
  'bcrypt',
  'transpile',
  'instrument',
  'unmetered',
  'classOf',
  'runJobs',
  'promiseState',
  'promiseResult',
];
const ENTRIES = ['deliver', 'preload', 'resolveModule', 'loadModule', 'describeVariables', 'rejected'] as const;

/** Takes the settings, a line break and the source. Replicas load the same files. */
const instrumented = memoized((text) => {
  const end = text.indexOf('\n');
  return JSON.stringify(instrument(JSON.parse(text.slice(0, end)), text.slice(end + 1)));
});

/** These unwind QuickJS. */
class Exited extends Error {}
class StandsStill extends Error {}

/** The guest's compiled scripts and its memory after `boot`, with which every process begins. */
export interface Prepared {
  readonly pages: Pages;
  readonly entries: Readonly<Record<(typeof ENTRIES)[number], Value>>;
  bytecodeOf(name: string): Uint8Array;
}

export class Machine {
  private readonly js: QuickJs;
  private readonly stackTop: number;
  private prepared!: Prepared;
  private host: Host | null = null;
  /** The memory, as far as it has not changed since. */
  private pages: Pages;
  private hasChanged = false;
  private hostCalls = 0;
  /** The instructions that the current or last event may take. */
  private budget = MOST_INSTRUCTIONS;
  /** The files that have raised it. */
  private readonly loaded = new Set<string>();
  /** The heap when the event began, or when it last loaded a file. */
  private heapBefore = 0;
  /** Null outside an event. */
  private standstill: Standstill | null = null;

  constructor(prepared?: Prepared) {
    if (prepared) this.prepared = prepared;
    this.js = new QuickJs({
      hostFunction: (name, args) => this.native(name, args),
      normalizeModule: (importer, specifier) => this.ask('resolveModule', importer, specifier),
      loadModule: (name) => this.ask('loadModule', name),
      rejected: (promise, reason, isHandled) => {
        const flag = isHandled ? this.js.exports.qjs_get_true() : this.js.exports.qjs_get_false();
        const result = this.js.call(this.prepared.entries.rejected, promise, reason, flag);
        this.js.free(flag, result || this.js.exports.qjs_get_exception());
      },
      nowMs: () => {
        this.charge(INSTRUCTIONS.call);
        return this.host?.now() ?? 0;
      },
      poll: () => {
        const { memory, __stack_pointer: stack } = this.js.exports;
        const live = (): Int32Array => new Int32Array(memory.buffer, stack.value);
        if (this.standstill?.isReached(this.instructions, this.hostCalls, live)) throw new StandsStill();
      },
    });
    this.stackTop = this.js.exports.__stack_pointer.value;
    this.pages = blankPages ??= pagesOf(this.js.exports.memory.buffer, [[]]);
  }

  /** Runs the guest's `boot`. Throws if that fails. */
  static prepare({ boot, library, clients = {} }: GuestBundle): Prepared {
    const compiler = new Machine().initialize();
    const bytecodes = new Map<string, Uint8Array>();
    const compile = (source: string, name: string): Uint8Array => {
      compiler.exports.fuel.value = MOST_INSTRUCTIONS;
      const bytecode = compiler.compile(source, `node:${name}`);
      if (!bytecode) throw new Error(compiler.takeException().text);
      bytecodes.set(name, bytecode);
      return bytecode;
    };
    const bytecodeOf = (name: string): Uint8Array => {
      if (Object.hasOwn(clients, name)) return bytecodes.get(name) ?? compile(clients[name]!(), name);
      if (!Object.hasOwn(library, name)) throw new Error(`the guest has no script ${name}`);
      return bytecodes.get(name) ?? compile(library[name]!, name);
    };
    const entries = { deliver: 0, preload: 0, resolveModule: 0, loadModule: 0, describeVariables: 0, rejected: 0 };
    const machine = new Machine({ pages: [], entries, bytecodeOf });
    const js = machine.initialize();
    const [global, native] = [js.exports.qjs_get_global(), js.exports.qjs_new_object()];
    for (const name of NATIVE) js.set(native, name, js.newFunction(name));
    js.set(global, 'native', native);
    js.set(js.get(global, 'Math'), 'random', js.newFunction('random'));
    if (!js.run(compile(boot, 'internal'))) throw new Error(js.takeException().text);
    for (const name of ENTRIES) entries[name] = js.get(js.get(global, 'guest'), name);
    js.evaluate('delete globalThis.native; delete globalThis.guest', 'node:internal');
    js.exports.qjs_set_module_loader(1);
    js.exports.qjs_set_interrupt_handler(1);
    js.exports.qjs_set_promise_rejection_handler(1);
    js.exports.qjs_set_memory_limit(MOST_HEAP_BYTES);
    js.exports.qjs_run_gc();
    return { pages: pagesOf(js.exports.memory.buffer, [[]]), entries, bytecodeOf };
  }

  private initialize(): QuickJs {
    const { exports } = this.js;
    exports.fuel.value = MOST_INSTRUCTIONS;
    exports._initialize();
    if (exports.qjs_init() !== 0) throw new Error('QuickJS did not start');
    exports.qjs_set_max_stack_size(STACK_BYTES);
    return this.js;
  }

  get memoryBytes(): number {
    return this.js.exports.memory.buffer.byteLength;
  }

  get heapBytes(): number {
    return this.js.exports.qjs_get_allocated_size();
  }

  /** The instructions that the current or last event has taken. */
  get instructions(): number {
    return this.budget - this.js.exports.fuel.value;
  }

  /** Counts work that is done for the guest. */
  charge(instructions: number): void {
    const { fuel } = this.js.exports;
    this.hostCalls++;
    fuel.value = Math.max(-1, fuel.value - instructions);
  }

  /** Lets this event take longer, because it loads a file. A loop that reads it again gains nothing. */
  allowLoading(path: string, bytes: number): void {
    const { fuel } = this.js.exports;
    if (fuel.value < 0 || this.loaded.size === this.loaded.add(path).size) return;
    const more = Math.min(LOADING.perFile + LOADING.perByte * bytes, LOADING.most - this.budget);
    this.budget += more;
    fuel.value += more;
    this.heapBefore = this.heapBytes;
  }

  /** Returns the memory. Pages that equal those of the `others` are shared with them. */
  save(others: readonly Pages[] = []): Pages {
    if (this.hasChanged) this.pages = pagesOf(this.js.exports.memory.buffer, [this.pages, ...others]);
    this.hasChanged = false;
    return this.pages;
  }

  /** Replaces the memory, which cannot shrink: `pages` must be at least `memoryBytes` long. */
  load(pages: Pages): void {
    const { memory } = this.js.exports;
    const before = this.hasChanged ? null : this.pages;
    const missing = pages.length * PAGE_BYTES - this.memoryBytes;
    if (missing > 0) memory.grow(missing / WASM_PAGE_BYTES);
    writePages(memory.buffer, pages, before);
    // A call that was stopped has not unwound the stack.
    this.js.exports.__stack_pointer.value = this.stackTop;
    this.hasChanged = false;
    this.pages = pages;
  }

  /** Throws if the guest fails. */
  preload(modules: Readonly<Record<string, string>>): void {
    const { js } = this;
    this.hasChanged = true;
    js.exports.fuel.value = MOST_INSTRUCTIONS;
    for (const [specifier, version] of Object.entries(modules)) {
      this.host = {
        installed: () => version,
        packageFolder: () => null,
        now: () => 0,
        random: () => 0.5,
      } as Partial<Host> as Host;
      if (this.ask('preload', specifier) === null) throw new Error(js.takeException().text);
    }
    js.exports.qjs_run_gc();
    // With room for its garbage, a memory seldom grows, and so its machine also fits the next process.
    js.exports.wasm_free(js.exports.wasm_malloc(Math.ceil(this.heapBytes * HEADROOM)));
  }

  /** An error of `host` is a fault too. */
  deliver(event: GuestEvent, host: Host): Outcome {
    const { js } = this;
    this.host = host;
    this.hasChanged = true;
    this.standstill = new Standstill();
    this.heapBefore = this.heapBytes;
    this.budget = MOST_INSTRUCTIONS;
    this.loaded.clear();
    js.exports.fuel.value = MOST_INSTRUCTIONS;
    try {
      const text = js.newString(JSON.stringify(event));
      const result = text && js.call(this.prepared.entries.deliver, text);
      if (result) {
        js.free(text, result);
        return { kind: 'done' };
      }
      js.exports.qjs_set_memory_limit(2 * MOST_HEAP_BYTES);
      const error = js.takeException();
      return error.isUncatchable ? OUT_OF_MEMORY : { kind: 'fault', text: error.text };
    } catch (error) {
      if (error instanceof Exited) return { kind: 'exited' };
      if (error instanceof StandsStill) return { kind: 'endless' };
      if (js.exports.fuel.value < 0)
        return this.heapBytes - this.heapBefore > ENDLESS_GROWTH ? OUT_OF_MEMORY : { kind: 'endless' };
      // Chromium and Safari have the first words, and Firefox the others.
      if (/Maximum call stack|too much recursion/.test(String(error))) return { kind: 'too-deep' };
      return { kind: 'fault', text: String(error) };
    } finally {
      this.host = null;
      this.standstill = null;
    }
  }

  /** Spoils the memory, which must be a copy. Throws if the guest fails. */
  describeVariables(): Variable[] {
    const { js } = this;
    this.host = null;
    this.hasChanged = true;
    js.exports.fuel.value = MOST_INSTRUCTIONS;
    js.exports.qjs_set_memory_limit(2 * MOST_HEAP_BYTES);
    const json = this.ask('describeVariables');
    if (json === null) throw new Error(js.takeException().text);
    return JSON.parse(json);
  }

  /** Calls a function of the guest with texts. Returns null if it throws. */
  private ask(entry: Exclude<(typeof ENTRIES)[number], 'deliver' | 'rejected'>, ...texts: string[]): string | null {
    const { js } = this;
    const args = texts.map((text) => js.newString(text));
    if (args.includes(0)) return null;
    const result = js.call(this.prepared.entries[entry], ...args);
    js.free(...args);
    if (!result) return null;
    const text = js.textOf(result);
    js.free(result);
    return text;
  }

  private native(name: string, [first = 0, second = 0]: Value[]): Value {
    const { js } = this;
    const { exports } = js;
    if (name === 'unmetered') return this.unmetered(first);
    this.charge(INSTRUCTIONS.call);
    const afford = (instructions: number): boolean => {
      this.charge(instructions);
      return exports.fuel.value >= 0;
    };
    switch (name) {
      case 'call':
        return this.call(js.textOf(first), js.textOf(second));
      case 'random':
        return exports.qjs_new_number(this.host?.random() ?? 0);
      case 'evaluate':
      case 'evaluateModule':
        return js.evaluate(js.textOf(first), js.textOf(second), name === 'evaluateModule');
      case 'library':
        return js.run(this.prepared.bytecodeOf(js.textOf(first)));
      case 'hash': {
        const bytes = js.bytesOf(second);
        this.charge(INSTRUCTIONS.byte * bytes.length);
        return js.newBytes(HASHES.get(js.textOf(first))!(bytes));
      }
      case 'deriveKey':
        return js.newBytes(deriveKey(js.textOf(first), HASHES, afford));
      case 'bcrypt':
        return js.newString(bcrypt(js.textOf(first), js.textOf(second), afford));
      case 'transpile': {
        const source = js.textOf(second);
        this.charge(INSTRUCTIONS.transpiled * source.length);
        return js.newString(JSON.stringify(transpile(js.textOf(first), source)));
      }
      case 'instrument':
        return js.newString(instrumented(`${js.textOf(first)}\n${js.textOf(second)}`));
      case 'classOf':
        return exports.qjs_is_proxy(first) ? js.newString('Proxy') : exports.qjs_get_class_name(first);
      case 'promiseState':
        return js.newString(['pending', 'fulfilled', 'rejected'][exports.qjs_promise_state(first)] ?? 'pending');
      case 'promiseResult':
        return exports.qjs_promise_result(first);
      default:
        return this.runJobs();
    }
  }

  private unmetered(work: Value): Value {
    const { fuel } = this.js.exports;
    const [left, hostCalls] = [fuel.value, this.hostCalls];
    const result = this.js.call(work);
    fuel.value = left;
    this.hostCalls = hostCalls;
    return result;
  }

  private runJobs(): Value {
    const { exports } = this.js;
    let status: number;
    while ((status = exports.qjs_execute_pending_job()) > 0);
    return status < 0 ? 0 : exports.qjs_get_undefined();
  }

  private call(name: string, json: string): Value {
    const args = checkedArguments(name, JSON.parse(json));
    if (!(name in this.host!)) throw new Error(`a preloaded module has made the call ${name} with ${json}`);
    const result = (this.host![name as keyof HostCalls] as (...args: unknown[]) => unknown)(...args);
    if (name === 'exit') throw new Exited();
    const text = JSON.stringify(result) as string | undefined;
    this.charge(INSTRUCTIONS.byte * (json.length + (text?.length ?? 0)));
    return text === undefined ? this.js.exports.qjs_get_undefined() : this.js.newString(text);
  }
}

/** The memory of a new instance. */
let blankPages: Pages | undefined;
