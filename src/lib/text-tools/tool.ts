/**
 * The interface between the text tools (`grep`, `sed`, `sort` ...) and the simulated hosts and containers that run
 * them. A host's input is asynchronous and a container's is not, so a tool is a generator that writes `yield* wait(x)`
 * in place of `await x`. On a host it yields promises (`finishLater`). In a container it never yields, and runs to its
 * end at once (`finishNow`).
 *
 * Simplified: whatever their image, containers get GNU's options, and busybox's messages for a file that is missing.
 */
import { type Leniency, type OptionSpec, type ParsedOptions, parseOptions } from '../text/getopt.ts';

export type Later<T> = T | Promise<T>;
export type Steps<T> = Generator<Promise<unknown>, T, unknown>;
/** Returns the exit status. */
export type Tool = (process: ToolProcess) => Steps<number> | number;

export type ToolProcess = ToolEnvironment & ToolCall;

/** A host or a container, as a tool sees it. */
export interface ToolEnvironment {
  /** The name in front of its messages. */
  readonly name: string;
  readonly args: readonly string[];
  readonly stdin: { readonly isFile?: boolean };
  readonly stdout: ToolOutput;
  readonly stderr: Pick<ToolOutput, 'write'>;
  readonly signal: { readonly aborted: boolean };
  /** Paths are relative to the working directory. */
  readonly files: ToolFiles;
  /** Milliseconds since the Unix epoch. */
  readonly nowMs: number;
  readonly isBusybox: boolean;
  readonly leniency: Leniency;
  /** Opens the operands lazily, or else stdin. `onMissing` receives the `strerror` text. */
  open(operands: readonly string[], onMissing: (name: string, reason: string) => void): Iterable<ToolInput>;
  /** To be called in every round of a loop that may be long. */
  pace(): Promise<void> | null;
  /** Prints the data that is appended to these files, until the tool is interrupted. Some may not exist yet. */
  follow(names: readonly string[]): Later<void>;
}

export interface ToolOutput {
  write(text: string): void;
  readonly closed: boolean;
  readonly terminal: { columns: number } | null;
}

export interface ToolFiles {
  read(path: string): string | null;
  write(path: string, text: string): void;
  isDirectory(path: string): boolean;
  list(path: string): string[] | null;
}

/** A line without its newline; only the last one of a stream may lack it (`terminated: false`). */
export interface Line {
  text: string;
  terminated: boolean;
}

export interface ToolInput {
  name: string;
  lines: {
    next(): Later<Line | null>;
    /** Returns whatever input is available, or null at the end. */
    piece(): Later<string | null>;
    /** Returns any read-ahead to the stream. */
    giveBack(): void;
  };
  /** The rest as one text. */
  text(): Later<string>;
}

/** A tool's `await`. */
export function* wait<T>(value: Later<T>): Steps<T> {
  return value instanceof Promise ? ((yield value) as T) : value;
}

/** Runs steps to their end on a host. */
export async function finishLater<T>(steps: Steps<T>): Promise<T> {
  let step = steps.next();
  while (!step.done) step = steps.next(await step.value);
  return step.value;
}

/** Runs steps to their end in a container. */
export function finishNow<T>(steps: Steps<T>): T {
  const step = steps.next();
  if (!step.done) throw new Error('a container cannot wait for a promise');
  return step.value;
}

export function standardInput(process: ToolProcess): ToolInput {
  return [...process.open([], () => undefined)][0]!;
}

/** Reads an input by lines or, with `-z`, by NUL-terminated records. */
export function recordsOf(input: ToolInput, isZeroSeparated: boolean): () => Steps<Line | null> {
  if (!isZeroSeparated) return () => wait(input.lines.next());
  let parts: string[] | null = null;
  return function* () {
    parts ??= (yield* wait(input.text())).split('\0');
    const text = parts.shift();
    // There is no record after the last NUL.
    return text === undefined || (text === '' && parts.length === 0) ? null : { text, terminated: parts.length > 0 };
  };
}

/** Splits a text into lines, without an empty one after the last newline. */
export function splitLines(text: string): string[] {
  if (text === '') return [];
  return (text.endsWith('\n') ? text.slice(0, -1) : text).split('\n');
}

/** Writes `tool: message`, or a note as it is, and returns the status. */
export function fail(process: Pick<ToolProcess, 'stderr'>, tool: string, message: string, status = 1): number {
  process.stderr.write(message.startsWith('swarmscope:') ? `${message}\n` : `${tool}: ${message}\n`);
  return status;
}

/** Ends a tool from within one of its helpers. Whoever runs the tool catches it. */
export class ToolExit extends Error {
  readonly status: number;

  constructor(status: number) {
    super(`exit ${status}`);
    this.status = status;
  }
}

/** Adds the steps that all tools share to an environment. */
export function toolProcess<Environment extends ToolEnvironment>(environment: Environment): Environment & ToolCall {
  return Object.assign(new ToolCall(environment), environment);
}

class ToolCall {
  /** The status of the last error that the tool has reported, or 0. */
  status = 0;
  readonly #environment: ToolEnvironment;

  constructor(environment: ToolEnvironment) {
    this.#environment = environment;
  }

  /** Parses the tool's arguments. A wrong option ends the tool, with `errorStatus` or else 1. */
  parseOptions(spec: OptionSpec & { errorStatus?: number }, args = this.#environment.args): ParsedOptions {
    const parsed = parseOptions(this.#environment.name, args, spec, this.#environment.leniency);
    return parsed.ok ? parsed.options : this.giveUp(parsed.error.message, spec.errorStatus);
  }

  /** Like `open`, but it complains of the operands that are missing, as `describe` calls them. */
  inputs(operands: readonly string[], describe = (name: string): string => name): Iterable<ToolInput> {
    return this.#environment.open(operands, (name, reason) => this.complain(`${describe(name)}: ${reason}`));
  }

  /** Reports an error under the tool's name, and returns the status. The tool may go on. */
  complain(message: string, status = 1): number {
    this.status = fail(this.#environment, this.#environment.name, message, status);
    return status;
  }

  /** Complains, with GNU's hint at the help page. */
  usageError(message: string, status = 1): number {
    return this.complain(`${message}\nTry '${this.#environment.name} --help' for more information.`, status);
  }

  /** Complains, and ends the tool. */
  giveUp(message: string, status = 1): never {
    return this.exit(this.complain(message, status));
  }

  exit(status: number): never {
    throw new ToolExit(status);
  }
}

/** Exit status of a tool that Ctrl-C ended. */
export const INTERRUPTED = 130;
