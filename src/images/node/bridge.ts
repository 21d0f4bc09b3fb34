/**
 * The contract between the host, which is a container's process in the engine, and the guest, which is the script that
 * makes QuickJS look like Node.js. The guest reaches nothing but these calls. Both directions are synchronous.
 *
 * The guest's script runs once, before any container exists, and that memory is the start of every process. So while it
 * loads, it makes no call and reads no clock. It takes `globalThis.native`, and sets `globalThis.guest`. The host then
 * deletes both. `Date` (in UTC) and `Math.random` already follow the engine.
 */

import type { Bytes } from '../../lib/bytes.ts';
import type { CodeLine, RequestLines } from '../../protocol/code-lines.ts';
import type { CallAnswer, CallEnd, CallFailure, CallRequest } from '../../protocol/network-call.ts';

/** `globalThis.native`. */
export interface Native {
  /** Makes one of the `HostCalls`. `args` is a JSON array, and the result is JSON too, unless it is undefined. */
  call(name: keyof HostCalls, args: string): string | undefined;
  /** Runs a script and returns its last value. Stack traces and syntax errors name `file`. */
  evaluate(source: string, file: string): unknown;
  /** Runs an ES module, and returns a promise of its namespace. Imports go through `resolveModule` and `loadModule`. */
  evaluateModule(source: string, file: string): Promise<unknown>;
  /** Runs `library[name]` of the guest's bundle as the script `node:NAME`, and returns its last value. */
  library(name: string): unknown;
  /** `algorithm` is md5, sha1, sha224, sha256, sha384 or sha512. Text is hashed as UTF-8. */
  hash(algorithm: string, data: Uint8Array | string): Uint8Array;
  /** Takes `KeySettings` as JSON. */
  deriveKey(settings: string): Uint8Array;
  /** `salt` is the beginning of a hash of bcrypt, with its cost. Returns the whole hash. */
  bcrypt(password: string, salt: string): string;
  /** Takes `TranspileSettings` as JSON, and returns `Transpiled` as JSON. Every line keeps its number. */
  transpile(settings: string, source: string): string;
  /** Takes `InstrumentSettings` as JSON, and returns `Instrumented` as JSON. */
  instrument(settings: string, source: string): string;
  /** Runs a function whose instructions take no time. It must call none of the program's code. */
  unmetered<Result>(work: () => Result): Result;
  /** Returns QuickJS's class of an object, such as `Object`, `Map` or `Proxy`, without touching it. */
  classOf(value: object): string;
  /** Runs promise jobs until none is left, or one throws. Nothing else runs them, so the guest owns the event loop. */
  runJobs(): void;
  /** Inspects a promise without handling it. */
  promiseState(promise: Promise<unknown>): 'pending' | 'fulfilled' | 'rejected';
  promiseResult(promise: Promise<unknown>): unknown;
}

export type ClientScripts = Readonly<Record<string, () => string>>;

/** The guest's scripts. `boot` runs first, and asks for the others as it needs them. */
export interface GuestBundle {
  boot: string;
  library: Readonly<Record<string, string>>;
  /** Further scripts, which may have to be downloaded first. */
  clients?: ClientScripts;
}

/** The password and the salt are in hexadecimal. */
export type KeySettings = { password: string; salt: string; length: number } & (
  | { kind: 'pbkdf2'; algorithm: string; rounds: number }
  | { kind: 'scrypt'; N: number; r: number; p: number }
);

/** The options of Sucrase that turn TypeScript into JavaScript. */
export interface TranspileSettings {
  toCommonJs?: boolean;
  keepUnusedImports?: boolean;
  disableESTransforms?: boolean;
  enableLegacyTypeScriptModuleInterop?: boolean;
}

export type Transpiled = { code: string } | { error: string };

export interface InstrumentSettings {
  /** The probes name a line by its number plus this one. */
  firstSite: number;
  isModule: boolean;
}

export interface Instrumented {
  code: string;
  digest: number;
  /** QuickJS places a call at its last argument. For the later lines of a long call, this has the line of its name. */
  callLines: Record<number, number>;
  /**
   * By line, how much has been inserted before which column of the source, and the column that a position within it stands
   * for. Like QuickJS, it counts bytes from 1.
   */
  shifts: Record<number, [column: number, length: number, within: number][]>;
}

/** `globalThis.guest`. These are called without `this`. */
export interface Guest {
  /** Handles a `GuestEvent`, given as JSON, with all ticks and jobs that follow. An escaping error counts as our fault. */
  deliver(event: string): void;
  /** Loads a module before any process exists. Of all calls, only `installed`, `packageFolder` and `now` are answered, and `Math.random` is constant. */
  preload(specifier: string): void;
  /** Returns the name of the module that `importer` means. What it throws reaches the importer. */
  resolveModule(importer: string, specifier: string): string;
  /** Returns the source of an ES module. It is asked once for each name. */
  loadModule(name: string): string;
  /** Returns the program's `Variable[]` as JSON. It makes no call, but changes the memory, so ask a copy. */
  describeVariables(): string;
  /** Called when a promise is rejected without a handler, and again with `isHandled` if it gets one. */
  rejected(promise: Promise<unknown>, reason: unknown, isHandled: boolean): void;
}

export type FileError = 'ENOENT' | 'EACCES' | 'EISDIR' | 'ENOTDIR' | 'EEXIST' | 'EROFS' | 'EBUSY' | 'ENOSPC' | 'EIO';

export type FileResult<Value> = { value: Value; error?: undefined } | { error: FileError };

export interface FileStatus {
  isFolder: boolean;
  /** In bytes. */
  size: number;
  /** The permission bits. */
  mode: number;
  uid: number;
  gid: number;
  /** Milliseconds since the Unix epoch. */
  modifiedMs: number;
  isWritable: boolean;
  /** The path without symbolic links. */
  realPath: string;
}

/** `protocol` is `text` for all but HTTP, and the fields of HTTP are then empty. */
export type Message = Pick<CallRequest, 'protocol' | 'method' | 'path' | 'host' | 'headers' | 'body' | 'keepAlive'> & {
  /** Opens a stream, which is a held connection for bytes. */
  connectOnly?: true;
  /** The bytes that a socket reads. */
  bytes?: Bytes;
};

/** `status` is 0 in a text protocol. Several values of one header are separated by a newline. On a stream, `body` has bytes. */
export type Reply = Pick<CallAnswer, 'status' | 'headers' | 'body'>;

/** Times are in seconds. What is absent comes from the system. */
export interface ProbeSettings {
  idle?: number;
  interval?: number;
  count?: number;
}

export interface ConnectSettings {
  /** Keeps the connection after the answer, for `send` and for what the server pushes. */
  hold?: boolean;
  /** For the first exchange. The default is one minute. */
  timeoutMs?: number;
  /** Speaks TLS. */
  tls?: boolean;
}

/** What the guest can ask of its container. Files and bodies are text. Paths are absolute. */
export interface HostCalls {
  write(stream: 'stdout' | 'stderr', text: string): void;
  /** Ends the process and does not return. The guest also calls it when its event loop has nothing left to wait for. */
  exit(code: number): void;
  /** Notes in the log that we lack something, such as `fs.watch`, and that it is not the user's error. Once for each. */
  gap(what: string): void;
  /** Says that one of the user's files is loaded, by `Instrumented.digest`. It only observes. */
  reportFile(digest: number): void;
  /** Says whether the program has a listener for a signal, such as `SIGTERM`, or for `stdin`. The host does the rest. */
  listens(name: string, isListening: boolean): void;
  /** Delivers `wake` after this time, at least 1 ms. It cannot be cancelled, so ask only for the earliest timer. */
  wakeIn(delayMs: number): void;
  /** As `Date.now()`, with fractions. It advances during a long computation, so a busy wait ends. */
  now(): number;
  /** Returns that many bytes from the engine's chance, in hexadecimal. */
  randomBytes(count: number): string;
  /** Returns the bytes that the JavaScript heap uses, and the container's limit or else the host's memory. */
  memory(): { used: number; total: number };
  /** Returns the microseconds for which the process has computed. */
  cpuTime(): number;
  /** The host's processors, kernel, load and memory, as `node:os` reports them. */
  system(): {
    cpus: number;
    release: string;
    uptimeSeconds: number;
    load: number;
    totalBytes: number;
    freeBytes: number;
  };
  /** Without the loopback. Addresses have a mask length. */
  interfaces(): { name: string; address: string; mac: string }[];

  readFile(path: string): FileResult<string>;
  writeFile(path: string, text: string, append: boolean): FileResult<null>;
  stat(path: string): FileResult<FileStatus>;
  list(path: string): FileResult<string[]>;
  makeFolder(path: string, recursive: boolean): FileResult<null>;
  remove(path: string, recursive: boolean): FileResult<null>;
  /** Returns the version range of a package that is installed for the code in this folder, such as `^5.1.0`, or null. */
  installed(name: string, folder: string): string | null;
  /** Returns the folder of that package if it has come from the project's own `node_modules`, or null. */
  packageFolder(name: string, folder: string): string | null;

  /** Returns false if the port is in use. */
  listen(port: number, address: string): boolean;
  /** Says which line has opened the port. It only observes. */
  reportListener(port: number, line: CodeLine): void;
  unlisten(port: number): void;
  /** From now on, the messages for this port have `bytes`. */
  readBytes(port: number): void;
  /** Answers a `request`, once. */
  respond(connection: number, reply: Reply): void;
  /** Sends bytes to the client of a `request`, at any time. Each `request` needs one such call, be it without bytes. */
  writeBack(connection: number, bytes: Bytes): void;
  /** Says where the user's code is with a `request`. It only observes. */
  reportLines(connection: number, lines: RequestLines): void;
  /** Drops the connection of a `request`. */
  hangUp(connection: number): void;

  /**
   * Opens a connection to a name or an address and sends the first message. The guest chooses an `id` that it has not
   * used before. One `answer` or `failure` follows.
   */
  connect(id: number, host: string, port: number, message: Message, settings: ConnectSettings): void;
  /**
   * Sends a further message on a held connection, at any time. Messages wait for their turn, and each gets its `answer`
   * in order. After `failure` or `closed`, the connection is gone, and nothing more comes for it.
   */
  send(id: number, message: Message): void;
  /** Sends bytes on a stream, once its opening is answered. The server's bytes come as `chunk`. */
  writeOut(id: number, bytes: Bytes): void;
  /** Asks for one `drained`, once the server has taken bytes again. */
  awaitDrain(id: number): void;
  /** Sends a FIN after those bytes. `closed` follows. */
  end(id: number): void;
  /** Turns TCP's keep-alive on, or with null, off. `id` is a stream's own, or for a server that of its `request`. */
  keepAlive(id: number, side: 'client' | 'server', probes: ProbeSettings | null): void;
  /** Ends or aborts a connection. Nothing more comes for it. */
  close(id: number): void;
  /** Says which line makes the calls on a connection, from its opening or its next message on. It only observes. */
  reportCaller(id: number, line: CodeLine | null): void;
  /** Resolves a name. One `resolved` follows. */
  lookUp(id: number, name: string): void;
}

export type FileCalls = Pick<HostCalls, 'readFile' | 'writeFile' | 'stat' | 'list' | 'makeFolder' | 'remove'>;

/** The first event of a process. */
export interface Start {
  kind: 'start';
  /** A file as typed but absolute, which may lack its extension or be a folder. Or the source of `-e` or `-p`, or a tool that the guest plays. */
  main: { file: string } | { source: string; prints: boolean } | { tool: 'tsc' | 'rimraf' };
  /** The words after the file or the source. */
  args: string[];
  /** Node's own options, each as one word, such as `--env-file=.env`, `--require=dotenv/config`, `--input-type=module`. `--typescript=tsx` names the tool that runs it. */
  options: string[];
  env: Record<string, string>;
  cwd: string;
  hostname: string;
  pid: number;
  user: { name: string; uid: number; gid: number };
  /** As `process.version`, from the image's tag. */
  version: string;
  /** As `process.arch`. */
  arch: string;
  isTty: boolean;
}

export type GuestEvent =
  | Start
  | { kind: 'wake' }
  /** `name` is such as `SIGTERM`. It comes only while `listens` names it. */
  | { kind: 'signal'; name: string }
  /** Null is the end of stdin. It comes only while `listens` names `stdin`. */
  | { kind: 'input'; text: string | null }
  | { kind: 'request'; connection: number; port: number; peer: CallEnd; message: Message; hold: boolean }
  /** The client of a `request` has left. */
  | { kind: 'hung-up'; connection: number }
  | { kind: 'answer'; id: number; reply: Reply; remote: CallEnd; local: CallEnd }
  /** `remote` is null if the name was not resolved. */
  | { kind: 'failure'; id: number; reason: CallFailure; remote: CallEnd | null }
  /** The server has pushed data on a held connection. */
  | { kind: 'chunk'; id: number; body: string }
  | { kind: 'drained'; id: number }
  /** The server has closed a held connection. */
  | { kind: 'closed'; id: number }
  /** No address means that the name was not found. `isTemporary` is `EAI_AGAIN`. */
  | { kind: 'resolved'; id: number; addresses: readonly string[]; isTemporary: boolean };
