/**
 * Runs the processes in one machine's containers: the main process, execs and health checks.
 * Each process is a program name and its state, stored as plain data in the container. This class provides their
 * timers, sockets and network messages, and reports their exits to the runtime.
 */

import type { Micros } from '../../protocol/events.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { milliseconds } from '../kernel/time.ts';
import type { Container, ProcessState } from './container.ts';
import type { Work } from './cpu.ts';
import { MountStalled } from './mounts.ts';
import { askerOf, EXIT, ProcessContext, type ProcessesHost } from './process-context.ts';
import {
  chosenProgram,
  deliverInput,
  type ProcessMessage,
  type ProcessNetwork,
  type Program,
  type ProgramContext,
  type SignalTarget,
} from './program.ts';
import type { ExecOptions } from './runtime.ts';
import { fatalSignalNumber } from './signals.ts';
import { type IncomingRequest, textResponse } from './sockets.ts';

/** How often a process that waits for an NFS server tries again. */
const STALL_TIME = milliseconds(1000);
/** The kind of the timer with which a stopping server looks for unanswered requests, and its interval. */
const FINISH = 'finish-requests';
const FINISH_TIME = milliseconds(50);

export class Processes {
  readonly kernel: Kernel;
  readonly machine: string;
  readonly network: ProcessNetwork;
  readonly host: ProcessesHost;
  /** Only a process that has had a request keeps its context, so that idle containers cost no memory. */
  private readonly contexts = new WeakMap<ProcessState, ProgramContext>();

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
    options: ExecOptions & Pick<ProcessState, 'isExec'> = DEFAULT_OPTIONS,
  ): ProcessState {
    const number = token === null ? 0 : container.nextProcess++;
    const process: ProcessState = {
      number,
      program: { name: program.name, state: null },
      token,
      ...(options.isExec && { isExec: true }),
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
  begin(container: Container, process: ProcessState, program: Program, argv: readonly string[]): void {
    const context = this.context(container, process);
    process.program = { name: program.name, state: null };
    try {
      const chosen = chosenProgram(program, context, argv, (name) => this.host.programNamed(name));
      process.program.name = chosen.name;
      context.executes?.(this.host.imitationOf(context.image, chosen));
      process.program.state = chosen.start(context, argv);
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
    if (container.state === 'paused') {
      container.heldMessages = [...(container.heldMessages ?? []), message];
      // The kernel completes a stream's handshake without the program.
      if (message.kind === 'request' && message.incoming.request.connectOnly)
        this.network.sockets(container).write(message.incoming.connection, '');
      return;
    }
    if (message.kind === 'request') {
      const { incoming } = message;
      if (incoming.request.keepAlive && container.processes[0]?.isFinishing)
        return this.network.sockets(container).hangUp(incoming.connection);
      const isQueued =
        incoming.request.connectOnly !== true && this.host.cpu.take(container, { incoming }, incoming.connection);
      return isQueued ? undefined : this.request(container, incoming);
    }
    // Another service has been found to call a new port of this one, which a stand-in server then opens.
    if (message.kind === 'addressed')
      return this.run(container, container.processes[0], (program, context, state) =>
        program.addressed?.(context, state),
      );
    if (message.kind === 'hung-up') {
      const waiting = this.host.cpu.workOf(id, message.connection);
      if (waiting) waiting.isHungUp = true;
      for (const process of [...container.processes])
        this.run(container, process, (program, context, state) => program.hungUp?.(context, state, message.connection));
      return;
    }
    // Any other message replies to a process. It gets its own token back, which is the part after the first slash.
    const process = askerOf(container, message.token);
    const token = message.token.slice(message.token.indexOf('/') + 1);
    this.run(container, process, (program, context, state) => {
      if (message.kind === 'answer') program.answer?.(context, state, token, message.result);
      else if (message.kind === 'resolved') program.resolved?.(context, state, token, message.answer);
      else if (message.kind === 'chunk') program.chunk?.(context, state, token, message.body);
      else program.closed?.(context, state, token);
    });
  }

  /**
   * Carries out a timer or request that has had its simulated CPU time. Only then does the program learn that the
   * client has left.
   */
  computed(container: Container, work: Work): void {
    const { connection } = work;
    const act = (): void =>
      'timer' in work ? this.timer(container.id, container.run, work.timer) : this.request(container, work.incoming);
    if (connection === null || !this.network.resume) return act();
    this.network.resume(connection, act, 'incoming' in work ? work.startedAt : undefined);
    if (work.isHungUp) this.deliver(container.id, { kind: 'hung-up', connection });
  }

  private request(container: Container, incoming: IncomingRequest): void {
    const { port, protocol } = incoming;
    const { connectOnly, bytes } = incoming.request;
    if (connectOnly && bytes === undefined)
      return this.network.sockets(container).respond(incoming.connection, textResponse(''));
    const listener = container.listening.find((one) => one.port === port && one.protocol === protocol);
    // A server that has stopped listening has closed its idle connections too.
    if (!listener && incoming.request.keepAlive) return this.network.sockets(container).hangUp(incoming.connection);
    // Its streams stay open. Simplified: only those of the main process.
    const owner = listener?.process ?? (bytes === undefined ? undefined : 0);
    const process = container.processes.find(({ number }) => number === owner);
    if (process && !this.contexts.has(process)) this.contexts.set(process, this.context(container, process));
    this.run(container, process, (program, context, state) => {
      if (!connectOnly) program.request?.(context, state, incoming);
      else if (!program.accept?.(context, state, incoming)) context.sockets.write(incoming.connection, '');
    });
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

  /** Logs, once per process, that it waits for an NFS server. Returns the delay until it should try again. */
  stall(container: Container, process: ProcessState, { message }: Error): Micros {
    if (!process.stalled) this.host.written(container, process, 'stderr', `swarmscope: waiting, because ${message}.\n`);
    process.stalled = true;
    return STALL_TIME;
  }

  /** Handles a process's timer (`NUMBER/KIND`), its graceful stop (`NUMBER/finish-requests/SIGNAL/TARGET`) or its exit (`NUMBER/exit/CODE`). */
  timer(id: string, run: number, kind: string): void {
    const [number = '', ...kindParts] = kind.split('/');
    const container = this.host.find(id);
    if (!container || container.run !== run) return;
    if (container.state === 'paused') {
      container.heldTimers = [...(container.heldTimers ?? []), kind];
      return;
    }
    const process = container.processes.find((one) => one.number === Number(number));
    if (!process) return;
    if (process.ending) {
      if (kindParts[0] === EXIT) this.end(container, process, Number(kindParts[1]));
      return;
    }
    if (kindParts[0] === FINISH) return this.finish(container, kindParts[1]!, kindParts[2] as SignalTarget);
    this.run(
      container,
      process,
      (program, context, state) => program.timer?.(context, state, kindParts.join('/')),
      (delay) => this.setTimer(container, kind, delay),
    );
  }

  /** Continues an unpaused container: fires the timers that ran out meanwhile, and delivers the held messages. */
  resume(container: Container): void {
    for (const kind of container.heldTimers ?? []) this.setTimer(container, kind, 0);
    const { heldMessages = [] } = container;
    delete container.heldTimers;
    delete container.heldMessages;
    for (const message of heldMessages) this.deliver(container.id, message);
  }

  private setTimer({ id, run }: Container, kind: string, delay: Micros): void {
    this.kernel.schedule(delay, 'runtime.timer', this.machine, { machine: this.machine, id, run, kind });
  }

  /** Sends a signal other than KILL to the main process. */
  signal(container: Container, signal: string, target: SignalTarget = 'first'): void {
    if (this.host.finishesOn(container, signal, target)) this.finish(container, signal, target);
    else this.handleSignal(container, signal, target);
  }

  /**
   * Holds the signal of a graceful stop back until the server has answered its requests.
   * Simplified: only the grace period limits that time, and an open WebSocket is not waited for.
   */
  private finish(container: Container, signal: string, target: SignalTarget): void {
    const [main] = container.processes;
    if (!main) return;
    if (this.network.isServing?.(container)) {
      main.isFinishing = true;
      return this.setTimer(container, `${main.number}/${FINISH}/${signal}/${target}`, FINISH_TIME);
    }
    this.handleSignal(container, signal, target);
    // A script goes on after its server has ended, and may start another.
    if (!main.ending) delete main.isFinishing;
  }

  /** Under an init process, an unhandled signal terminates the program. */
  private handleSignal(container: Container, signal: string, target: SignalTarget): void {
    this.run(container, container.processes[0], (program, context, state) => {
      const number = fatalSignalNumber(signal);
      const isTaken = program.signal(context, state, signal, target);
      // By convention, death by signal N gives the exit code 128 + N.
      if (!isTaken && container.config.init && number !== undefined) context.exit(128 + number);
    });
  }

  /** Writes to a process's stdin. Null means end of input. */
  input(container: Container, process: ProcessState, text: string | null): void {
    if (process.stdin)
      this.run(container, process, (program, context, state) => deliverInput(program, context, state, text));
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
    for (const { program } of processes)
      if (program.state) this.host.programNamed(program.name).release?.(program.state);
    for (const process of processes) if (process.token !== null) this.host.ended(container, process, 137);
  }

  private context(container: Container, process: ProcessState): ProgramContext {
    return this.contexts.get(process) ?? new ProcessContext(container, process, this);
  }
}

/** No TTY and no stdin. */
const DEFAULT_OPTIONS: ExecOptions = { env: [], workingDir: '', tty: false, stdin: false };
