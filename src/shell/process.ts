/**
 * The interface between the shell and its programs: arguments, streams, a terminal, the daemon and virtual time. It
 * mirrors a Unix process, so `docker`, `grep` and `sleep` are all ordinary programs and pipes can connect any two.
 * Source of the convention: POSIX utilities; exit statuses as in `bash` (130 after Ctrl-C).
 */

import type { ApiClient, CancelSignal, VirtualClock } from '../protocol/api.ts';
import type { CommandFact } from '../protocol/command-report.ts';
import type { EditorAnswer, EditorDocument, EditorQuestion } from '../protocol/editor.ts';
import type { TraceEvent } from '../protocol/events.ts';
import type { EngineSettings, Fault } from '../protocol/faults.ts';
import type { ClosedPort, Firewall } from '../protocol/firewall.ts';
import type { NfsServer } from '../protocol/host-files.ts';
import type { NetworkClient } from '../protocol/network-call.ts';
import type { WordHelp } from '../protocol/word-help.ts';

/** A program's output. `write` never blocks. A broken pipe sets `closed`, and writers should then stop. */
export interface OutputStream {
  write(text: string): void;
  readonly closed: boolean;
  /** Pipes only. Resolves when the reader has caught up. An endless writer awaits it periodically. */
  whenReady?(signal?: CancelSignal): Promise<void>;
  /** Pipes only. Keeps the pipe open after its first writer ends, until the returned function is called. */
  hold?(): () => void;
  /** Columns and rows if this stream is the terminal itself; null for pipes and files. */
  readonly terminal: { columns: number; rows: number } | null;
}

/** A program's input. */
export interface InputStream {
  /** The next piece of text, or null at the end. Resolves to null at once when `signal` is aborted. */
  read(signal?: CancelSignal): Promise<string | null>;
  /** True if the input is the terminal. */
  readonly isTerminal: boolean;
  /** True for a redirected file. `wc` sizes its columns by the file's size. */
  readonly isFile?: boolean;
  /**
   * Terminals only. In raw mode, keys (including Ctrl-C) are read as typed and not echoed, until it is reset or the
   * program exits.
   */
  setRaw?(isRaw: boolean): void;
  /** Terminals only. While it is silent, keys are not echoed, and what is read counts as private. */
  setSilent?(isSilent: boolean): void;
  /**
   * Terminals in a page only. Opens a text in the page's editor, and resolves to the editor's exit status when it
   * closes.
   */
  edit?: ((text: EditedText, signal: CancelSignal) => Promise<number>) | undefined;
}

/** A document in the editor, with the handler for the editor's requests. */
export interface EditedText extends Omit<EditorDocument, 'id' | 'host' | 'place'> {
  answer(question: EditorQuestion): EditorAnswer;
  /** Returns where the text goes if it is saved under this name. After `ssh`, that is another host. */
  locate(name: string): { host: string; path: string };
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
  /** Overrides the modification time, for `touch -d`. */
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
  /** Resolves when a `docker` command may send its first request. Null or absent if it may at once. */
  startClient?(command: string, signal: CancelSignal): Promise<void> | null;
  /** Reports to the terminal that the simulator has faked something. Absent where no terminal listens. */
  report?(fact: CommandFact): void;
  /** Registers a running command, which `stop` ends. Returns the function to call at its end. */
  watchCommand?: ((stop: (reason: string) => void) => () => void) | undefined;
  /** Limits how much work a program does per unit of virtual time. The shell that runs the program sets it. */
  throttle?: { charge(slices: number, now: number): number };
  /** As `uname -m` prints it. Absent means `x86_64`. */
  architecture?(): string | undefined;
  /** All simulated machines, including this one, for `docker-machine`. Absent for a standalone host. */
  machines?: readonly Machine[];
  /** Creates a machine. Returns the error, or null. Absent for a standalone host. */
  createMachine?: ((order: MachineRequest) => string | null) | undefined;
}

/** The specification of a new machine. */
export interface MachineRequest {
  name: string;
  cpus: number;
  memoryBytes: number;
  /** As `uname -m` prints it. */
  architecture?: string;
  /** The daemon's settings, and the text of the `daemon.json` that holds them. */
  engine?: { settings: EngineSettings; file: string };
}

/** The state of a machine's firewall and links. */
export interface MachineNetwork {
  closedPorts: readonly ClosedPort[];
  /** The machines whose packets do not reach this one. */
  cutFrom: readonly Pick<Machine, 'name' | 'address'>[];
  cutTo: readonly Pick<Machine, 'name' | 'address'>[];
  /** The quality of the worst link to another host. `loss` is between 0 and 1. */
  quality: { delayMs: number; loss: number };
}

/** A machine as managed from outside: its power, its daemon's TCP API and remote login. */
export interface Machine {
  name: string;
  address: string;
  /** The daemon's API for a client on another host, regardless of the network between them. */
  api: ApiClient;
  /** False if the machine exists only on another branch of the simulation. */
  exists(): boolean;
  state(): { power: boolean; daemon: 'running' | 'starting' | 'stopped'; cable: boolean };
  /** Performs the action. Returns the error, or null. */
  act(what: 'power-on' | 'power-off' | 'daemon-stop' | 'machine-remove'): string | null;
  /** Injects or repairs a fault, as the machine's superuser could. Returns the error, or null. */
  inject(fault: Fault): string | null;
  setFirewall(firewall: Firewall): void;
  /** Deletes one of Docker's bridge devices. The daemon must be stopped. */
  deleteBridge(device: string): void;
  /** Returns the machine's NFS server, or null if it was never used. */
  nfsServer(): NfsServer | null;
  setNfsServer(server: NfsServer): void;
  /** Returns the machine's closed ports and cut links, whoever caused them. */
  network(): MachineNetwork;
  /** Returns the retained events that happened on the machine, oldest first, with the time of its clock. */
  events(): { event: TraceEvent; unixMs: number }[];
  /** Starts or restarts the daemon with these settings. Returns the error, or null. */
  startDaemon(engine: EngineSettings): string | null;
  /** Returns the machine's files, for `scp`. */
  files(): FileSystem;
  /** Runs a command line in a new shell on the machine, as `ssh HOST COMMAND` does. */
  run(commandLine: string, streams: Pick<Process, 'stdin' | 'stdout' | 'stderr' | 'signal'>): Promise<number>;
  /** Opens an interactive session that draws through `write`. Its `left` resolves with the exit status. */
  logIn(
    write: (bytes: string) => void,
    size: { columns: number; rows: number },
    edit?: InputStream['edit'],
  ): RemoteTerminal;
}

/** The local end of a terminal on another machine. */
export interface RemoteTerminal {
  input(data: string): void;
  left: Promise<number>;
  close(): void;
}

/** The environment of a running program. */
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
  /**
   * Declares that the program cleans up after Ctrl-C, so the shell must wait for it. Absent if the caller does not
   * wait.
   */
  finishAfterInterrupt?(): void;
  /** Runs a command line in a subshell: awk's `system`, `find -exec`. Absent where there is no shell. */
  run?(commandLine: string, streams: Pick<Process, 'stdin' | 'stdout' | 'stderr' | 'signal'>): Promise<number>;
}

/**
 * A program runs to completion and returns its exit status. It never throws for bad input, so an exception is a bug.
 */
export type Program = (process: Process) => Promise<number>;

/** The shell state that completers can see. */
export interface CompletionScope {
  cwd: string;
  env: ReadonlyMap<string, string>;
}

export interface Completer {
  /** Returns the candidates for the last of `words`, which are those before the cursor. */
  (words: string[], host: HostContext, scope?: CompletionScope): Promise<string[]>;
  /** Returns the help for the last of `words`, if that is a subcommand or a flag. The first is the program's name. */
  describe?(words: readonly string[], host: HostContext): Promise<WordHelp[]>;
}
