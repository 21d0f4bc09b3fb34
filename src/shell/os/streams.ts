/**
 * Streams between programs: in-memory pipes, fixed input, captured output and files. As with SIGPIPE, a pipe breaks
 * when it is written to after its reader is gone.
 */

import type { CancelSignal } from '../../protocol/api.ts';
import type { FileSystem, InputStream, OutputStream } from '../process.ts';
import { whenWoken } from './cancel.ts';

/** An input that can take back unread text, because `read` in a loop consumes one line of a chunk. */
export interface ShellInput extends InputStream {
  unread(text: string): void;
}

/** The amount that a pipe buffers before its writer waits. */
const PIPE_CAPACITY = 65_536;

/** The file size at which the disk counts as full. */
const MAX_FILE = 64 * 1024 * 1024;

/** The limit on the output that `$(...)` captures. */
const MAX_CAPTURE = 64 * 1024 * 1024;

/** Both ends of `|`. */
export class Pipe implements ShellInput, OutputStream {
  readonly isTerminal = false;
  readonly terminal = null;
  #text = '';
  /** True once all writers have finished. */
  #ended = false;
  #readerGone = false;
  #wakeReader: (() => void) | null = null;
  #waitingWriters: (() => void)[] = [];
  /** The writers that `hold` added and that have not finished. */
  #holders = 0;
  #wasEndCalled = false;
  #onBroken: () => void;

  constructor(onBroken: () => void) {
    this.#onBroken = onBroken;
  }

  get closed(): boolean {
    return this.#readerGone;
  }

  write(text: string): void {
    if (text === '') return;
    if (this.#readerGone) {
      this.#onBroken();
      return;
    }
    this.#text += text;
    this.#wakeReader?.();
  }

  /** Resolves when the reader has caught up or is gone. An endless writer must await it. */
  async whenReady(signal?: CancelSignal): Promise<void> {
    while (this.#text.length > PIPE_CAPACITY && !this.#readerGone && !signal?.aborted) {
      await whenWoken((wake) => this.#waitingWriters.push(wake), signal);
    }
  }

  #wakeWriters(): void {
    for (const wake of this.#waitingWriters.splice(0)) wake();
  }

  /** Adds a writer, such as a stage's background job. Returns the function that releases it. */
  hold(): () => void {
    this.#holders++;
    return () => {
      this.#holders--;
      if (this.#holders === 0 && this.#wasEndCalled) this.end();
    };
  }

  /**
   * Closes the write end. The reader gets the remaining text, and then end of input once all other writers have
   * finished.
   */
  end(): void {
    this.#wasEndCalled = true;
    if (this.#holders > 0) return;
    this.#ended = true;
    this.#wakeReader?.();
  }

  /** The reader has ended. */
  closeReader(): void {
    this.#readerGone = true;
    this.#text = '';
    this.#wakeWriters();
  }

  async read(signal?: CancelSignal): Promise<string | null> {
    while (this.#text === '' && !this.#ended && !signal?.aborted)
      await whenWoken((wake) => (this.#wakeReader = wake), signal);
    if (this.#text === '' || signal?.aborted) return null;
    const text = this.#text;
    this.#text = '';
    this.#wakeWriters();
    return text;
  }

  unread(text: string): void {
    this.#text = text + this.#text;
  }
}

/** Input whose text is known in advance: a file, a here document or `/dev/null`. */
export class TextInput implements ShellInput {
  readonly isTerminal: boolean = false;
  readonly isFile: boolean;
  #text: string;

  constructor(text: string, isFile = false) {
    this.#text = text;
    this.isFile = isFile;
  }

  async read(): Promise<string | null> {
    const text = this.#text;
    this.#text = '';
    return text === '' ? null : text;
  }

  unread(text: string): void {
    this.#text = text + this.#text;
  }
}

/** Collects what is written: `$(...)`, and tests. */
export class Capture implements OutputStream {
  readonly terminal: { columns: number; rows: number } | null;
  text = '';

  constructor(terminal: { columns: number; rows: number } | null = null) {
    this.terminal = terminal;
  }

  get closed(): boolean {
    return this.text.length > MAX_CAPTURE;
  }

  write(text: string): void {
    if (!this.closed) this.text += text;
  }
}

/** `/dev/null` for writers. */
export const nowhere: OutputStream = { closed: false, terminal: null, write: () => {} };

/** A file being written. */
export class FileOutput implements OutputStream {
  closed = false;
  readonly terminal = null;
  #files: FileSystem;
  #path: string;

  constructor(files: FileSystem, path: string, append: boolean) {
    this.#files = files;
    this.#path = path;
    if (!append || files.read(path) === null) files.write(path, '');
  }

  write(text: string): void {
    if (text === '' || this.closed) return;
    const before = this.#files.read(this.#path) ?? '';
    this.closed = before.length + text.length > MAX_FILE;
    if (!this.closed) this.#files.write(this.#path, before + text);
  }
}

/** Wraps a program's output, so that it can be cut off once the shell abandons the program. */
export class GuardedOutput implements OutputStream {
  #target: OutputStream;
  #cut = false;

  constructor(target: OutputStream) {
    this.#target = target;
  }

  get closed(): boolean {
    return this.#cut || this.#target.closed;
  }

  get terminal(): { columns: number; rows: number } | null {
    return this.#target.terminal;
  }

  hold(): () => void {
    return this.#target.hold?.() ?? (() => {});
  }

  async whenReady(signal?: CancelSignal): Promise<void> {
    await this.#target.whenReady?.(signal);
  }

  write(text: string): void {
    if (!this.#cut) this.#target.write(text);
  }

  cut(): void {
    this.#cut = true;
  }
}

/** A terminal at which nobody types. A program that reads it gets the end of input, as after Ctrl-D. */
export class UnattendedTerminal extends TextInput {
  override readonly isTerminal = true;

  constructor() {
    super('');
  }
}
