/**
 * Resolves a command's name to a function, a builtin, a program or a script, and runs it.
 * Source: bash(1), COMMAND EXECUTION.
 */
import type { Assignment } from 'unbash';
import { whenAborted } from '../os/cancel.ts';
import { INTERRUPTED, NOT_EXECUTABLE, NOT_FOUND } from '../os/exit-status.ts';
import { missingCommandNote } from '../os/missing-commands.ts';
import { resolvePath } from '../os/paths.ts';
import { GuardedOutput } from '../os/streams.ts';
import type { Process, Program } from '../process.ts';
import { helpPage } from '../tools/help-pages.ts';
import { tools } from '../tools/lazy-tools.ts';
import type { Interpreter } from './interpreter.ts';
import type { Io } from './io.ts';
import { inForeground } from './job-control.ts';
import type { ShellFunction } from './shell-state.ts';
import { runFork } from './subshell.ts';
import { runTrap } from './traps.ts';

const MAX_FUNCTION_DEPTH = 1000;

/** The number of microtasks that a program gets to finish writing after an interrupt. Later output is discarded. */
const GRACE_MICROTASKS = 500;

/** The work of running a program, in the slices of `Throttle`. The shell's own tools need no daemon or network. */
const TOOL_SLICES = 0.01;
const PROGRAM_SLICES = 0.25;

/** Builtins that are separate processes on a real host, and so can be suspended. */
const processBuiltins = new Set(['bash', 'env', 'sh', 'sudo', 'timeout', 'watch', 'xargs']);

/** Programs that catch Ctrl-C and exit with their own status. */
const interruptCatchers = new Set(['docker', 'docker-compose', 'ping', 'watch']);

/** Wrappers that react to Ctrl-C as the program that they run does. */
const wrappers = new Set(['sudo', 'timeout']);

function catchesInterrupt(shell: Interpreter, [name = '', ...args]: readonly string[]): boolean {
  if (!wrappers.has(name)) return interruptCatchers.has(name);
  const { builtins, programs } = shell.services;
  const wrappedAt = args.findIndex((word) => builtins.has(word) || programs.has(word));
  return wrappedAt >= 0 && catchesInterrupt(shell, args.slice(wrappedAt));
}

/** Runs one command given as its words: `xargs`, `env`, `command`. */
export async function runArguments(
  shell: Interpreter,
  argv: string[],
  io: Io,
  skipFunctions = false,
  declarations?: ReadonlyMap<number, Assignment>,
): Promise<number> {
  const [name, ...args] = argv;
  if (name === undefined) return 0;
  const body = skipFunctions ? undefined : shell.state.functions.get(name);
  if (body) return callFunction(shell, name, body, args, io);
  const page = args.length === 1 && args[0] === '--help' ? helpPage(name) : undefined;
  if (page !== undefined) {
    io.stdout.write(page);
    return 0;
  }
  const builtin = shell.services.builtins.get(name);
  if (builtin && !(shell.isMain && processBuiltins.has(name)))
    return builtin({ name, args, io, shell, ...(declarations ? { declarations } : {}) });
  if (builtin) {
    const run = (jobShell: Interpreter, inner: Io): Promise<number> => jobShell.fork().runArguments(argv, inner, true);
    return inForeground(shell, shell.at.command, io, run, catchesInterrupt(shell, argv));
  }
  const program = shell.services.programs.get(name);
  if (program) {
    const slices = tools.has(name) ? TOOL_SLICES : PROGRAM_SLICES;
    const run = (jobShell: Interpreter, inner: Io): Promise<number> =>
      runProgram(jobShell, program, slices, args, inner);
    return inForeground(shell, shell.at.command, io, run, catchesInterrupt(shell, argv));
  }
  return runFile(shell, name, args, io);
}

async function callFunction(
  shell: Interpreter,
  name: string,
  called: ShellFunction,
  args: string[],
  io: Io,
): Promise<number> {
  if (shell.at.functionDepth >= MAX_FUNCTION_DEPTH)
    return shell.abandonLine(io, `${name}: maximum function nesting level exceeded (${MAX_FUNCTION_DEPTH})`);
  const { state } = shell;
  const callerParameters = state.parameters;
  const [source, position, loops] = [shell.at.source, shell.at.offset, shell.at.loopDepth];
  state.parameters = args;
  state.calls.push({ name, hidden: new Map() });
  shell.at.source = called.source;
  shell.at.functionDepth++;
  shell.at.loopDepth = 0;
  const { body } = called;
  let status = body.type === 'CompoundList' ? await shell.runList(body.commands, io) : await shell.runCommand(body, io);
  if (shell.unwinding?.kind === 'return') {
    shell.unwinding = null;
    status = state.lastStatus;
  }
  if (state.traps.get('RETURN')) {
    state.lastStatus = status;
    await runTrap(shell, 'RETURN', io);
  }
  shell.at.functionDepth--;
  shell.at.loopDepth = loops;
  for (const [hidden, variable] of state.calls.pop()!.hidden) state.restore(hidden, variable);
  shell.at.source = source;
  shell.at.offset = position;
  state.parameters = callerParameters;
  return status;
}

async function runProgram(
  shell: Interpreter,
  program: Program,
  slices: number,
  args: string[],
  io: Io,
): Promise<number> {
  const stdout = new GuardedOutput(io.stdout);
  const stderr = new GuardedOutput(io.stderr);
  const { host } = shell.services;
  const delay = host.throttle?.charge(slices, host.clock.now());
  if (delay) {
    await host.clock.sleep(delay, io.signal);
    if (io.signal.aborted) return INTERRUPTED;
  }
  const env = shell.state.environment();
  const run: Process['run'] = (line, streams) => runFork(shell, line, [], { ...io, ...streams });
  let isWaitedFor = false;
  const ended = program({
    run,
    finishAfterInterrupt: () => {
      isWaitedFor = true;
    },
    args,
    env,
    cwd: shell.state.cwd,
    stdin: io.stdin,
    stdout,
    stderr,
    signal: io.signal,
    host,
  });
  // After Ctrl-C, abandons a program that does not end promptly, unless it called `finishAfterInterrupt`.
  const abort = whenAborted(io.signal);
  const givenUp = abort.promise.then(async () => {
    for (let turn = 0; turn < GRACE_MICROTASKS; turn++) await null;
    if (isWaitedFor) return ended;
    stdout.cut();
    stderr.cut();
    return INTERRUPTED;
  });
  try {
    return await Promise.race([ended, givenUp]);
  } finally {
    abort.forget();
  }
}

/** Returns the first file of this name in a directory of `PATH`, or null. */
export function scriptOnPath({ state, services }: Interpreter, name: string): string | null {
  const paths = (state.get('PATH') ?? '')
    .split(':')
    .map((folder) => resolvePath(state.cwd, `${folder || '.'}/${name}`));
  return paths.find((path) => services.host.files.read(path) !== null) ?? null;
}

/** Runs a script by its path, or reports that the command was not found. */
async function runFile(shell: Interpreter, name: string, args: string[], io: Io): Promise<number> {
  const { files } = shell.services.host;
  const path = name.includes('/') ? resolvePath(shell.state.cwd, name) : scriptOnPath(shell, name);
  if (path === null) {
    if (shell.state.functions.has('command_not_found_handle'))
      return shell.runArguments(['command_not_found_handle', name, ...args], io);
    const note = missingCommandNote(files, name);
    io.stderr.write(note ?? `${shell.errorPrefix}: ${name}: command not found\n`);
    return NOT_FOUND;
  }
  // A path such as `/usr/bin/grep` runs the program or builtin of that name, although no such file exists.
  const binName = /^\/(usr\/)?(local\/)?s?bin\/([^/]+)$/.exec(path)?.[3];
  if (binName && (shell.services.programs.has(binName) || shell.services.builtins.has(binName)))
    return shell.runArguments([binName, ...args], io, true);
  const text = files.read(path);
  if (text === null && binName && name.includes('/') && missingCommandNote(files, binName))
    return runFile(shell, binName, args, io);
  if (text === null && files.isDirectory(path)) return shell.complain(io, `${name}: Is a directory`, NOT_EXECUTABLE);
  if (text === null) return shell.complain(io, `${name}: No such file or directory`, NOT_FOUND);
  // Simplified: files have no permission bits, so every script may be run.
  return shell.runArguments([/^#!.*\bsh\b/.test(text) ? 'sh' : 'bash', path, ...args], io, true);
}
