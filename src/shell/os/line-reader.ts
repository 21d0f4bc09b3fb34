/** Splits a stream of arbitrary chunks into lines, yielding each as soon as it is complete. */
import type { Line } from '../../lib/text-tools/tool.ts';
import type { CancelSignal } from '../../protocol/api.ts';
import type { InputStream } from '../process.ts';
import type { ShellInput } from './streams.ts';

/** Reads one stream line by line. */
export class LineReader {
  #input: InputStream;
  #signal: CancelSignal | undefined;
  #rest = '';
  #scanned = 0;
  #ended = false;

  readonly #pace: (() => Promise<void> | null) | null;

  /** `pace` is called for each line, and awaited if it yields. */
  constructor(input: InputStream, signal?: CancelSignal, pace: (() => Promise<void> | null) | null = null) {
    this.#input = input;
    this.#signal = signal;
    this.#pace = pace;
  }

  async next(): Promise<Line | null> {
    const turn = this.#pace?.();
    if (turn) await turn;
    if (this.#signal?.aborted) return null;
    for (;;) {
      const newline = this.#rest.indexOf('\n', this.#scanned);
      if (newline >= 0) {
        const text = this.#rest.slice(0, newline);
        this.#rest = this.#rest.slice(newline + 1);
        this.#scanned = 0;
        return { text, terminated: true };
      }
      this.#scanned = this.#rest.length;
      if (this.#ended) return this.#last();
      const piece = await this.#input.read(this.#signal);
      if (piece === null) this.#ended = true;
      else this.#rest += piece;
    }
  }

  /** Returns whatever input is available, or null at the end. */
  async piece(): Promise<string | null> {
    const rest = this.#rest;
    this.#rest = '';
    this.#scanned = 0;
    return rest === '' ? this.#input.read(this.#signal) : rest;
  }

  /** Returns the text before the next `separator`, or the rest, or null at the end. A final newline is dropped. */
  async until(separator: string): Promise<string | null> {
    for (;;) {
      const turn = this.#pace?.();
      if (turn) await turn;
      const at = this.#rest.indexOf(separator);
      if (at >= 0) {
        const text = this.#rest.slice(0, at);
        this.#rest = this.#rest.slice(at + separator.length);
        this.#scanned = 0;
        return text;
      }
      if (this.#ended) {
        const text = this.#rest;
        this.#rest = '';
        return text === '' ? null : text.replace(/\n$/, '') === '' ? (text === '\n' ? '\n' : null) : text;
      }
      const piece = await this.#input.read(this.#signal);
      if (piece === null) this.#ended = true;
      else this.#rest += piece;
    }
  }

  #last(): Line | null {
    if (this.#rest === '') return null;
    const text = this.#rest;
    this.#rest = '';
    this.#scanned = 0;
    return { text, terminated: false };
  }

  /** Returns any read-ahead to the stream. */
  giveBack(): void {
    if (this.#rest !== '' && 'unread' in this.#input) (this.#input as ShellInput).unread(this.#rest);
    this.#rest = '';
    this.#scanned = 0;
  }
}

/** The whole rest of a stream. */
export async function readAll(input: InputStream, signal?: CancelSignal): Promise<string> {
  const pieces: string[] = [];
  for (;;) {
    const piece = await input.read(signal);
    if (piece === null) return pieces.join('');
    pieces.push(piece);
  }
}

/** Reads as a password prompt does. A terminal echoes nothing, not even Enter. */
export async function silently<Result>(input: InputStream, read: () => Promise<Result>): Promise<Result> {
  input.setSilent?.(true);
  try {
    return await read();
  } finally {
    input.setSilent?.(false);
  }
}
