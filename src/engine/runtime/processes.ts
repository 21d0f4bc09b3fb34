/**
 * Runs the processes in one machine's containers: the main process, execs and health checks.
 * Each process is a program name and its state, stored as plain data in the container. This class provides their
 * timers, sockets and network messages, and reports their exits to the runtime.
 */
import type { Micros } from '../../protocol/events.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { milliseconds } from '../kernel/time.ts';
import type { Container, Image, ProcessState } from './container.ts';
import type { ContainerFiles } from './container-files.ts';
import { MountStalled } from './mounts.ts';
import type { ProcessMessage, ProcessNetwork, Program, ProgramContext } from './program.ts';
import type { ExecOptions } from './runtime.ts';
import { fatalSignalNumber } from './signals.ts';
import { type IncomingRequest, type Sockets, textResponse } from './sockets.ts';
import type { Wiring, WiringSource } from './wiring.ts';

/** Delay from a program's `exit` until its process is gone. */
const EXIT_TIME = { least: milliseconds(50), most: milliseconds(150) };
/** The exit delay of a short command that has completed. */
const COMMAND_EXIT_TIME = milliseconds(3);
/** How often a process that waits for an NFS server tries again. */
const STALL_TIME = milliseconds(1000);

/** The runtime operations that processes need. */
export interface ProcessesHost {
  programNamed(name: string): Program;
  find(container: string): Container | undefined;
  image(container: Container): Image | null;
  files(container: Container): ContainerFiles;
  /** Returns the images pushed to the registry, as `name:tag`. */
  pushed(): readonly string[];
  swarmStore(): ProgramContext['swarmStore'];
  readonly inference: WiringSource | undefined;
  allocate(container: Container, bytes: number): boolean;
  architecture(): string;
  written(container: Container, process: ProcessState, stream: 'stdout' | 'stderr', text: string): void;
  ended(container: Container, process: ProcessState, code: number): void;
}

export class Processes {
  private readonly kernel: Kernel;
  private readonly machine: string;
  private readonly network: ProcessNetwork;
  private readonly host: ProcessesHost;

  constructor(kernel: Kernel, machine: string, network: ProcessNetwork, host: ProcessesHost) {
    this.kernel = kernel;
    this.machine = machine;
    this.network = network;
    this.host = host;
  }

  /** Starts a program in a running container. A null `token` makes it the main process. */
  start(
    container: Container,
    program: Program,
    argv: readonly string[],
    token: string | null,
    options: ExecOptions = ALONE,
  ): ProcessState {
    const number = token === null ? 0 : container.nextProcess++;
    const process: ProcessState = {
      number,
      program: { name: program.name, state: null },
      token,
      env: options.env,
      ...(options.workingDir && { folder: options.workingDir }),
      ...(options.user && { user: options.user }),
      tty: token === null ? container.config.tty : options.tty,
      stdin: token === null ? container.config.openStdin : options.stdin,
      ending: false,
      connections: [],
    };
    container.processes.push(process);
    this.begin(container, process, program, argv);
    return process;
  }

  /** Simplified: a program that needs a lost NFS mount for its very first step fails, because it has no state to wait in. */
  private begin(container: Container, process: ProcessState, program: Program, argv: readonly string[]): void {
    const context = this.context(container, process);
    process.program = { name: program.name, state: null };
    try {
      process.program.state = program.start(context, argv);
    } catch (error) {
      if (!(error instanceof MountStalled)) throw error;
      context.log('stderr', `swarmscope: cannot start, because ${error.message}.`);
      context.exit(1);
    }
  }

  /** Delivers a network message to a process, which may have exited meanwhile. */
  deliver(id: string, message: ProcessMessage): void {
    const container = this.host.find(id);
    if (!container) return;
    if (message.kind === 'request') return this.request(container, message.incoming);
    if (message.kind === 'addressed')
      return this.run(container, container.processes[0], (program, context, state) =>
        program.addressed?.(context, state),
      );
    if (message.kind === 'hung-up') {
      for (const process of [...container.processes])
        this.run(container, process, (program, context, state) => program.hungUp?.(context, state, message.connection));
      return;
    }
    const address = /^(\d+)\.(\d+)\/(.*)$/s.exec(message.token);
    if (!address || Number(address[1]) !== container.run) return;
    const process = container.processes.find(({ number }) => number === Number(address[2]));
    const token = address[3]!;
    this.run(container, process, (program, context, state) => {
      if (message.kind === 'answer') program.answer?.(context, state, token, message.result);
      else if (message.kind === 'resolved') program.resolved?.(context, state, token, message.answer);
      else if (message.kind === 'chunk') program.chunk?.(context, state, token, message.body);
      else program.closed?.(context, state, token);
    });
  }

  private request(container: Container, incoming: IncomingRequest): void {
    const { port, protocol } = incoming;
    if (incoming.request.connectOnly)
      return this.network.sockets(container).respond(incoming.connection, textResponse(''));
    const listener = container.listening.find((one) => one.port === port && one.protocol === protocol);
    const process = container.processes.find(({ number }) => number === listener?.process);
    this.run(container, process, (program, context, state) => program.request?.(context, state, incoming));
  }

  /**
   * Runs one step of a process, unless it has exited.
   * Simplified: a step that waits for an NFS server is given up, so its request is never answered. Only a timer is repeated.
   */
  private run(
    container: Container,
    process: ProcessState | undefined,
    act: (program: Program, context: ProgramContext, state: unknown) => void,
    retry?: (delay: Micros) => void,
  ): void {
    if (!process || process.ending) return;
    try {
      act(this.host.programNamed(process.program.name), this.context(container, process), process.program.state);
    } catch (error) {
      if (!(error instanceof MountStalled)) throw error;
      const delay = this.stall(container, process, error);
      retry?.(delay);
    }
  }

  private stall(container: Container, process: ProcessState, { message }: Error): Micros {
    if (!process.stalled) this.host.written(container, process, 'stderr', `swarmscope: waiting, because ${message}.\n`);
    process.stalled = true;
    return STALL_TIME;
  }

  /** Handles a process's timer (`NUMBER/KIND`) or its exit (`NUMBER/exit/CODE`). */
  timer(id: string, run: number, kind: string): void {
    const [number = '', ...rest] = kind.split('/');
    const container = this.host.find(id);
    if (!container || container.run !== run) return;
    const process = container.processes.find((one) => one.number === Number(number));
    if (!process) return;
    if (process.ending) {
      if (rest[0] === EXIT) this.end(container, process, Number(rest[1]));
      return;
    }
    this.run(
      container,
      process,
      (program, context, state) => program.timer?.(context, state, rest.join('/')),
      (delay) => this.kernel.schedule(delay, 'runtime.timer', this.machine, { machine: this.machine, id, run, kind }),
    );
  }

  /** Sends a signal other than KILL to the main process. Under an init process, an unhandled signal terminates it. */
  signal(container: Container, signal: string): void {
    this.run(container, container.processes[0], (program, context, state) => {
      const number = fatalSignalNumber(signal);
      const isTaken = program.signal(context, state, signal);
      if (!isTaken && container.config.init && number !== undefined) context.exit(128 + number);
    });
  }

  /** Writes to a process's stdin. Null means end of input. */
  input(container: Container, process: ProcessState, text: string | null): void {
    if (process.stdin) this.run(container, process, (program, context, state) => program.input?.(context, state, text));
  }

  /** Ends one process at once. */
  end(container: Container, process: ProcessState, code: number): void {
    const sockets = this.network.sockets(container);
    for (const connection of process.connections) sockets.hangUp(connection);
    container.listening = container.listening.filter((one) => one.process !== process.number);
    container.processes = container.processes.filter((other) => other !== process);
    this.host.ended(container, process, code);
  }

  /** Ends all processes when the container exits. Those other than the main one are reported as killed. */
  endAll(container: Container): void {
    const { processes } = container;
    container.processes = [];
    container.listening = [];
    for (const process of processes) if (process.token !== null) this.host.ended(container, process, 137);
  }

  private context(container: Container, process: ProcessState): ProgramContext {
    const { kernel, network, host, machine } = this;
    const { id, run } = container;
    const later = (delay: number, kind: string): void => {
      kernel.schedule(delay, 'runtime.timer', machine, { machine, id, run, kind: `${process.number}/${kind}` });
    };
    return Object.assign(new LazyContext(container, process, network, host), {
      containerId: id,
      hostname: container.config.hostname,
      image: host.image(container),
      now: kernel.now,
      tty: process.tty,
      stdin: process.stdin,
      // A TTY translates newline to carriage return and newline.
      write: (stream, text) =>
        host.written(container, process, stream, process.tty ? text.replace(/\r?\n/g, '\r\n') : text),
      log: (stream, line) => host.written(container, process, stream, `${line}\n`),
      schedule: later,
      exit: (code) => {
        if (process.ending) return;
        process.ending = true;
        const { least, most } = EXIT_TIME;
        const delay =
          process.token === null
            ? kernel.random('runtime', `${this.machine} exit`).between(least, most)
            : COMMAND_EXIT_TIME;
        later(delay, `${EXIT}/${code}`);
      },
      exec: (program, argv) => this.begin(container, process, program, argv),
      sockets: this.sockets(container, process),
      random: (purpose) => kernel.random(purpose),
      stall: (error) => this.stall(container, process, error),
      writeAsMain: (stream, text) => host.written(container, container.processes[0] ?? process, stream, text),
      signalMain: (signal) => this.signal(container, signal),
    } satisfies Omit<ProgramContext, keyof LazyContext>);
  }

  /** Tokens carry the run and the process number, so that a response reaches the process that made the request. */
  private sockets(container: Container, process: ProcessState): Sockets {
    const { network } = this;
    const own = (token: string): string => `${container.run}.${process.number}/${token}`;
    return {
      listen: (port, protocol = 'tcp') => {
        const isSame = (one: { port: number; protocol: string }): boolean =>
          one.port === port && one.protocol === protocol;
        // Simplified: the second listener in a shared namespace keeps running.
        if (!container.listening.some(isSame) && network.info(container).listening?.some(isSame)) {
          const note = `swarmscope: port ${port}/${protocol} is in use in this network namespace; a real server would fail to bind it\n`;
          this.host.written(container, process, 'stderr', note);
        }
        container.listening = [...container.listening, { port, protocol, process: process.number }];
        if (process.token === null && protocol === 'tcp') this.host.inference?.serves(container, port);
      },
      unlisten: (port, protocol = 'tcp') => {
        container.listening = container.listening.filter((one) => one.port !== port || one.protocol !== protocol);
      },
      respond: (connection, response) => network.sockets(container).respond(connection, response),
      push: (connection, body) => network.sockets(container).push(connection, body),
      hangUp: (connection) => {
        process.connections = process.connections.filter((one) => one !== connection);
        network.sockets(container).hangUp(connection);
      },
      connect: (token, target, request, options) => {
        const sent = process.token?.startsWith('probe/') ? { ...request, isCheck: true as const } : request;
        const connection = network.sockets(container).connect(own(token), target, sent, options);
        if (options?.hold || process.token !== null) process.connections.push(connection);
        return connection;
      },
      send: (connection, token, request) => network.sockets(container).send(connection, own(token), request),
      resolve: (token, name, dnsOnly) => network.sockets(container).resolve(own(token), name, dnsOnly),
    };
  }
}

/**
 * The lazily computed parts of a `ProgramContext`. It is a class because every step creates a context, and getters in
 * an object literal are slow.
 */
class LazyContext {
  private readonly container: Container;
  private readonly process: ProcessState;
  private readonly wires: ProcessNetwork;
  private readonly host: ProcessesHost;

  constructor(container: Container, process: ProcessState, wires: ProcessNetwork, host: ProcessesHost) {
    this.container = container;
    this.process = process;
    this.wires = wires;
    this.host = host;
  }

  get config(): ProgramContext['config'] {
    const { config } = this.container;
    const { env, folder, user } = this.process;
    if (env.length === 0 && !folder && !user) return config;
    return { ...config, ...(folder && { workingDir: folder }), ...(user && { user }), env: [...config.env, ...env] };
  }

  get network(): ProgramContext['network'] {
    return this.wires.info(this.container);
  }

  get architecture(): string {
    return this.host.architecture();
  }

  allocate(bytes: number): boolean {
    return this.host.allocate(this.container, bytes);
  }

  get pushed(): readonly string[] {
    return this.host.pushed();
  }

  get swarmStore(): ProgramContext['swarmStore'] {
    return this.host.swarmStore();
  }

  get wiring(): Wiring {
    return this.host.inference?.state.wiring ?? {};
  }

  standsIn(): void {
    if (this.process.token === null) this.host.inference?.serves(this.container, null);
  }

  get files(): ContainerFiles {
    return this.host.files({ ...this.container, config: this.config });
  }

  enter(path: string): void {
    this.process.folder = this.files.resolve(path);
  }
}

/** No TTY and no stdin. */
const ALONE: ExecOptions = { env: [], workingDir: '', tty: false, stdin: false };

/** The kind of the timer that ends a process. */
const EXIT = 'exit';
