/**
 * The shell of one host: keeps its variables, directory and history, and runs command lines in virtual time.
 * Source of its behaviour: bash(1). The host is a boot2docker-like machine with the user `docker`.
 */

import type { CancelSignal } from '../protocol/api.ts';
import { HOME } from '../protocol/host-files.ts';
import { builtins } from './builtins/registry.ts';
import { Interpreter } from './interpreter/interpreter.ts';
import { type Descriptor, type Io, withDescriptor } from './interpreter/io.ts';
import { JobTable } from './interpreter/jobs.ts';
import { ShellState } from './interpreter/shell-state.ts';
import { runExitTrap, signalShell } from './interpreter/traps.ts';
import { LineOutcome } from './line-outcome.ts';
import { DeviceFiles } from './os/device-files.ts';
import { signalNumbers } from './os/signals.ts';
import { stoppable } from './os/stoppable.ts';
import { rest, Throttle } from './os/throttle.ts';
import type { HostContext, InputStream, OutputStream, Program } from './process.ts';
import { tools } from './tools/lazy-tools.ts';

/** The streams of a command line. */
export interface ShellIo {
  stdin: InputStream;
  stdout: OutputStream;
  stderr: OutputStream;
  /** Ctrl-C. */
  signal: CancelSignal;
}

export { HOME };

/** The variables that a new shell exports. */
export function loginEnvironment(host: string): ReadonlyMap<string, string> {
  return new Map([
    ['HOME', HOME],
    ['HOSTNAME', host],
    ['LANG', 'C.UTF-8'],
    ['LOGNAME', 'docker'],
    ['PATH', '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'],
    ['PWD', HOME],
    ['SHELL', '/bin/bash'],
    ['TERM', 'xterm-256color'],
    ['USER', 'docker'],
  ]);
}

export class Shell {
  readonly host: HostContext;
  readonly state: ShellState;
  readonly jobs = new JobTable();
  /** The last command line ended with `exit`. */
  hasExited = false;
  readonly #throttle = new Throttle();
  readonly #interpreter: Interpreter;
  readonly #programs: ReadonlyMap<string, Program>;
  /** The redirections of stdin, stdout and stderr that `exec` made. */
  readonly #execRedirections = new Map<number, Descriptor>();

  /**
   * `programs`, such as `docker`, are added to the shell's own tools. If `like` is given, this shell starts with a copy
   * of its state.
   */
  constructor(host: HostContext, programs: ReadonlyMap<string, Program>, like?: Shell) {
    this.host = host;
    this.#programs = new Map([...tools, ...programs]);
    this.state = like ? like.state.fork() : new ShellState(HOME);
    host.files.makeDirectory(HOME);
    if (!like) for (const [name, value] of loginEnvironment(host.name)) this.state.set(name, value, true);
    const devices = new DeviceFiles(host);
    const shellHost: HostContext = { ...host, files: devices, throttle: this.#throttle };
    this.#interpreter = new Interpreter(
      {
        host: shellHost,
        devices,
        programs: this.#programs,
        builtins,
        jobs: this.jobs,
        // This shell and its subshells share these: all of them by process id, and the count of steps after which a
        // busy script sleeps, so that virtual time passes.
        shells: new Map(),
        pace: { steps: 0, resting: null, rest: (signal) => rest(shellHost, signal), forks: 0, isFull: false },
      },
      this.state,
    );
  }

  /** Runs a command line (or several lines) to its end; the result is its exit status. */
  execute(commandLine: string, io: ShellIo): Promise<number> {
    return stoppable(this.host, io, (signal) => this.#execute(commandLine, { ...io, signal }));
  }

  async #execute(commandLine: string, io: ShellIo): Promise<number> {
    const terminal = io.stdout.terminal;
    if (terminal) {
      this.state.set('COLUMNS', String(terminal.columns));
      this.state.set('LINES', String(terminal.rows));
    }
    const interpreter = this.#interpreter;
    this.#throttle.reset((note) => io.stderr.write(note));
    // `unwinding` is a pending `break`, `exit` or the like, which skips commands. `isMain` lets Ctrl-Z suspend them.
    interpreter.unwinding = null;
    interpreter.isMain = this.jobs.isInteractive;
    const report = this.host.api.reporter?.beginLine(commandLine);
    const outcome = new LineOutcome();
    const [stdout, stderr] = [outcome.watch(io.stdout), outcome.watch(io.stderr)];
    const lineIo: Io = { ...io, stdout, stderr, others: this.state.descriptors, changed: new Map() };
    this.#applyExecRedirections(lineIo);
    const status = await interpreter.runSource(commandLine, lineIo);
    this.#saveExecRedirections(lineIo);
    if (interpreter.isExiting) await runExitTrap(interpreter, lineIo);
    // A host's own terminal stays open after `exit`. An ssh session ends.
    this.hasExited = interpreter.isExiting;
    interpreter.unwinding = null;
    if (!io.signal.aborted && !this.hasExited) report?.(outcome.error(status, () => this.commandNames()));
    return status;
  }

  /** True if the foreground program handles Ctrl-C itself. */
  get isInterruptCaught(): boolean {
    return !this.state.traps.has('INT') && (this.jobs.foreground?.catchesInterrupt ?? false);
  }

  /**
   * Handles Ctrl-C. Returns true if the line must continue, because the shell traps or ignores the signal or the
   * program handles it.
   */
  interrupt(): boolean {
    const command = this.state.traps.get('INT');
    const { foreground } = this.jobs;
    if (command === undefined) {
      if (this.isInterruptCaught) foreground!.source.abort();
      return this.isInterruptCaught;
    }
    if (command !== '') signalShell(this.#interpreter, signalNumbers.INT!);
    if (foreground && command !== '') this.jobs.kill(foreground, signalNumbers.INT!);
    return true;
  }

  /** Ctrl-Z; false if nothing runs that could be stopped. */
  suspend(): boolean {
    const { foreground } = this.jobs;
    if (foreground) this.jobs.stop(foreground);
    return foreground !== null;
  }

  /** Applies the redirections that `exec >file` made on earlier lines. */
  #applyExecRedirections(io: Io): void {
    for (const [number, descriptor] of this.#execRedirections)
      Object.assign(io, withDescriptor(io, number, descriptor));
  }

  /** Keeps descriptors for later lines: all above 2 (`others`), and 0 to 2 if `exec` redirected them (`changed`). */
  #saveExecRedirections(io: Io): void {
    this.state.descriptors = new Map(io.others);
    // The terminal's own streams are supplied afresh for every line.
    for (const [number, descriptor] of io.changed ?? []) if (number < 3) this.#execRedirections.set(number, descriptor);
    for (const [number, { input, output }] of this.#execRedirections)
      if (input?.isTerminal || output?.terminal) this.#execRedirections.delete(number);
  }

  /** The environment that programs get. */
  get env(): ReadonlyMap<string, string> {
    return this.state.environment();
  }

  get cwd(): string {
    return this.state.cwd;
  }

  get history(): string[] {
    return this.state.history;
  }

  /** Names that can be run, for completion. */
  commandNames(): string[] {
    return [...new Set([...builtins.keys(), ...this.#programs.keys(), ...this.state.functions.keys()])].sort();
  }

  /** The directory as the prompt shows it. */
  get promptDirectory(): string {
    const { cwd } = this.state;
    return cwd === HOME || cwd.startsWith(`${HOME}/`) ? `~${cwd.slice(HOME.length)}` : cwd;
  }
}
