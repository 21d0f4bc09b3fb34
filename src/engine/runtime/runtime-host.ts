/** What the runtime of a machine tells others, and what comes of what it is asked for. */
import type { Container, LogLine } from './container.ts';
import type { ContainerNetwork } from './container-network.ts';
import type { ProcessNetwork } from './programs/program.ts';

export type RuntimeError = { kind: 'not-found' | 'conflict' | 'invalid' | 'no-space'; message: string };
export type RuntimeResult<T = null> = { ok: true; value: T } | { ok: false; error: RuntimeError };

/** A thing that happened to a container, image or volume, for `docker events` and for whoever waits. */
export interface RuntimeEvent {
  type: 'container' | 'image' | 'volume';
  action: string;
  id: string;
  attributes: Readonly<Record<string, string>>;
}

export interface RuntimeHost {
  /** What the containers' processes have of the network. */
  readonly network: ProcessNetwork;
  /** Gives containers their interfaces; absent where there is no network. */
  readonly interfaces?: ContainerNetwork;
  /** How many the machine has. */
  cpus(): number;
  /** The disk takes nothing more: images and containers cannot be made. */
  isDiskFull?(): boolean;
  /** An operation that was started with `token` has ended; with a value: the exit code of a command. */
  operationDone(token: string, result: RuntimeResult<number | null>): void;
  /** A container's main process has written something, whole lines or not. */
  wrote?(container: Container, stream: LogLine['stream'], text: string): void;
  /** A command that was run with `token` has written something. */
  output(token: string, stream: LogLine['stream'], text: string): void;
  /** A container's main process has ended. */
  containerExited(container: Container): void;
  /** A container's health has changed. */
  healthChanged(container: Container): void;
  event(event: RuntimeEvent): void;
  /** A container has written a line. */
  logged(container: Container, line: LogLine): void;
}

export function done(): { ok: true; value: null } {
  return { ok: true, value: null };
}

export function failed(kind: RuntimeError['kind'], message: string): { ok: false; error: RuntimeError } {
  return { ok: false, error: { kind, message } };
}
