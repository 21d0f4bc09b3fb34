/** One SQLite database in memory, which all simulated servers use to answer queries. It sees no file, clock or chance. */
import type { Cell, Row } from '../data.ts';
import { NotSimulated } from '../errors.ts';
import {
  compile,
  type FunctionTable,
  instantiate,
  library,
  newMemory,
  pointerAt,
  resize,
  textAt,
  withText,
} from './binaries.ts';

type Reader = `${'column' | 'value'}_${'type' | 'double' | 'text'}`;
type Writer = `${'bind' | 'result'}_${'null' | 'int64' | 'double' | 'text'}`;
type Control = 'open' | 'prepare_v2' | 'step' | 'reset' | 'finalize' | 'errmsg' | 'column_count' | 'limit';
type Extension = 'create_function' | 'progress_handler' | 'result_error_code';

type Exports = Record<`sqlite3_${Reader | Writer | Control | Extension}`, (...args: (number | bigint)[]) => number> & {
  __wasm_call_ctors(): void;
  __indirect_function_table: FunctionTable;
  malloc(bytes: number): number;
  free(address: number): void;
};

/** The other side of a running query. Whatever these functions throw ends it. */
export interface Caller {
  /** Answers the SQL function `js`. */
  call(args: Cell[]): Cell;
  /** Is told about the steps of SQLite's virtual machine, and about the size of the result. */
  spend(steps: number): void;
}

const [INTEGER, FLOAT, NULL, ROW, DONE, UTF8, TRANSIENT, LIMIT_LENGTH] = [1, 2, 5, 100, 101, 1, -1, 0];
const STEPS_PER_REPORT = 500;
const STEPS_PER_CELL = 5;
export const MAX_TEXT = 4_000_000;

/** A table takes only functions of WebAssembly. This module imports `a(i32, i32, i32)` and `b(i32): i32`, and exports them. */
const CALLBACKS = '0061736d01000000010c0260037f7f7f0060017f017f020d020165016100000165016200010709020161000001620001';

function open() {
  const memory = newMemory();
  const system: Record<string, unknown> = { memory, emscripten_resize_heap: (bytes: number) => resize(memory, bytes) };
  // SQLite opens no file for a database in memory. The few calls that remain, such as for the environment, get nothing.
  const c = instantiate<Exports>(
    library('sqlite'),
    (name) => system[name] ?? (() => (/^__syscall/.test(name) ? -1 : 0)),
  );
  c.__wasm_call_ctors();
  const heap = { memory, malloc: c.malloc, free: c.free };
  const out = c.malloc(4);
  withText(heap, ':memory:', (name) => c.sqlite3_open(name, out));
  const db = pointerAt(memory, out);
  let caller: Caller | undefined;
  let thrown: unknown;

  const read = (from: 'column' | 'value', ...place: number[]): Cell => {
    const type = c[`sqlite3_${from}_type`](...place);
    if (type === INTEGER || type === FLOAT) return c[`sqlite3_${from}_double`](...place);
    return type === NULL ? null : textAt(memory, c[`sqlite3_${from}_text`](...place));
  };
  const write = (to: 'bind' | 'result', cell: Cell, ...place: number[]): number => {
    if (cell === null) return c[`sqlite3_${to}_null`](...place);
    if (typeof cell === 'string')
      return withText(heap, cell, (text) => c[`sqlite3_${to}_text`](...place, text, -1, TRANSIENT));
    return Number.isSafeInteger(cell)
      ? c[`sqlite3_${to}_int64`](...place, BigInt(cell))
      : c[`sqlite3_${to}_double`](...place, cell);
  };
  /** An exception must not pass through SQLite's frames, so it is kept until SQLite has given up. */
  const fails = (work: () => void): boolean => {
    try {
      work();
      return false;
    } catch (error) {
      thrown = error;
      return true;
    }
  };
  const callbacks: Record<string, unknown> = {
    a(context: number, count: number, values: number) {
      const args = Array.from({ length: count }, (_, i) => read('value', pointerAt(memory, values + 4 * i)));
      if (fails(() => write('result', caller!.call(args), context))) c.sqlite3_result_error_code(context, 1);
    },
    b: () => Number(fails(() => caller?.spend(STEPS_PER_REPORT))),
  };
  const bytes = Uint8Array.from(CALLBACKS.match(/\w\w/g)!, (hex) => Number.parseInt(hex, 16));
  const { a, b } = instantiate<Record<string, unknown>>(compile(bytes), (name) => callbacks[name]);
  const table = c.__indirect_function_table;
  withText(heap, 'js', (name) => c.sqlite3_create_function(db, name, -1, UTF8, 0, table.grow(1, a), 0, 0));
  c.sqlite3_progress_handler(db, STEPS_PER_REPORT, table.grow(1, b), 0);
  c.sqlite3_limit(db, LIMIT_LENGTH, 4 * MAX_TEXT);

  const failure = (): unknown => thrown ?? new NotSimulated(`this query (${textAt(memory, c.sqlite3_errmsg(db))})`);

  function run(sql: string, bindings: readonly Row[], given?: Caller): Row[] {
    thrown = undefined;
    if (withText(heap, sql, (text) => c.sqlite3_prepare_v2(db, text, -1, out, 0)) !== 0) throw failure();
    const statement = pointerAt(memory, out);
    const length = c.sqlite3_column_count(statement);
    const rows: Row[] = [];
    caller = given;
    try {
      for (const cells of bindings) {
        for (const [i, cell] of cells.entries()) write('bind', cell, statement, i + 1);
        for (let status = c.sqlite3_step(statement); status !== DONE; status = c.sqlite3_step(statement)) {
          if (status !== ROW) throw failure();
          const row = Array.from({ length }, (_, i) => read('column', statement, i));
          given?.spend(stepsFor(row));
          rows.push(row);
        }
        c.sqlite3_reset(statement);
      }
      return rows;
    } finally {
      caller = undefined;
      c.sqlite3_finalize(statement);
    }
  }
  run('PRAGMA temp_store = MEMORY', [[]]);
  run('PRAGMA journal_mode = OFF', [[]]);
  return run;
}

/** What it costs to hand cells over, in steps. */
export const stepsFor = (cells: readonly Cell[]): number =>
  cells.reduce<number>((sum, cell) => sum + STEPS_PER_CELL + (typeof cell === 'string' ? cell.length >> 2 : 0), 0);

let database: ReturnType<typeof open> | undefined;

/** Runs a statement once for each of the `bindings`, and returns its rows. */
export const sqlite = (sql: string, bindings: readonly Row[] = [[]], caller?: Caller): Row[] =>
  (database ??= open())(sql, bindings, caller);
