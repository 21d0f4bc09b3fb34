/** The state of a container's shell: its variables, and a stack with one frame for each running compound command. */
import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { Group, Instruction } from './shell-syntax.ts';
import { variablesOf } from './small-commands.ts';

/** Where output goes: a stream of this process or the main one, nowhere, a file, or a buffer of a frame. */
export type Sink =
  'stdout' | 'stderr' | 'main-stdout' | 'main-stderr' | 'none' | { file: string } | { frame: number; buffer: string };

export interface Sinks {
  stdout: Sink;
  stderr: Sink;
}

export interface Streams extends Sinks {
  /** Unread input from a pipe or file. Null means that stdin is inherited. */
  input: string | null;
}

/** The shell state that a subshell cannot change for its parent. */
export interface Scope {
  /** Null hides a variable of the container's environment. */
  variables: Record<string, string | null>;
  exported: string[];
  /** `$0`, `$1` and so on. */
  parameters: string[];
  functions: Record<string, Instruction[]>;
  /** The letters that `set` has turned on. `P` stands for `pipefail`, `B` for bash's brace expansion, and `D` for dash. */
  options: string;
  /** Trap actions by signal. An empty action ignores the signal. */
  traps: Record<string, string>;
}

export interface Frame extends Streams {
  kind: Group['kind'] | 'function' | 'source' | 'trap';
  code: Instruction[];
  at: number;
  /** The pipe's contents, and the output of command substitutions by slot. */
  buffers: Record<string, string>;
  /** `set -e` is suspended. */
  tested: boolean;
  /** The remaining words of a `for` loop. */
  words?: string[];
  /** For a subshell, the parent's scope and working directory. */
  parent?: { scope: Scope; folder: string };
  /** For a subshell: it is the container's first process, its last command will replace it, and its current one has. */
  isFirst?: boolean;
  execsLast?: boolean;
  isReplaced?: boolean;
  /** For a function, the caller's parameters and the variables that `local` hides. */
  caller?: { parameters: string[]; variables: Scope['variables'] };
  /** For a trap or a command substitution, the status to restore. */
  statusBefore?: number;
  /** For a trap, the index of the shell that set it. That is the one that `exit` ends. */
  owner?: number;
  /** For the command of `timeout`, when it is stopped. */
  deadline?: number;
  /** With `pipefail`, the status of the running pipeline's last command that failed. */
  pipeFailure?: number;
}

export interface ShellState {
  /** Innermost last. The first is the script itself. */
  frames: Frame[];
  scope: Scope;
  status: number;
  /** The status of the current command's last substitution. */
  substitutionStatus: number;
  /** Where the current command writes. */
  sinks: Sinks;
  /** The assignments in front of the current command, as `NAME=VALUE`. */
  prefix: string[];
  /** `set -e` applies to the current command. */
  checksStatus: boolean;
  /** The server that it has started with `&`. */
  job?: Job;
  /** The script may have read the output of a command that is not simulated, and found it empty. */
  lacksOutput?: true;
}

export function noteSkipped(state: ShellState): void {
  if (typeof state.sinks.stdout === 'object') state.lacksOutput = true;
}

export interface Job {
  /** Its exit code. Null while it runs. */
  status: number | null;
  /** No other command has gone to the background since, so `$!` names it. */
  isLatest: boolean;
  /** Set while `wait` waits for it, by its ID or as one of all. */
  awaited: 'alone' | 'all' | null;
}

/** A failure that ends a non-interactive shell. */
export class ShellError extends Error {}

/** Limits recursion, which would otherwise use up the page's memory. */
const MAX_FRAMES = 200;

const OWN_STREAMS: Streams = { stdout: 'stdout', stderr: 'stderr', input: null };

export function initialShell(
  code: Instruction[],
  parameters: string[],
  options: string,
  own: Partial<Frame>,
): ShellState {
  return {
    frames: [{ ...OWN_STREAMS, kind: 'subshell', code, at: 0, buffers: {}, tested: false, isFirst: true, ...own }],
    scope: { variables: {}, exported: [], parameters, functions: {}, options, traps: {} },
    status: 0,
    substitutionStatus: 0,
    sinks: { stdout: 'stdout', stderr: 'stderr' },
    prefix: [],
    checksStatus: false,
  };
}

export function isDash({ scope }: ShellState): boolean {
  return scope.options.includes('D');
}

export function topFrame({ frames }: ShellState): Frame {
  return frames.at(-1)!;
}

/** Starts running `code`. It inherits the streams that `fields` does not give. */
export function pushFrame(
  context: ProgramContext,
  state: ShellState,
  kind: Frame['kind'],
  code: Instruction[],
  fields: Partial<Frame> = {},
): void {
  if (state.frames.length >= MAX_FRAMES) throw new ShellError('maximum nesting level exceeded');
  const { stdout, stderr, tested } = topFrame(state);
  const frame: Frame = { stdout, stderr, input: null, kind, code, at: 0, buffers: {}, ...fields, tested };
  frame.tested ||= fields.tested === true;
  if (kind === 'subshell') {
    const { scope } = state;
    frame.parent = { scope, folder: context.config.workingDir || '/' };
    const { variables, exported, functions, traps } = scope;
    state.scope = {
      ...scope,
      variables: { ...variables },
      exported: [...exported],
      functions: { ...functions },
      traps: { ...traps, EXIT: '' },
    };
  }
  state.checksStatus = false;
  state.frames.push(frame);
}

/** Ends the innermost frame and restores what it had saved. */
export function popFrame(context: ProgramContext, state: ShellState): void {
  const { kind, parent, caller, statusBefore, tested } = state.frames.pop()!;
  if (parent) {
    state.scope = parent.scope;
    if (parent.folder !== (context.config.workingDir || '/')) context.enter(parent.folder);
  }
  if (caller) {
    state.scope.parameters = caller.parameters;
    Object.assign(state.scope.variables, caller.variables);
  }
  if (statusBefore !== undefined) {
    state.substitutionStatus = state.status;
    state.status = statusBefore;
  } else if (!tested && (kind === 'subshell' || kind === 'function')) state.checksStatus = true;
}

/** Ends the frames inside the innermost one of these kinds, and returns that one. Stops at a subshell. */
export function unwindTo(context: ProgramContext, state: ShellState, ...kinds: Frame['kind'][]): Frame | null {
  const target = state.frames.findLast(({ kind }) => kind === 'subshell' || kinds.includes(kind))!;
  if (!kinds.includes(target.kind)) return null;
  const { status } = state;
  while (topFrame(state) !== target) popFrame(context, state);
  state.status = status;
  state.checksStatus = false;
  return target;
}

/** Returns a variable's value, or null if it is not set. */
export function variableOf(context: ProgramContext, { scope }: ShellState, name: string): string | null {
  if (Object.hasOwn(scope.variables, name)) return scope.variables[name] ?? null;
  if (name === 'PWD') return context.config.workingDir || '/';
  if (name === 'RANDOM') return String(context.random('shell').between(0, 32_767));
  return variablesOf(context).get(name) ?? null;
}

/** Returns the context of a command that the shell starts. Its environment includes the exported variables. */
export function childContext(context: ProgramContext, { scope, prefix }: ShellState): ProgramContext {
  const changed = Object.entries(scope.variables);
  if (changed.length === 0 && prefix.length === 0) return context;
  const inherited = variablesOf(context);
  const exported = changed.filter(
    ([name, value]) => value !== null && (inherited.has(name) || scope.exported.includes(name)),
  );
  const env = [
    ...context.config.env.filter((entry) => !Object.hasOwn(scope.variables, entry.split('=')[0]!)),
    ...exported.map(([name, value]) => `${name}=${value}`),
    ...prefix,
  ];
  return Object.create(context, { config: { get: () => ({ ...context.config, env }) } });
}
