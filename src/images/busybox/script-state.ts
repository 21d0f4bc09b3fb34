/**
 * The state of a shell script that runs in a container, and helpers to print its output and resume it after a delay.
 * The script is compiled to instructions, and its state is plain data, so that checkpoints can hold it.
 */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { Output } from './command.ts';
import { execsLast } from './first-process.ts';
import type { ZeroStream } from './memory-hog.ts';
import type { Listener } from './netcat-listener.ts';
import { isShell, optionsOfShell, type Reader, shellOptions } from './shell-builtins.ts';
import { initialShell, noteSkipped, type ShellState, topFrame } from './shell-state.ts';
import { writeTo } from './shell-streams.ts';
import { compileCommand, compileScript, type SimpleCommand } from './shell-syntax.ts';
import { type InputState, initialInput } from './terminal-input.ts';

export interface ScriptState extends ShellState, ZeroStream {
  /** Trap actions for signals that arrived while a command ran. */
  pending: string[];
  /** When the last background command ends. Null if there is none. */
  background: number | null;
  /** The running `nc -l` commands. */
  listeners: Listener[];
  /** The lines of an unfinished command at the prompt. */
  typed: string;
  /** The running network client. */
  client: {
    name: string;
    state: unknown;
    connections: Record<string, number>;
    done: boolean;
    /** True if its stdin is the process's own, which is open. */
    readsLines: boolean;
  } | null;
  /** True while it is in `wait` or rests between two runs of instructions. A signal then resumes it. */
  waiting: boolean;
  /** Numbers the wake-up timers, so that the timer of an interrupted wait is ignored. */
  wakes: number;
  /** The instructions since it last rested, and when it was last due to run one. */
  work: { count: number; until: number };
  /** Buffered stdin. Null if stdin is closed. */
  input: InputState | null;
  /** The current reader: the prompt, a streaming command, a command that needs all input, a client, or `read`. */
  reading: null | 'prompt' | 'stream' | 'all' | 'client' | Reader;
  /** The files that `tail -f` watches, with the length that it has printed. */
  followed?: Record<string, number>;
  /** True for `sh` without a script, which prompts if stdin is open. */
  interactive: boolean;
  /** True if it was run as a single command without a shell. A missing executable then fails with Docker's error. */
  direct: boolean;
}

/** `['sh', '-c', TEXT]` is a script; anything else is one command. */
export function initialState(context: ProgramContext, argv: readonly string[]): ScriptState {
  const [name = '', ...args] = argv;
  const startsShell = isShell(name);
  const { options, operands } = shellOptions(context, optionsOfShell(context, name), startsShell ? args : []);
  const [text = '', ...parameters] = operands;
  const isInline = options.includes('c');
  const readsCommands = startsShell && !isInline && (operands.length === 0 || options.includes('s'));
  const code = isInline ? compileScript(context, options, text) : readsCommands ? [] : compileCommand(argv);
  // A lone command or file has no shell around it.
  const own = { isReplaced: !isInline && !readsCommands, execsLast: execsLast(options, text) };
  return Object.assign(initialShell(code, isInline && parameters.length > 0 ? parameters : [name], options, own), {
    pending: [],
    background: null,
    listeners: [],
    typed: '',
    client: null,
    waiting: false,
    wakes: 0,
    work: { count: 0, until: 0 },
    input: context.stdin ? initialInput() : null,
    reading: null,
    interactive: readsCommands && (context.stdin || context.tty),
    direct: !startsShell,
  });
}

export const WAKE = 'wake/';

/** Resumes the script after a delay. */
export function wakeAfter(context: ProgramContext, state: ScriptState, delay: number): void {
  state.wakes++;
  context.schedule(delay, `${WAKE}${state.wakes}`);
}

/** Returns the running instruction. The program counter has already moved past it. */
export function current(state: ScriptState): SimpleCommand {
  const { code, at } = topFrame(state);
  const instruction = code[at - 1];
  if (instruction?.op !== 'run') throw new Error('script: no command runs');
  return instruction;
}

/** Prints a finished command's output and sets its exit status. Returns the time that it took, which is 0. */
export function give(context: ProgramContext, state: ScriptState, { code, out, err, notes, fact }: Output): 0 {
  state.status = code;
  if (fact === 'skipped') noteSkipped(state);
  if (notes) context.write('stderr', notes, fact);
  if (out !== '') write(context, state, 'stdout', out);
  if (err !== '') write(context, state, 'stderr', err);
  return 0;
}

export function write(context: ProgramContext, state: ScriptState, stream: 'stdout' | 'stderr', text: string): void {
  writeTo(context, state, state.sinks[stream], text);
}
