/**
 * Implements `ProgramContext` (`program.ts`), through which a simulated program reaches its container's output, timers,
 * files and sockets. A step is one call of a program's handler. Most steps create a context, so it is a class, and
 * whatever costs more than a closure is computed on demand. Its arrow functions are bound, so programs may destructure
 * them.
 */

import type { CommandFact } from '../../protocol/command-report.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Execution } from '../../protocol/execution.ts';
import { milliseconds } from '../kernel/time.ts';
import type { Container, Image, ProcessState } from './container.ts';
import type { ContainerFiles, FileNode } from './container-files.ts';
import type { Cpu } from './cpu.ts';
import type { Processes } from './processes.ts';
import type { ExplainStandIn, Program, ProgramContext, SignalTarget } from './program.ts';
import type { AppRequest, Sockets } from './sockets.ts';
import type { Wiring, WiringSource } from './wiring.ts';

/** Delay from a program's `exit` until its process is gone. */
const EXIT_TIME = { least: milliseconds(50), most: milliseconds(150) };
/** The exit delay of a short command that has completed. */
const COMMAND_EXIT_TIME = milliseconds(3);
/** The kind of the timer that ends a process. */
export const EXIT = 'exit';

/** The runtime operations that processes need. */
export interface ProcessesHost {
  readonly cpu: Cpu;
  programNamed(name: string): Program;
  readonly explainStandIn: ExplainStandIn;
  imitationOf(image: Image | null, program: Program): Execution;
  find(container: string): Container | undefined;
  image(container: Container): Image | null;
  files(container: Container): ContainerFiles;
  /** Returns the images that a registry in this container has, as `name:tag`. */
  pushed(container: Container): readonly string[];
  isLocked(file: FileNode): boolean;
  swarmStore(container: Container): ProgramContext['swarmStore'];
  /** Infers the ports and calls of stand-ins, the generic servers that play images which are not simulated. */
  readonly inference: WiringSource | undefined;
  /** Returns true if the container's server finishes its requests before it acts on this signal. */
  finishesOn(container: Container, signal: string, target: SignalTarget): boolean;
  allocate(container: Container, bytes: number, isExec: boolean): boolean;
  architecture(): string;
  dependencies(): ProgramContext['dependencies'];
  capacity: NonNullable<ProgramContext['capacity']>;
  written(
    container: Container,
    process: ProcessState,
    stream: 'stdout' | 'stderr',
    text: string,
    fact?: CommandFact,
  ): void;
  ended(container: Container, process: ProcessState, code: number): void;
}

export class ProcessContext implements ProgramContext {
  private readonly container: Container;
  private readonly process: ProcessState;
  private readonly runner: Processes;
  private ownSockets: Sockets | null = null;

  constructor(container: Container, process: ProcessState, runner: Processes) {
    this.container = container;
    this.process = process;
    this.runner = runner;
  }

  get containerId(): string {
    return this.container.id;
  }

  get hostname(): string {
    return this.container.config.hostname;
  }

  get image(): Image | null {
    return this.runner.host.image(this.container);
  }

  get now(): Micros {
    return this.runner.kernel.now;
  }

  get tty(): boolean {
    return this.process.tty;
  }

  get stdin(): boolean {
    return this.process.stdin;
  }

  /** A TTY translates newline to carriage return and newline. */
  readonly write: ProgramContext['write'] = (stream, text, fact) =>
    this.runner.host.written(
      this.container,
      this.process,
      stream,
      this.process.tty ? text.replace(/\r?\n/g, '\r\n') : text,
      fact,
    );

  readonly log: ProgramContext['log'] = (stream, line, fact) =>
    this.runner.host.written(this.container, this.process, stream, `${line}\n`, fact);

  readonly writeAsMain: ProgramContext['writeAsMain'] = (stream, text) =>
    this.runner.host.written(this.container, this.container.processes[0] ?? this.process, stream, text);

  readonly schedule: ProgramContext['schedule'] = (delay, kind) => {
    const { kernel, machine } = this.runner;
    const { id, run } = this.container;
    kernel.schedule(delay, 'runtime.timer', machine, { machine, id, run, kind: `${this.process.number}/${kind}` });
  };

  readonly exit: ProgramContext['exit'] = (code) => {
    const { process } = this;
    if (process.ending) return;
    process.ending = true;
    const { kernel, machine } = this.runner;
    const { least, most } = EXIT_TIME;
    const delay =
      process.token === null ? kernel.random('runtime', `${machine} exit`).between(least, most) : COMMAND_EXIT_TIME;
    this.schedule(delay, `${EXIT}/${code}`);
  };

  readonly exec: ProgramContext['exec'] = (program, argv) =>
    this.runner.begin(this.container, this.process, program, argv);

  readonly random: ProgramContext['random'] = (purpose) => this.runner.kernel.random(purpose);

  readonly stall = (error: Error): Micros => this.runner.stall(this.container, this.process, error);

  readonly signalMain: ProgramContext['signalMain'] = (signal, target) =>
    this.runner.signal(this.container, signal, target);

  get sockets(): Sockets {
    return (this.ownSockets ??= socketsOf(this.container, this.process, this.runner));
  }

  get config(): ProgramContext['config'] {
    const { config } = this.container;
    const { env, folder, user } = this.process;
    if (env.length === 0 && !folder && !user) return config;
    return { ...config, ...(folder && { workingDir: folder }), ...(user && { user }), env: [...config.env, ...env] };
  }

  get network(): ProgramContext['network'] {
    return this.runner.network.info(this.container);
  }

  compute(kind: string, connection: number | null): boolean {
    return this.runner.host.cpu.take(this.container, { timer: `${this.process.number}/${kind}` }, connection);
  }

  get dependencies(): ProgramContext['dependencies'] {
    return this.runner.host.dependencies();
  }

  get architecture(): string {
    return this.runner.host.architecture();
  }

  capacity(): ReturnType<ProcessesHost['capacity']> {
    return this.runner.host.capacity();
  }

  allocate(bytes: number): boolean {
    return this.runner.host.allocate(this.container, bytes, this.process.number !== 0);
  }

  get pushed(): readonly string[] {
    return this.runner.host.pushed(this.container);
  }

  isLocked(path: string): boolean {
    const file = this.files.stat(path);
    return file !== null && this.runner.host.isLocked(file);
  }

  get swarmStore(): ProgramContext['swarmStore'] {
    return this.runner.host.swarmStore(this.container);
  }

  get wiring(): Wiring {
    return this.runner.host.inference?.state.wiring ?? {};
  }

  /** Only the main process, whose `token` is null, counts as the container's server. */
  standsIn(): void {
    if (this.process.token === null) this.runner.host.inference?.serves(this.container, null);
  }

  get explainStandIn(): ExplainStandIn {
    return this.runner.host.explainStandIn;
  }

  executes(execution: Execution): void {
    if (this.process.token === null) this.container.execution = execution;
  }

  missesProgram(): void {
    const { probing } = this.container;
    if (probing && isCheck(this.process)) probing.lastGap = 'no-program';
  }

  readsFromFile(variable: string): void {
    const { fileVariables = [] } = this.container;
    if (!fileVariables.includes(variable)) this.container.fileVariables = [...fileVariables, variable];
  }

  get earlier(): ProgramContext['earlier'] {
    return this.runner.kernel.earlier;
  }

  servesOwnPage(): void {
    if (this.process.token === null) this.runner.host.inference?.servesOwnPage(this.container);
  }

  get files(): ContainerFiles {
    const { container, config } = this;
    const files = this.runner.host.files(config === container.config ? container : { ...container, config });
    return this.process.isExec ? files.asUser() : files;
  }

  enter(path: string): void {
    this.process.folder = this.files.resolve(path);
  }
}

/** Prefixes each token with the run and the process number, so that a response reaches the process that asked. */
function socketsOf(container: Container, process: ProcessState, { network, host }: Processes): Sockets {
  const sockets = network.sockets(container);
  const qualified = (token: string): string => `${container.run}.${process.number}/${token}`;
  return {
    listen: (port, protocol = 'tcp', binding = {}) => {
      const isSame = (one: { port: number; protocol: string }): boolean =>
        one.port === port && one.protocol === protocol;
      // Simplified: the second listener in a shared namespace keeps running.
      if (!container.listening.some(isSame) && network.listening(container)?.some(isSame)) {
        const note = `swarmscope: port ${port}/${protocol} is in use in this network namespace; a real server would fail to bind it\n`;
        host.written(container, process, 'stderr', note);
      }
      container.listening = [...container.listening, { port, protocol, process: process.number, ...binding }];
      if (process.token === null && protocol === 'tcp') host.inference?.serves(container, port);
    },
    unlisten: (port, protocol = 'tcp') => {
      container.listening = container.listening.filter((one) => one.port !== port || one.protocol !== protocol);
    },
    respond: sockets.respond,
    reportLogin: sockets.reportLogin,
    reportLines: sockets.reportLines,
    reportCaller: sockets.reportCaller,
    push: sockets.push,
    write: sockets.write,
    end: (connection) => {
      process.connections = process.connections.filter((one) => one !== connection);
      sockets.end(connection);
    },
    keepAlive: sockets.keepAlive,
    isOpen: sockets.isOpen,
    hangUp: (connection, side) => {
      process.connections = process.connections.filter((one) => one !== connection);
      sockets.hangUp(connection, side);
    },
    connect: (token, target, request, options) => {
      const connection = sockets.connect(qualified(token), target, markCheck(process, request), options);
      if (options?.hold || process.token !== null) process.connections.push(connection);
      return connection;
    },
    send: (connection, token, request) => sockets.send(connection, qualified(token), markCheck(process, request)),
    resolve: (token, name, dnsOnly) => sockets.resolve(qualified(token), name, dnsOnly),
  };
}

export const isCheck = ({ token }: ProcessState): boolean => token?.startsWith('probe/') === true;

/** Marks the requests of a health check. */
function markCheck(process: ProcessState, request: AppRequest): AppRequest {
  return isCheck(process) ? { ...request, isCheck: true } : request;
}

/** Returns the process that a socket token (`RUN.PROCESS/TOKEN`) belongs to, unless it has ended. */
export function askerOf({ run, processes }: Container, token: string): ProcessState | undefined {
  const dot = token.indexOf('.');
  if (Number(token.slice(0, dot)) !== run) return undefined;
  const asker = Number(token.slice(dot + 1, token.indexOf('/')));
  return processes.find(({ number }) => number === asker);
}
