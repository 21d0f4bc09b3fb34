/** Runs jq's WebAssembly from its start until it exits, needs more input or has used up its fuel. */
/// <reference path="./jq-binary.d.ts" />
import { inflateSync } from 'fflate';
import binary from '#jq-binary';
import { decodeBase64 } from '../../../lib/base64.ts';
import { Heap, sizeOfTexts, type WasmMemory } from './heap.ts';
import { type Ending, RunEnded, type Surroundings, type SystemCalls, systemCalls } from './system-calls.ts';

/** Browsers and Node.js both have it, but this folder is compiled without the types of either. */
declare const WebAssembly: {
  instantiate(bytes: Uint8Array, imports: object): Promise<{ instance: { exports: Exports } }>;
  RuntimeError: new () => Error;
};

/** The names are those of the pinned version of `jq-wasm`, whose `dist/index.mjs` lists them in `assignWasmExports`. */
interface Exports {
  F: WasmMemory;
  /** Runs the C library's constructors. */
  G(): void;
  /** `main`. */
  H(argc: number, argv: number): number;
  /** Sets the stack pointer. */
  J(address: number): void;
  /** Returns the stack pointer. */
  L(): number;
  fuel: { value: number };
}

/** The system call behind each import. The same file lists them in `wasmImports`. */
const IMPORTS: Readonly<Record<keyof SystemCalls, string>> = {
  abort: 'aEo',
  environ: 'j',
  environSizes: 'l',
  exit: 'bp',
  fdstat: 'y',
  fstat: 'D',
  getcwd: 'n',
  gmtime: 'rs',
  ioctl: 'i',
  now: 'g',
  openat: 'f',
  read: 'h',
  readlinkat: 'm',
  resizeHeap: 'k',
  seek: 'x',
  stat: 'AC',
  statat: 'B',
  strptime: 'w',
  succeed: 'ceqz',
  timegm: 'tu',
  tzset: 'v',
  write: 'd',
};

const FUEL_PER_WRITE = 200;
const FUEL_PER_BYTE = 8;
/** A quarter of jq's stack, which holds them. */
const MAX_ARGUMENT_BYTES = 256 * 1024;

export interface Executable {
  /** Returns false if the arguments are too long. */
  accepts(args: readonly string[]): boolean;
  run(around: Surroundings, fuel: number): Ending & { fuelUsed: number };
}

/** All runs share one instance. Each is synchronous, and begins by restoring the instance's static data. */
export async function loadExecutable(): Promise<Executable> {
  let calls: Record<string, (...args: never[]) => unknown> = {};
  const imports = Object.entries(IMPORTS).flatMap(([call, names]) =>
    [...names].map((name) => [name, (...args: never[]) => calls[call]!(...args)]),
  );
  const wasm = inflateSync(Uint8Array.from(decodeBase64(binary)));
  const { instance } = await WebAssembly.instantiate(wasm, { a: Object.fromEntries(imports) });
  const { F: memory, G: construct, H: main, J: setStack, L: getStack, fuel: tank } = instance.exports;
  const heap = new Heap(memory);
  const stackTop = getStack();
  const pristine = heap.bytes.slice(0, stackTop);
  const charge = (bytes: number): void => {
    tank.value -= FUEL_PER_WRITE + FUEL_PER_BYTE * bytes;
  };
  const stackFor = (argv: readonly string[]): number => 4 * (argv.length + 2) + sizeOfTexts(argv);

  const start = (around: Surroundings): Ending => {
    const words = ['jq', ...around.args];
    const argv = (stackTop - stackFor(words)) & ~15;
    heap.bytes.set(pristine);
    heap.setTexts(argv, argv + 4 * (words.length + 1), words);
    setStack(argv);
    calls = systemCalls(heap, around, charge);
    try {
      construct();
      return { kind: 'exited', status: main(words.length, argv) };
    } catch (error) {
      if (error instanceof RunEnded) return error.ending;
      if (tank.value < 0 && error instanceof WebAssembly.RuntimeError) return { kind: 'needs-fuel' };
      // Firefox reports a stack overflow as an `InternalError`, and the others as a `RangeError`.
      if (error instanceof Error && /^(Runtime|Range|Internal)Error$/.test(error.name)) return { kind: 'crashed' };
      throw error;
    } finally {
      calls = {};
    }
  };

  return {
    accepts: (args) => stackFor(args) <= MAX_ARGUMENT_BYTES,
    run(around, fuel) {
      tank.value = fuel;
      return { ...start(around), fuelUsed: fuel - tank.value };
    },
  };
}
