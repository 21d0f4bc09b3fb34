/** PostgreSQL's own parser, from `libpg-query`. It gives the real syntax tree, or the real server's syntax error. */
import type { Node, ParseResult } from '@pgsql/types';
import { NotSimulated } from '../errors.ts';
import {
  type FunctionTable,
  instantiate,
  library,
  type Memory,
  pointerAt,
  resize,
  textAt,
  withText,
} from './binaries.ts';

/** The names are those of the pinned version, whose `wasm/libpg-query.js` lists them in `assignWasmExports`. */
interface Exports {
  z: Memory;
  D: FunctionTable;
  /** Runs the C library's constructors. */
  A(): void;
  /** `malloc` and `free`. */
  C(bytes: number): number;
  E(address: number): void;
  /** Parses a text, and frees the result. */
  F(text: number): number;
  G(result: number): void;
  /** `setThrew`. */
  P(threw: number, value: number): void;
  /** Set and return the stack pointer. */
  Q(address: number): void;
  R(): number;
}

/** The same file lists the imports in `wasmImports`. `invoke` calls a function that may `longjmp`. */
const IMPORTS = { invoke: 'abcdefghijwxy', longjmp: 'n', resize: 'o' };
const LONGJMP = new Error('longjmp');

function start(): Exports {
  const invoke = (index: number, ...args: number[]): number => {
    const stack = exports.R();
    try {
      return exports.D.get(index)(...args);
    } catch (error) {
      if (error !== LONGJMP) throw error;
      exports.Q(stack);
      exports.P(1, 0);
      return 0;
    }
  };
  const exports: Exports = instantiate(library('parser'), (name) => {
    if (IMPORTS.invoke.includes(name)) return invoke;
    if (name === IMPORTS.resize) return (bytes: number) => resize(exports.z, bytes);
    return () => {
      throw name === IMPORTS.longjmp ? LONGJMP : new Error('the parser has aborted');
    };
  });
  exports.A();
  return exports;
}

let parser: Exports | undefined;

/** An error's `position` counts characters from 1. */
export type Parsed = { tree: Node | undefined } | { error: string; position: number };

/** Parses one statement. */
export function parsePostgres(text: string): Parsed {
  const { z: memory, C: malloc, E: free, F: parse, G: freeResult } = (parser ??= start());
  try {
    const result = withText({ memory, malloc, free }, text, parse);
    const error = pointerAt(memory, result + 8);
    const parsed = error
      ? { error: textAt(memory, pointerAt(memory, error)), position: pointerAt(memory, error + 16) }
      : { tree: (JSON.parse(textAt(memory, pointerAt(memory, result))) as ParseResult).stmts?.[0]?.stmt };
    freeResult(result);
    return parsed;
  } catch (cause) {
    // It has run out of stack or memory, and cannot be trusted again.
    parser = undefined;
    throw new NotSimulated('a statement of this size', { cause });
  }
}
