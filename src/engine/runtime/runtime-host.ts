/** The runtime's callbacks to its machine, and the results of its operations. */

import type { ParseResult } from '../../lib/go-template/parse-result.ts';
import type { CommandFact } from '../../protocol/command-report.ts';
import type { StoreReader } from '../store/store.ts';
import type { Container, HostFolder, LogLine, Volume } from './container.ts';
import type { FileNode, FileTree } from './container-files.ts';
import type { ContainerNetwork } from './container-network.ts';
import type { DataLedger } from './data-ledger.ts';
import type { ImageLibrary } from './image-library.ts';
import type { OutsideStorage } from './outside-storage.ts';
import type { ProcessNetwork } from './program.ts';
import type { RegistryRoute } from './registry-access.ts';
import type { WiringSource } from './wiring.ts';

export type RuntimeError = { kind: 'not-found' | 'conflict' | 'invalid' | 'no-space'; message: string };
export type RuntimeResult<T = null> = { ok: true; value: T } | { ok: false; error: RuntimeError };

/** A container, image or volume event, for `docker events` and for waiting requests. */
export interface RuntimeEvent {
  type: 'container' | 'image' | 'volume';
  action: string;
  id: string;
  attributes: Readonly<Record<string, string>>;
}

export interface NfsMounts {
  /** `outside` is the folder if its server is outside the swarm. */
  mount(volume: Volume, outside: HostFolder | null): ParseResult<HostFolder>;
  /** Returns true if the server of a mounted folder can be reached and still exports it. */
  answers(folder: HostFolder): boolean;
  /** Returns true if the server now exports a mounted folder without `rw`. */
  deniesWrites(folder: HostFolder): boolean;
  diskOf(host: string): { bound: Record<string, FileTree> };
}

export interface RuntimeHost {
  readonly library: ImageLibrary;
  /** The network that container processes use. */
  readonly network: ProcessNetwork;
  /** Gives containers their interfaces; absent where there is no network. */
  readonly interfaces?: ContainerNetwork;
  /** Absent where there are no other hosts. */
  readonly nfs?: NfsMounts;
  /** Absent where there is no swarm. */
  readonly inference?: WiringSource;
  /** Absent where there is no swarm. */
  readonly dataLedger?: DataLedger;
  readonly outside: OutsideStorage;
  /** Answers a container that asks about the swarm: with the store of this machine's manager, if it has one. */
  swarmStore?(container: Container): StoreReader | null;
  /** Returns the machine's CPU count. */
  cpus(): number;
  memoryBytes(): number;
  /** Returns the machine's architecture, as `uname -m` prints it. */
  architecture(): string;
  /** Returns what this machine's daemon finds at a registry's `host[:port]`. */
  registryAt(domain: string): RegistryRoute;
  /** Returns true if a server on any host has locked the file. */
  isLocked?(file: FileNode): boolean;
  /** Returns true if the disk is full, so that images and containers cannot be created. */
  isDiskFull?(): boolean;
  /** Reports the result of the operation started with `token`. For an exec, the value is its exit code. */
  operationDone(token: string, result: RuntimeResult<number | null>): void;
  /** Reports raw output of a container's main process, which may be partial lines. */
  wrote?(container: Container, stream: LogLine['stream'], text: string, fact?: CommandFact): void;
  /** Reports output of the exec started with `token`. */
  output(token: string, stream: LogLine['stream'], text: string, fact?: CommandFact): void;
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
