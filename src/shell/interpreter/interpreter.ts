/**
 * Runs syntax trees as bash does. This file holds the shell's services, state and execution point, and runs lists of
 * commands. Each kind of command has its own module: `simple-command.ts`, `compound-commands.ts`, `pipeline.ts`,
 * `subshell.ts`, `substitution.ts`. `invocation.ts` resolves a command's name, and `job-control.ts` runs it so that
 * Ctrl-Z can stop it.
 * All waiting is in virtual time. Ctrl-C ends the whole line, and a broken pipe ends its stage.
 * Source of the behaviour: bash(1), POSIX.1-2024 Shell Command Language.
 */
import type { AndOr, Assignment, CommandNode, ParsedScript, PipelineNode, Statement } from 'unbash';
import { TooCostlyError } from '../../lib/regex/pattern.ts';
import { parseShell } from '../../lib/shell/syntax.ts';
import type { DeviceFiles } from '../os/device-files.ts';
import { INTERRUPTED } from '../os/exit-status.ts';
import type { HostContext, Program } from '../process.ts';
import type { Builtin } from './builtin.ts';
import { runArithmeticFor, runCase, runFor, runIf, runSelect, runWhile } from './compound-commands.ts';
import { evaluateCondition } from './conditions.ts';
import { ExpansionError, type ExpansionScope, expandArithmetic } from './expansion.ts';
import { runArguments } from './invocation.ts';
import type { Io } from './io.ts';
import { inForeground, startJob } from './job-control.ts';
import type { JobTable } from './jobs.ts';
import { keepPace, type Pace } from './pace.ts';
import { isNegated, runPipeline } from './pipeline.ts';
import { redirected } from './redirected-command.ts';
import type { ShellState } from './shell-state.ts';
import { runSimple } from './simple-command.ts';
import { runSubshell } from './subshell.ts';
import { openProcess, startProcess, substitute } from './substitution.ts';
import { testScope } from './test-scope.ts';
import { runTrap } from './traps.ts';

/** The services that all shells of a host share. */
export interface ShellServices {
  /** The host, with `devices` as its file system. */
  host: HostContext;
  devices: DeviceFiles;
  programs: ReadonlyMap<string, Program>;
  builtins: ReadonlyMap<string, Builtin>;
  /** The job table, which a shell shares with its subshells. */
  jobs: JobTable;
  /** Shells by process number, for `kill $$`. */
  shells: Map<number, Interpreter>;
  /** The work done since the last yield, and the number of live subshells. */
  pace: Pace;
}

/** The reason why the following commands are skipped. */
export type Unwinding =
  { kind: 'break' | 'continue'; levels: number } | { kind: 'return' } | { kind: 'exit' } | { kind: 'interrupt' };

/** The shell's position in the code that it runs. */
export interface ExecutionPoint {
  /** The source being run. A job is named after its part of it. */
  source: string;
  /** The offset of the current command in `source`. */
  offset: number;
  /** The current command. */
  command: string;
  functionDepth: number;
  loopDepth: number;
  /** The nesting depth of `source` and similar builtins in this shell. */
  sourceDepth: number;
  /** The nesting depth of sources, including those of the parent shells. */
  nesting: number;
  /** Inside a condition `set -e` does not apply. */
  conditionDepth: number;
}

/** The nesting limit for `eval` and `source`. */
const MAX_SOURCE_DEPTH = 500;

export class Interpreter {
  readonly services: ShellServices;
  readonly state: ShellState;
  unwinding: Unwinding | null = null;
  /** Traps whose signals have arrived. */
  readonly pendingTraps: string[] = [];
  readonly runningTraps = new Set<string>();
  /** True for a terminal's top-level shell, whose commands can be suspended. */
  isMain = false;
  readonly at: ExecutionPoint = {
    source: '',
    offset: 0,
    command: '',
    functionDepth: 0,
    loopDepth: 0,
    sourceDepth: 0,
    nesting: 0,
    conditionDepth: 0,
  };
  /** Status of the last `$(...)`, which is that of `A=$(...)`. */
  substitutionStatus: number | null = null;
  /** The current command's process substitutions. */
  processes: { end: () => void }[] = [];
  #startedMs: number;
  #ownPid: number | null = null;

  constructor(services: ShellServices, state: ShellState) {
    this.services = services;
    this.state = state;
    this.#startedMs = services.host.clock.now();
  }

  /** Creates a subshell with a copy of this shell's state. */
  fork(services: ShellServices = this.services): Interpreter {
    const child = new Interpreter(services, this.state.fork());
    child.at.source = this.at.source;
    child.at.functionDepth = this.at.functionDepth;
    child.at.conditionDepth = this.at.conditionDepth;
    child.#startedMs = this.#startedMs;
    child.at.nesting = this.at.nesting;
    return child;
  }

  /** Creates an interpreter that shares this shell's state but uses other services. */
  alike(services: ShellServices): Interpreter {
    const twin = new Interpreter(services, this.state);
    twin.at.source = this.at.source;
    twin.at.functionDepth = this.at.functionDepth;
    return twin;
  }

  /** Creates a separate shell, as for `bash -c`. */
  forkShell(jobs: JobTable): Interpreter {
    const child = this.fork({ ...this.services, jobs });
    child.state.shellPid = jobs.takePid();
    child.at.functionDepth = 0;
    child.at.conditionDepth = 0;
    child.#startedMs = this.services.host.clock.now();
    child.state.keepOnlyEnvironment();
    this.services.shells.set(child.state.shellPid, child);
    return child;
  }

  /** Runs source text: a line of the terminal, a script, what `eval` is given. */
  async runSource(source: string, io: Io): Promise<number> {
    const parsed = parseShell(source);
    if (!parsed.ok) return this.setStatus(this.complain(io, parsed.error.message, 2));
    if (this.state.options.verbose) io.stderr.write(source.endsWith('\n') ? source : `${source}\n`);
    if (this.at.nesting >= MAX_SOURCE_DEPTH)
      return this.abandonLine(io, `eval: maximum eval nesting level exceeded (${MAX_SOURCE_DEPTH})`);
    const [outer, position] = [this.at.source, this.at.offset];
    this.at.source = source;
    this.at.nesting++;
    try {
      return await this.runScript(parsed.script, io);
    } finally {
      this.at.nesting--;
      this.at.source = outer;
      this.at.offset = position;
    }
  }

  /** Runs a file for `source`, so that `return` ends it. */
  async runSourced(source: string, io: Io): Promise<number> {
    this.at.sourceDepth++;
    let status = await this.runSource(source, io);
    this.at.sourceDepth--;
    if (this.unwinding?.kind === 'return') {
      this.unwinding = null;
      status = this.state.lastStatus;
    }
    return status;
  }

  async runScript(script: ParsedScript, io: Io): Promise<number> {
    if (script.source !== undefined) this.at.source = script.source;
    await this.runList(script.commands, io);
    return this.state.lastStatus;
  }

  /** Runs one command given as its words: `xargs`, `env`, `command`. */
  runArguments(
    argv: string[],
    io: Io,
    skipFunctions = false,
    declarations?: ReadonlyMap<number, Assignment>,
  ): Promise<number> {
    return runArguments(this, argv, io, skipFunctions, declarations);
  }

  /** Skips the following commands until a loop, function or shell catches the unwinding. */
  unwind(unwinding: Unwinding): void {
    this.unwinding = unwinding;
  }

  /** `exit` was called. */
  get isExiting(): boolean {
    return this.unwinding?.kind === 'exit';
  }

  get isInFunction(): boolean {
    return this.at.functionDepth > 0;
  }

  get canReturn(): boolean {
    return this.at.functionDepth > 0 || this.at.sourceDepth > 0;
  }

  get isInLoop(): boolean {
    return this.at.loopDepth > 0;
  }

  /** `$BASHPID` */
  get ownPid(): number {
    if (this.state.depth === 0) return this.state.shellPid;
    this.#ownPid ??= this.services.jobs.takePid();
    this.services.shells.set(this.#ownPid, this);
    return this.#ownPid;
  }

  /** Releases the PID of a finished subshell, so that it can no longer be signalled. */
  giveUpPid(): void {
    if (this.#ownPid !== null) this.services.shells.delete(this.#ownPid);
  }

  /** Ends all process substitutions except the first `before`. */
  endProcesses(before: number): void {
    for (const { end } of this.processes.splice(before)) end();
  }

  /** Sets `$?`. */
  setStatus(status: number): number {
    this.state.lastStatus = status;
    return status;
  }

  /** Creates the scope for expansions in this shell. */
  scope(io: Io): ExpansionScope {
    return {
      state: this.state,
      files: this.services.host.files,
      info: {
        nowMs: this.services.host.clock.now(),
        startedMs: this.#startedMs,
        line: this.lineNumber,
        command: this.at.command,
        pid: () => this.ownPid,
      },
      substitute: (script) => substitute(this, script, io),
      startProcess: (part) => startProcess(this, part, io),
      openProcess: (part) => openProcess(this, part, io),
      fail: (message) => {
        throw new ExpansionError(message);
      },
    };
  }

  /** The prefix of error messages. In a script or `bash -c` it includes the line number. */
  get errorPrefix(): string {
    return this.state.isInteractive ? 'bash' : `${this.state.name}: line ${this.lineNumber}`;
  }

  get lineNumber(): number {
    let line = 1;
    const { source, offset } = this.at;
    for (let at = source.indexOf('\n'); at >= 0 && at < offset; at = source.indexOf('\n', at + 1)) line++;
    return line;
  }

  /** Writes one of the shell's own errors, and returns the status. */
  complain(io: Io, message: string, status = 1): number {
    io.stderr.write(`${this.errorPrefix}: ${message}\n`);
    return status;
  }

  /** Complains, and skips the rest of the command line. */
  abandonLine(io: Io, message: string, status = 1): number {
    this.unwind({ kind: 'interrupt' });
    return this.setStatus(this.complain(io, message, status));
  }

  /** Statements one after the other, until something unwinds. */
  async runList(statements: readonly Statement[], io: Io): Promise<number> {
    let status = 0;
    for (const statement of statements) {
      status = await this.runStatement(statement, io);
      this.noticeInterrupt(io);
      if (this.pendingTraps.length > 0) await this.runPendingTraps(io);
      if (this.unwinding) break;
    }
    return status;
  }

  async runPendingTraps(io: Io): Promise<void> {
    for (const name of this.pendingTraps.splice(0)) await runTrap(this, name, io);
  }

  /**
   * Skips the rest of the line if Ctrl-C has aborted it.
   * Simplified: of the programs that end normally when they are interrupted, only docker lets the line go on, and only
   * outside of pipelines.
   */
  noticeInterrupt(io: Io): void {
    if (!io.signal.aborted || this.unwinding) return;
    this.unwind({ kind: 'interrupt' });
    this.setStatus(INTERRUPTED);
  }

  async runStatement(statement: Statement, io: Io): Promise<number> {
    await keepPace(this, io);
    if (this.state.options.noexec) return 0;
    this.at.offset = statement.pos;
    if (statement.background) return startJob(this, statement, io);
    return this.run(statement.command, io);
  }

  /** Runs a pipeline or an `&&`/`||` list, sets `$?` and handles failure. */
  async run(node: PipelineNode | AndOr, io: Io): Promise<number> {
    try {
      const status = this.setStatus(await this.runNode(node, io));
      if (status !== 0 && this.at.conditionDepth === 0 && !this.unwinding && !isTested(node))
        await this.failed(node, io);
      return this.state.lastStatus;
    } catch (error) {
      if (!(error instanceof ExpansionError || error instanceof TooCostlyError || error instanceof RangeError))
        throw error;
      this.complain(io, reasonOf(error));
      this.unwind(this.isMain || this.services.jobs.isInteractive ? { kind: 'interrupt' } : { kind: 'exit' });
      return this.setStatus(1);
    }
  }

  /** Applies `set -e` and the ERR trap. A failure inside a group was already handled there. */
  async failed(node: PipelineNode | AndOr, io: Io): Promise<void> {
    const isGroup = !['Command', 'Pipeline', 'Subshell', 'TestCommand', 'ArithmeticCommand'].includes(node.type);
    const isErrTrapActive = this.state.options.errtrace || (this.at.functionDepth === 0 && this.state.traps.has('ERR'));
    if (!isGroup && isErrTrapActive && this.state.traps.get('ERR')) await runTrap(this, 'ERR', io);
    if (this.state.options.errexit && !this.unwinding) this.unwind({ kind: 'exit' });
  }

  runNode(node: PipelineNode | AndOr, io: Io): Promise<number> {
    if (node.type === 'AndOr') return this.runAndOr(node, io);
    return node.type === 'Pipeline' ? runPipeline(this, node, io) : this.runSingle(node, io);
  }

  /** A single command also records its status as a pipeline's. */
  async runSingle(node: CommandNode, io: Io): Promise<number> {
    const status = await this.runCommand(node, io);
    if (node.type === 'Command' || node.type === 'Subshell' || node.type === 'TestCommand')
      this.state.pipeStatuses = [status];
    return status;
  }

  async runAndOr(node: AndOr, io: Io): Promise<number> {
    let status = 0;
    for (const [index, command] of node.commands.entries()) {
      const operator = node.operators[index - 1];
      if (operator === '&&' && status !== 0) continue;
      if (operator === '||' && status === 0) continue;
      const last = index === node.commands.length - 1;
      status = last ? await this.run(command, io) : await this.runCondition(() => this.run(command, io));
      this.noticeInterrupt(io);
      if (this.unwinding) return this.state.lastStatus;
    }
    return status;
  }

  /** Runs a condition, in which failures trigger neither `set -e` nor the ERR trap. */
  async runCondition(run: () => Promise<number>): Promise<number> {
    this.at.conditionDepth++;
    try {
      return await run();
    } finally {
      this.at.conditionDepth--;
    }
  }

  /** One command of any kind. */
  async runCommand(node: CommandNode, io: Io): Promise<number> {
    switch (node.type) {
      case 'Command':
        return runSimple(this, node, io);
      case 'Redirected':
        return redirected(this, node.redirects, io, (inner) => this.runCommand(node.command, inner));
      case 'BraceGroup':
        return this.runList(node.body.commands, io);
      case 'Subshell':
        return inForeground(this, this.at.source.slice(node.pos, node.end), io, (shell, inner) =>
          runSubshell(shell, node.body, inner),
        );
      case 'If':
        return runIf(this, node, io);
      case 'While':
        return runWhile(this, node, io);
      case 'For':
        return runFor(this, node, io);
      case 'Select':
        return runSelect(this, node, io);
      case 'ArithmeticFor':
        return runArithmeticFor(this, node, io);
      case 'Case':
        return runCase(this, node, io);
      case 'Function': {
        const text = this.at.source.slice(node.pos, node.end);
        this.state.functions.set(node.name.value, { body: node.body, source: this.at.source, text });
        return 0;
      }
      case 'ArithmeticCommand':
        this.trace(io, () => `(( ${node.body.trim()} ))`);
        return node.expression && (await expandArithmetic(node.expression, this.scope(io))) !== 0n ? 0 : 1;
      case 'TestCommand':
        this.trace(io, () => this.at.source.slice(node.pos, node.end));
        return (await evaluateCondition(node.expression, this.scope(io), testScope(this, io))) ? 0 : 1;
      case 'Coproc':
        io.stderr.write('swarmscope: coproc is not simulated.\n');
        return 2;
    }
  }

  /** `set -x` */
  trace(io: Io, text: () => string): void {
    if (this.state.options.xtrace) io.stderr.write(`${this.state.get('PS4') ?? '+ '}${text()}\n`);
  }
}

/** JavaScript throws `RangeError` for a stack overflow or a string that is too long. */
function reasonOf(error: Error): string {
  if (error instanceof ExpansionError) return error.message;
  return error instanceof TooCostlyError ? 'pattern: memory exhausted' : 'xrealloc: cannot allocate memory';
}

/** True if `set -e` and ERR skip this node: `!` tests the status, and an `&&`/`||` list checks its own last command. */
function isTested(node: PipelineNode | AndOr): boolean {
  return node.type === 'AndOr' || (node.type === 'Pipeline' && isNegated(node));
}
