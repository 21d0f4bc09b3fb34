/**
 * Command-line network clients (`curl`, `ping`, `nslookup` ...) are state machines with plain-data state, so the same
 * code runs in a host's shell and in a simulated container. The caller provides a `ClientIo` and calls the handlers as
 * results arrive.
 */

import type {
  CallFailure,
  CallRequest,
  CallResult,
  CommandFact,
  ConnectCall,
  HostNetworkInfo,
  LookUpResult,
} from '../../protocol/network-call.ts';
import type { Leniency } from '../text/getopt.ts';

/** The operations available to a client. Valid only during the call. */
export interface ClientIo {
  /** Which implementation's output to imitate: busybox in containers, Debian on hosts. */
  readonly flavour: 'busybox' | 'debian';
  /** Milliseconds since the Unix epoch. */
  readonly nowMs: number;
  /** In a container, the process's `USER[:GROUP]`. */
  readonly user?: string;
  /** True while a recorded past is replayed in which `ab -k` kept no connection. */
  readonly briefConnections?: boolean | undefined;
  /** Set if the client takes `localhost` for `::1`, and tries no other address. It is printed if that fails. */
  readonly ipv6Note?: string | undefined;
  readonly facts: HostNetworkInfo;
  /** All of standard input; empty if nothing was given. */
  readonly stdin: string;
  /** True if standard output is a terminal. */
  readonly isTerminal: boolean;
  readonly env: Readonly<Record<string, string>>;
  write(stream: 'stdout' | 'stderr', text: string): void;
  /** Reports to the terminal that the simulator has faked something, even if the output is redirected. */
  report?(fact: CommandFact): void;
  /** Asks for the next line of an open standard input, which goes to `typed`. Only a terminal shows the prompt. */
  readLine?(prompt: string): void;
  /** Those lines come from a terminal, and not from a pipe. */
  readonly isTyped?: boolean;
  readFile(path: string): string | null;
  writeFile(path: string, text: string): void;
  /** Reports the packages that a package manager has installed. Hosts have every tool already. */
  installed?(packages: readonly string[]): void;
  /** Apt's lists, which the official images lack until `update` fetches them. */
  readonly aptLists?: { fetched(): void; unlocated(packages: readonly string[]): string[] } | undefined;
  /** Opens a connection. The result goes to `answered(token, ...)`. */
  connect(token: string, call: ConnectCall): void;
  close(token: string): void;
  /** Sends a further request on a held connection. */
  send(token: string, request: CallRequest): void;
  /** Resolves a name. The result goes to `resolved(token, ...)`. `dnsOnly` skips the hosts file. */
  lookUp(token: string, name: string, dnsOnly?: boolean): void;
  /** Calls `woke(token)` after `ms`. */
  wait(ms: number, token: string): void;
  /** Exits the program. No handler is called afterwards. */
  exit(code: number): void;
}

export interface Client<State = unknown> {
  readonly name: string;
  /** `args` excludes the program name. Returns null if it has exited. No handler is called before it returns. */
  start(io: ClientIo, args: readonly string[]): State | null;
  answered?(io: ClientIo, state: State, token: string, result: CallResult): void;
  resolved?(io: ClientIo, state: State, token: string, result: LookUpResult): void;
  woke?(io: ClientIo, state: State, token: string): void;
  closed?(io: ClientIo, state: State, token: string): void;
  /** Receives the line that `readLine` asked for, or null at the end of the input. */
  typed?(io: ClientIo, state: State, line: string | null): void;
  /** Handles Ctrl-C. Without this handler the client exits with 130. */
  interrupted?(io: ClientIo, state: State): void;
}

/** Prints an error and exits with `code`. */
export function exitWithError(io: ClientIo, text: string, code: number): null {
  io.write('stderr', `${text}\n`);
  io.exit(code);
  return null;
}

/** Prints a note for each declared option that is not simulated or, with `anyOption`, for every unknown one. */
export function leniencyOf(io: ClientIo, anyOption = false): Leniency {
  return { note: (line) => io.write('stderr', line), anyOption };
}

export function noteIgnored(io: ClientIo, what: string): void {
  io.write('stderr', `swarmscope: ${what} is not simulated, and is ignored.\n`);
}

/** Ends a use that is not simulated. It succeeds, so that a start-up script or a health check goes on. */
export function skipUnsimulated(io: ClientIo, what: string): null {
  io.report?.('skipped');
  return exitWithError(io, `swarmscope: ${what} is not simulated, and is assumed to succeed.`, 0);
}

export function textCall(body: string): CallRequest {
  return { protocol: 'text', method: '', path: '', host: '', headers: {}, body };
}

/** Linux's own connect timeout: six SYN retransmissions. */
export const CONNECT_LIMIT_MS = 130_000;

export function tcpCall(host: string, port: number, request: CallRequest, timeoutMs = CONNECT_LIMIT_MS): ConnectCall {
  return { kind: 'connect', target: { host, port, protocol: 'tcp' }, request, timeoutMs };
}

/** The message that glibc has for each failure. */
export const FAILURE_TEXTS: Readonly<Record<CallFailure, string>> = {
  'name not found': 'Name or service not known',
  'connection refused': 'Connection refused',
  'timed out': 'Connection timed out',
  'host unreachable': 'No route to host',
  'network unreachable': 'Network is unreachable',
  'connection reset': 'Connection reset by peer',
};
