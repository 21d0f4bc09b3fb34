/**
 * A program is what runs in a container: a state machine whose state is plain data. It sees its container, virtual
 * time, its timers and its sockets. It writes output and exits with a code. The main process, each exec and each health
 * check runs one. A stand-in is the generic program that plays a server which is not simulated.
 */

import type { CodeState } from '../../protocol/code-lines.ts';
import type { CommandFact } from '../../protocol/command-report.ts';
import type { Dependencies } from '../../protocol/dependencies.ts';
import type { EarlierRules } from '../../protocol/earlier-rules.ts';
import type { Micros } from '../../protocol/events.ts';
import type { Execution } from '../../protocol/execution.ts';
import type { HostNetworkInfo, InterfaceInfo } from '../../protocol/network-call.ts';
import type { ProxyRoute, Upstream } from '../../protocol/proxy-route.ts';
import type { HeldData } from '../../protocol/snapshot.ts';
import type { StandInReason } from '../../protocol/stand-in-reason.ts';
import type { Random } from '../kernel/random.ts';
import type { StoreReader } from '../store/store.ts';
import type { Container, ContainerConfig, Image } from './container.ts';
import type { ContainerFiles } from './container-files.ts';
import type { FlowResult, IncomingRequest, ResolveResult, Sockets } from './sockets.ts';
import type { Wiring } from './wiring.ts';

/** One interface of a container, as `ip addr` shows it. */
export interface NetworkInterface extends Readonly<InterfaceInfo> {
  /** Name of the docker network behind it. */
  readonly network: string;
}

/** The network configuration that a process can read locally. */
export interface NetworkInfo {
  /** Without the loopback. */
  readonly interfaces: readonly NetworkInterface[];
  /** First line of `/etc/resolv.conf`: `127.0.0.11` on networks with docker's resolver. */
  readonly nameserver: string;
  /** The sockets of all containers in the namespace. */
  readonly listening?: HostNetworkInfo['listening'];
  /** The container whose namespace this one has joined. */
  readonly owner?: ContainerConfig;
}

/** The operations available to a program. Valid only during the call. */
export interface ProgramContext {
  readonly config: ContainerConfig;
  readonly containerId: string;
  readonly hostname: string;
  /** The container's image, or null if it was removed from the host. */
  readonly image: Image | null;
  readonly now: Micros;
  /** Its output is a terminal. */
  readonly tty: boolean;
  /** A shell that stays has started it, so it is not the container's first process. */
  readonly isChild?: boolean;
  /** Stdin is open, so `input` may be called. */
  readonly stdin: boolean;
  /** Writes text without adding a newline. A fact reaches the attached clients, and not the log. */
  write(stream: 'stdout' | 'stderr', text: string, fact?: CommandFact): void;
  /** Writes a line. */
  log(stream: 'stdout' | 'stderr', line: string, fact?: CommandFact): void;
  /** Calls `timer(kind)` later, unless the program has ended. */
  schedule(delay: Micros, kind: string): void;
  /**
   * Spends the `cpu` setting on an item that came by this connection, and then calls `timer(kind)`. Returns false if
   * items are free. Requests are computed before the program gets them.
   */
  compute?(kind: string, connection: number | null): boolean;
  exit(code: number): void;
  /** Replaces this process's program, as `exec` does. Not available during `start`. */
  exec(program: Program, argv: readonly string[]): void;
  readonly sockets: Sockets;
  readonly network: NetworkInfo;
  /** Returns the random stream for a purpose. */
  random(purpose: string): Random;
  /** The host's, as `uname -m` prints it. */
  readonly architecture: string;
  /** The host's processors and memory. */
  capacity?(): { cpus: number; memoryBytes: number };
  /** Asks for this much memory. Returns false if the kernel kills the caller instead, which must then end with 137. */
  allocate(bytes: number): boolean;
  /** The packages that the scenario has brought along. */
  readonly dependencies?: Dependencies | undefined;
  /** The images that a registry in this container has, as `name:tag`. */
  readonly pushed: readonly string[];
  /** The swarm's store, as a mounted `docker.sock` exposes it. Null unless this machine is a manager. Reading it is a request. */
  readonly swarmStore: StoreReader | null;
  /** The ports and calls that have been inferred for stand-ins. Absent where there is no swarm. */
  readonly wiring?: Wiring;
  /** Reports how the container's software is played. Only the main process counts, and its last report. */
  executes?(execution: Execution): void;
  /** Present in every container. */
  readonly explainStandIn?: ExplainStandIn;
  /** Reports that a stand-in plays the container's server, which its spec does not tell if a script starts it. */
  standsIn?(): void;
  /** Reports that the user's own code or page runs where the spec suggests a stand-in. */
  servesOwnPage?(): void;
  /** Reports that a command has failed because the container lacks its program. */
  missesProgram?(): void;
  /** Reports that the program would read this variable from the file that `VARIABLE_FILE` names. */
  readsFromFile?(variable: string): void;
  /** The rules of earlier versions that apply while a recorded past is replayed. */
  readonly earlier: EarlierRules;
  /**
   * The container's files, including mounts. Relative paths start at `config.workingDir`. Access to an NFS mount whose
   * server is lost throws `MountStalled`.
   */
  readonly files: ContainerFiles;
  /** Returns true if a server `locks` this file. */
  isLocked?(path: string): boolean;
  /** Reports that the process waits for a mount, and returns the time until it should try again. */
  stall?(error: Error): Micros;
  /** Changes the working directory to an existing directory. */
  enter(path: string): void;
  /** Writes to the output of the container's main process. */
  writeAsMain(stream: 'stdout' | 'stderr', text: string): void;
  /** Sends a signal to the container's main process, or to the server that it has started. */
  signalMain(signal: string, target?: SignalTarget): void;
  /** Given to the shell by the program that hosts it. Without it, the shell has all of its own commands and no others. */
  readonly launcher?: {
    /** Called before each command, with whether its program was found. Returns false if the command is to fail. */
    admits(path: string, isFound: boolean): boolean;
    /** Starts a command that the shell does not implement. */
    start(launch: Launch): LaunchResult;
    /** Sends a signal to the server that it has started. */
    signal?(name: string): void;
    /** Present in a Dockerfile's `RUN` step, which has no network. */
    readonly build?: {
      /** Called before each command, builtins included. Returns true if it is left out. */
      skips(words: readonly string[]): boolean;
      /** Returns true if this path is as in a real build. */
      knows(path: string): boolean;
    };
  };
}

export interface Launch {
  readonly words: readonly string[];
  /** The command's environment, as `NAME=VALUE`. */
  readonly env: readonly string[];
  readonly isBackground: boolean;
  /** It replaces the shells that have started it, and so gets the container's signals. */
  readonly isFirst: boolean;
}

/** Who gets a signal: the container's first process, as from Docker, or its server, as from `kill` with that one's ID. */
export type SignalTarget = 'first' | 'server';

/** After `foreground`, the shell waits for the timer `SERVER_EXITED`. `skipped` counts as success. */
export type LaunchResult = 'foreground' | 'background' | 'skipped';

/** The kind of the shell's timer that reports a server's exit. The exit code follows it. */
export const SERVER_EXITED = 'server-exited/';
/** The same for a server in the background. */
export const JOB_EXITED = 'job-exited/';

/** The records of a server, counted in each unit that it has. `item` counts the elements of lists. */
export type RecordCounts = Partial<Record<'row' | 'table' | 'item' | 'key', number>>;

/** The records in a server's memory. */
export interface ServerRecords {
  counts: RecordCounts;
  /** The file to which it saves them. */
  path: string;
  /** Its lists are used as queues. */
  isQueue?: boolean;
  /** The records that its init scripts have created. */
  seeded?: RecordCounts | undefined;
}

export interface Program<State = unknown> {
  readonly name: string;
  /** True if it only waits for requests once it has started, so that a copy of its process needs no timers. */
  readonly isIdle?: true;
  /** Returns true if it only assumes its ports, from the `EXPOSE` of the user's Dockerfile. */
  followsExpose?(state: State): boolean;
  /** True if it serves the cluster's own registry: pushes to its port are stored, and its logins are checked. */
  readonly isRegistry?: true;
  /** The names of programs, of which the first that `accepts` the container's files and command runs in its place. */
  readonly yieldsTo?: readonly string[];
  accepts?(context: ProgramContext, argv: readonly string[]): boolean;
  /**
   * Starts the program and returns its initial state. It may use sockets and timers, but no handler is called before it
   * returns.
   */
  start(context: ProgramContext, argv: readonly string[]): State;
  /** Counts its data for the snapshot, without changing anything. */
  holds?(state: State): HeldData | undefined;
  /** Counts its records for the comparison with the next task of its slot, without changing anything. */
  records?(state: State): ServerRecords | undefined;
  /** Looks into the user's code if it has loaded one of these texts, without changing anything. Variables cost a copy. */
  codeState?(state: State, digests: readonly number[], withVariables: boolean): CodeState | undefined;
  /** Returns the file that it has locked. */
  locks?(state: State): string | undefined;
  /** Returns how long its configuration keeps an idle HTTP connection, if it says so. */
  keepAlive?(state: State): Micros | undefined;
  /** Lists a request for each site of a proxy, without changing anything. */
  routes?(state: State): ProxyRoute[] | undefined;
  /** Lists the addresses that a proxy's configuration forwards to. */
  upstreams?(state: State): Upstream[] | undefined;
  /** Returns true while it is so far behind that a new connection has to try again. */
  isBacklogFull?(state: State): boolean;
  /** Frees what it keeps outside its state, which is not used again. This only saves time and memory. */
  release?(state: State): void;
  timer?(context: ProgramContext, state: State, kind: string): void;
  /** Handles the opening of a stream. Returns true if it answers with `sockets.write`, now or later. */
  accept?(context: ProgramContext, state: State, incoming: IncomingRequest): boolean;
  /** Handles a request on a listening port. The program answers with `sockets.respond`. */
  request?(context: ProgramContext, state: State, incoming: IncomingRequest): void;
  /** Receives the result of `sockets.connect` or `send`. */
  answer?(context: ProgramContext, state: State, token: string, result: FlowResult): void;
  /** Receives the result of `sockets.resolve`. */
  resolved?(context: ProgramContext, state: State, token: string, answer: ResolveResult): void;
  /** Receives data pushed on a connection that this program holds. */
  chunk?(context: ProgramContext, state: State, token: string, body: string): void;
  /** Called when the server closes a connection that this program holds. */
  closed?(context: ProgramContext, state: State, token: string): void;
  /** Called when `wiring` has a new port for the container's service. */
  addressed?(context: ProgramContext, state: State): void;
  /** Receives stdin. Null means end of input. */
  input?(context: ProgramContext, state: State, text: string | null): void;
  /** Called when the client of a held connection disconnects. */
  hungUp?(context: ProgramContext, state: State, connection: number): void;
  /**
   * Handles a signal other than KILL and returns true if it did. As in Linux, PID 1 ignores signals that it does not
   * handle.
   */
  signal(context: ProgramContext, state: State, signal: string, target?: SignalTarget): boolean;
}

/** Returns the program that starts in place of `program`, which may be that one itself. */
export function chosenProgram(
  program: Program,
  context: ProgramContext,
  argv: readonly string[],
  named: (name: string) => Program,
): Program {
  return program.yieldsTo?.map(named).find((other) => other.accepts?.(context, argv)) ?? program;
}

/** Says why a stand-in plays a command, also as a clause for its log. */
export type ExplainStandIn = (
  context: ProgramContext,
  argv: readonly string[],
) => { reason: StandInReason; clause: string };

export const CTRL_C = '\x03';

/** Passes input to a program. If it reads none, its terminal still turns Ctrl-C into SIGINT. Source: `termios(3)`. */
export function deliverInput(program: Program, context: ProgramContext, state: unknown, text: string | null): void {
  if (program.input) program.input(context, state, text);
  else if (context.tty && text?.includes(CTRL_C) && !context.earlier.includes('noInterrupts')) {
    context.write('stdout', '^C');
    context.signalMain('INT');
  }
}

/** A message from the network to a container's processes. */
export type ProcessMessage =
  | { readonly kind: 'request'; readonly incoming: IncomingRequest }
  | { readonly kind: 'answer'; readonly token: string; readonly result: FlowResult }
  | { readonly kind: 'resolved'; readonly token: string; readonly answer: ResolveResult }
  | { readonly kind: 'chunk'; readonly token: string; readonly body: string }
  | { readonly kind: 'closed'; readonly token: string }
  | { readonly kind: 'addressed' }
  | { readonly kind: 'hung-up'; readonly connection: number };

/**
 * The network as container processes use it. Its messages arrive through `Runtime.deliver`. Listening ports are stored
 * in the container itself.
 */
export interface ProcessNetwork {
  sockets(container: Container): Omit<Sockets, 'listen' | 'unlisten'>;
  /** Runs `work` as the handling of a connection's last message, so that its calls belong to that request. */
  resume?(connection: number, work: () => void, startedAt?: Micros): void;
  /** Returns true while a client waits for the container's answer to a request that it has received. */
  isServing?(container: Container): boolean;
  /** Returns the container's interfaces and name server. */
  info(container: Container): NetworkInfo;
  /** Returns only that part of `info`, which costs much less. */
  listening(container: Container): NetworkInfo['listening'];
}
