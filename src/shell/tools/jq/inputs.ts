/** Reads the inputs of a jq program from files or stdin, yielding each value as soon as it is complete. */

import type { ToolInput } from '../../../lib/text-tools/tool.ts';
import type { Process } from '../../process.ts';
import { openInputs } from '../tool-input.ts';
import { JsonReader, JsonTextError } from './json-reader.ts';
import { isArray, isObject, type Json } from './values.ts';

export interface InputOptions {
  /** Each line is a string (`-R`). */
  isRaw: boolean;
  /** All values form one array, or all lines one string (`-s`). */
  isSlurped: boolean;
  /** Each value is emitted as a series of events (`--stream`). */
  isStreamed: boolean;
}

export class JqInputs {
  /** A file could not be opened. */
  hasFailed = false;
  readonly #options: InputOptions;
  readonly #files: Iterator<ToolInput>;
  #current: ToolInput | null = null;
  readonly #reader = new JsonReader();
  #queue: Json[] = [];
  /** A parse error that follows the values in the queue. */
  #problem: JsonTextError | null = null;
  #lines = 0;
  #isOver = false;
  #hasSlurped = false;

  constructor(process: Process, names: readonly string[], options: InputOptions) {
    this.#options = options;
    this.#files = openInputs(process, names, (name, reason) => {
      // jq silently skips directories.
      if (reason !== 'Is a directory') process.stderr.write(`jq: error: Could not open file ${name}: ${reason}\n`);
      this.hasFailed = true;
    });
  }

  /** The file that is being read, or null for the standard input. */
  get fileName(): string | null {
    return this.#current && this.#current.name !== '-' ? this.#current.name : null;
  }

  /** Line feeds that were read in it so far. */
  get lineNumber(): number {
    return this.#lines;
  }

  /** The input position, as shown in errors. */
  get place(): string {
    return this.#current ? `${this.fileName ?? '<stdin>'}:${this.#lines}` : '<unknown>';
  }

  /** The next value; null at the end. Throws `JsonTextError`; nothing can be read after that. */
  async next(): Promise<{ value: Json } | null> {
    if (!this.#options.isSlurped) return this.#nextOne();
    if (this.#hasSlurped) return null;
    this.#hasSlurped = true;
    const values: Json[] = [];
    for (let one = await this.#nextOne(); one; one = await this.#nextOne()) values.push(one.value);
    return { value: this.#options.isRaw ? values.join('') : values };
  }

  async #nextOne(): Promise<{ value: Json } | null> {
    // After a read past the end there is no current position.
    if (this.#isOver && this.#queue.length === 0 && !this.#problem) this.#current = null;
    while (this.#queue.length === 0) {
      const problem = this.#problem;
      this.#problem = null;
      if (problem) throw problem;
      if (this.#isOver) return null;
      await this.#readLine();
    }
    return { value: this.#queue.shift()! };
  }

  #nextFile(): ToolInput | null {
    const { value, done } = this.#files.next();
    return done ? null : value;
  }

  async #readLine(): Promise<void> {
    this.#current ??= this.#nextFile();
    const line = await this.#current?.lines.next();
    if (line) {
      if (line.terminated) this.#lines++;
      const text = line.terminated ? `${line.text}\n` : line.text;
      if (this.#options.isRaw) this.#queue.push(this.#options.isSlurped ? text : line.text);
      else this.#enqueue(this.#reader.feed(text));
      return;
    }
    const next = this.#nextFile();
    if (next) {
      this.#current = next;
      this.#lines = 0;
      return;
    }
    this.#isOver = true;
    if (!this.#options.isRaw) this.#enqueue(this.#reader.end());
  }

  #enqueue(values: Generator<Json>): void {
    try {
      for (const value of values) this.#queue.push(...(this.#options.isStreamed ? eventsOf(value) : [value]));
    } catch (error) {
      if (!(error instanceof JsonTextError)) throw error;
      this.#problem = error;
      this.#isOver = true;
    }
  }
}

/**
 * Yields the `--stream` events of a value: each path with its leaf, and the last path again where an array or object
 * closes.
 */
function* eventsOf(value: Json, path: readonly Json[] = []): Generator<Json> {
  const entries: [Json, Json][] = isArray(value) ? [...value.entries()] : isObject(value) ? [...value] : [];
  if (entries.length === 0) return void (yield [path, value]);
  for (const [key, each] of entries) yield* eventsOf(each, [...path, key]);
  yield [[...path, entries.at(-1)![0]]];
}
