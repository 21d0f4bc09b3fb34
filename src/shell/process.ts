/**
 * What a program in a host's shell gets and gives: arguments, streams, a terminal, a daemon to talk to, virtual time.
 * The same shape as a Unix process, so that `docker`, `grep` and `sleep` are all just programs, and pipes connect any two.
 * Source of the convention: POSIX utilities; exit statuses as in `bash` (130 after Ctrl-C).
 */

import type { ApiClient, CancelSignal, VirtualClock } from '../protocol/api.ts';
import type { EditorAnswer, EditorDocument, EditorQuestion } from '../protocol/editor.ts';
import type { EngineSettings, Fault } from '../protocol/faults.ts';
import type { NetworkClient } from '../protocol/network-call.ts';

/** Where a program writes. `write` never blocks; a closed pipe makes `closed` true, and writers should then stop. */
export interface OutputStream {
  write(text: string): void;
  readonly closed: boolean;
  /** Of a pipe: resolves when its reader has caught up. Who writes without end waits for it from time to time. */
  whenReady?(signal?: CancelSignal): Promise<void>;
  /** Of a pipe: keeps it open beyond the end of its first writer, until the result is called. */
  hold?(): () => void;
  /** Columns and rows if this stream is the terminal itself; null for pipes and files. */
  readonly terminal: { columns: number; rows: number } | null;
}

/** Where a program reads. */
export interface InputStream {
  /** The next piece of text, or null at the end. Resolves to null at once when `signal` is aborted. */
  read(signal?: CancelSignal): Promise<string | null>;
  /** True if the terminal is behind it. */
  readonly isTerminal: boolean;
  /** It is a file that was redirected; `wc` makes room by its size. */
  readonly isFile?: boolean;
  /** Of a terminal: keys are read as they are typed, without echo, Ctrl-C among them; until it is set back or the program ends. */
  setRaw?(isRaw: boolean): void;
  /** Of a terminal with a page around it: opens a text in an editor there. Resolves to the editor's exit status when it is closed. */
  edit?: ((text: EditedText, signal: CancelSignal) => Promise<number>) | undefined;
}

/** A text in an editor, and what answers the editor's questions about it. */
export interface EditedText extends Omit<EditorDocument, 'id' | 'host'> {
  answer(question: EditorQuestion): EditorAnswer;
}

/** Files of one host's shell, kept with the host: absolute paths to text. */
export interface FileSystem {
  read(path: string): string | null;
  write(path: string, text: string): void;
  remove(path: string): boolean;
  isDirectory(path: string): boolean;
  makeDirectory(path: string): void;
  /** Names in a directory, sorted; null if there is none. */
  list(path: string): string[] | null;
  /** When it was last written, as Unix time in milliseconds; null if there is no such path. */
  modifiedAt?(path: string): number | null;
  /** Says when it was last written, whatever the truth: `touch -d`. */
  setModifiedAt?(path: string, unixMs: number): void;
}

/** The host a shell runs on. */
export interface HostContext {
  name: string;
  address: string;
  api: ApiClient;
  clock: VirtualClock;
  files: FileSystem;
  network: NetworkClient;
  /** All machines of the world, this one among them: what `docker-machine` manages. Absent where a host stands alone. */
  machines?: readonly Machine[];
  /** Makes another machine; says why not, or null. Absent where a host stands alone. */
  createMachine?: ((order: MachineRequest) => string | null) | undefined;
}

/** What a new machine is to be. */
export interface MachineRequest {
  name: string;
  cpus: number;
  memoryBytes: number;
  /** What its daemon is told of it, and the text of the file that says so. */
  engine?: { settings: EngineSettings; file: string };
}

/** What is set on a machine's firewall and links. */
export interface MachineNetwork {
  closedPorts: readonly { port: number; protocol: 'tcp' | 'udp' }[];
  /** Machines from which nothing comes. */
  cutFrom: readonly Pick<Machine, 'name' | 'address'>[];
  cutTo: readonly Pick<Machine, 'name' | 'address'>[];
  /** Of the worst link; loss is 0..1. */
  quality: { delayMs: number; loss: number };
}

/** A machine as it is managed from outside: its switch, its daemon over TCP, a way in. */
export interface Machine {
  name: string;
  address: string;
  /** Its daemon's API as a client on another host finds it, whatever lies between. */
  api: ApiClient;
  /** It may have been made on another course of the world only. */
  exists(): boolean;
  state(): { power: boolean; daemon: 'running' | 'starting' | 'stopped'; cable: boolean };
  /** Acts on it; says why not, or null. */
  act(what: 'power-on' | 'power-off' | 'daemon-stop' | 'machine-remove'): string | null;
  /** Makes something go wrong with it, or right again, as its superuser can; says why not, or null. */
  inject(fault: Fault): string | null;
  /** What is closed and cut around it, by whomever. */
  network(): MachineNetwork;
  /** Starts its daemon with these settings, anew if it runs; says why not, or null. */
  startDaemon(engine: EngineSettings): string | null;
  /** Runs a command line in a shell of its own there, as `ssh HOST COMMAND` does. */
  run(commandLine: string, streams: Pick<Process, 'stdin' | 'stdout' | 'stderr' | 'signal'>): Promise<number>;
  /** A prompt there, drawn by `write`; `left` resolves with an exit status. */
  logIn(
    write: (bytes: string) => void,
    size: { columns: number; rows: number },
    edit?: InputStream['edit'],
  ): RemoteTerminal;
}

/** The near end of a terminal on another machine. */
export interface RemoteTerminal {
  input(data: string): void;
  left: Promise<number>;
  close(): void;
}

/** A running program's world. */
export interface Process {
  /** Arguments without the program's own name. */
  args: string[];
  env: ReadonlyMap<string, string>;
  cwd: string;
  stdin: InputStream;
  stdout: OutputStream;
  stderr: OutputStream;
  /** Aborted by Ctrl-C, or when the reader of the pipe is gone. */
  signal: CancelSignal;
  host: HostContext;
  /** Says that the program has something to put in order after Ctrl-C, and is to be waited for then. Absent where nobody waits. */
  finishAfterInterrupt?(): void;
  /** Runs a command line in a subshell: awk's `system`, `find -exec`. Absent where there is no shell. */
  run?(commandLine: string, streams: Pick<Process, 'stdin' | 'stdout' | 'stderr' | 'signal'>): Promise<number>;
}

/** A program: runs to its end and returns its exit status. It never throws for bad input; a throw is our own mistake. */
export type Program = (process: Process) => Promise<number>;

/** What completion knows of the shell it is asked in. */
export interface CompletionScope {
  cwd: string;
  env: ReadonlyMap<string, string>;
}

/** Completes a command line: the words before the cursor (the last one is being typed). Returns whole candidates for that last word. */
export type Completer = (words: string[], host: HostContext, place?: CompletionScope) => Promise<string[]>;
