/**
 * Streams between programs: a pipe in memory, text to read, text to collect, a file to write.
 * A pipe is broken for its writer, as with SIGPIPE, when it writes and nobody can read any more.
 */
import type { CancelSignal } from '../../protocol/api.ts';
import type { FileSystem, InputStream, OutputStream } from '../process.ts';

/** An input that takes back what was read too far (`read` in a loop takes one line of a chunk). */
export interface ShellInput extends InputStream {
  unread(text: string): void;
}

/** What a pipe holds before its writer waits. */
const PIPE_CAPACITY = 65_536;

/** A file grows no larger than this: the disk is then full. */
const MAX_FILE = 64 * 1024 * 1024;

/** What `$(...)` collects at the most. */
const MAX_CAPTURE = 64 * 1024 * 1024;

/** Both ends of `|`. */
export class Pipe implements ShellInput, OutputStream {
  readonly isTerminal = false;
  readonly terminal = null;
  #text = '';
  #ended = false;
  #readerGone = false;
  #wake: (() => void) | null = null;
  #writers: (() => void)[] = [];
  #holders = 0;
  #isOver = false;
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
    this.#wake?.();
  }

  /** Resolves when the reader has caught up, or is gone: who writes without end must wait for it. */
  async whenReady(signal?: CancelSignal): Promise<void> {
    while (this.#text.length > PIPE_CAPACITY && !this.#readerGone && !signal?.aborted) {
      await new Promise<void>((resolve) => {
        const wake = (): void => {
          signal?.removeEventListener('abort', wake);
          resolve();
        };
        this.#writers.push(wake);
        signal?.addEventListener('abort', wake);
      });
    }
  }

  #wakeWriters(): void {
    for (const wake of this.#writers.splice(0)) wake();
  }

  /** One more writes to it: a job in the background of a stage. The result lets it go. */
  hold(): () => void {
    this.#holders++;
    return () => {
      this.#holders--;
      if (this.#holders === 0 && this.#isOver) this.end();
    };
  }

  /** The writer has ended: the reader gets what is left, then the end, once all others have ended, too. */
  end(): void {
    this.#isOver = true;
    if (this.#holders > 0) return;
    this.#ended = true;
    this.#wake?.();
  }

  /** The reader has ended. */
  closeReader(): void {
    this.#readerGone = true;
    this.#text = '';
    this.#wakeWriters();
  }

  async read(signal?: CancelSignal): Promise<string | null> {
    while (this.#text === '' && !this.#ended && !signal?.aborted) {
      await new Promise<void>((resolve) => {
        const wake = (): void => {
          this.#wake = null;
          signal?.removeEventListener('abort', wake);
          resolve();
        };
        this.#wake = wake;
        signal?.addEventListener('abort', wake);
      });
    }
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

/** Text that is all there: a file, a here document, `/dev/null`. */
export class TextInput implements ShellInput {
  readonly isTerminal = false;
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

/** What one program writes through, so that a program that was given up can no longer be heard. */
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
