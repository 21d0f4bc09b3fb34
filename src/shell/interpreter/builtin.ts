/** A builtin: a command that may look into and change the shell that runs it. */
import type { Assignment } from 'unbash';
import type { Interpreter } from './interpreter.ts';
import type { Io } from './io.ts';

export interface BuiltinCall {
  /** The name it was called by (`test` or `[`). */
  name: string;
  args: string[];
  io: Io;
  shell: Interpreter;
  /** Of `declare` and its like: arguments that were written as assignments, by their place. */
  declarations?: ReadonlyMap<number, Assignment>;
}

export type Builtin = (call: BuiltinCall) => Promise<number> | number;
