/**
 * The text tools that hosts and containers share. A host's shell is asynchronous and the engine is not, so a tool is a
 * generator: it yields the promises of a host, and runs to its end at once in a container, which has none.
 *
 * Simplified: whatever their image, containers get GNU's options, and busybox's messages for a file that is missing.
 */
import type { OptionSpec, OptionsResult } from '../text/getopt.ts';

export type Later<T> = T | Promise<T>;
export type Steps<T> = Generator<Promise<unknown>, T, unknown>;
/** Returns the exit status. */
export type Tool = (process: ToolProcess) => Steps<number> | number;

export interface ToolProcess {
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
  parseOptions(tool: string, args: readonly string[], spec: OptionSpec): OptionsResult;
  /** Opens the operands lazily, or else stdin. `onMissing` receives the `strerror` text. */
  open(operands: readonly string[], onMissing: (name: string, reason: string) => void): Iterable<ToolInput>;
  /** To be called in every round of a loop that may be long. */
  pace(): Later<void> | null;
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

/** Exit status of a tool that Ctrl-C ended. */
export const INTERRUPTED = 130;
