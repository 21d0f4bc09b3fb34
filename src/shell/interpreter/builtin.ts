/** A builtin is a command that can read and change the state of the shell that runs it. */
import type { Assignment } from 'unbash';
import type { Interpreter } from './interpreter.ts';
import type { Io } from './io.ts';

export interface BuiltinCall {
  /** The name it was called by (`test` or `[`). */
  name: string;
  args: string[];
  io: Io;
  shell: Interpreter;
  /** For `declare` and similar builtins, the arguments that were written as assignments, by index. */
  declarations?: ReadonlyMap<number, Assignment>;
}

export type Builtin = (call: BuiltinCall) => Promise<number> | number;
