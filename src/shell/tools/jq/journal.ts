/** Keeps what a command's runs of jq have read and written, so that each run repeats the one before and then goes further. */
import { encodeUtf8 } from '../../../lib/decode-text.ts';
import { resolvePath } from '../../os/paths.ts';
import type { Process } from '../../process.ts';
import type { Surroundings } from './system-calls.ts';

/** Browsers and Node.js both have it, but this folder is compiled without the types of either. */
declare const TextDecoder: new (
  encoding: string,
  options: object,
) => { decode(bytes: Uint8Array, options: { stream: boolean }): string };

const STDERR = 2;

export class Journal {
  readonly #process: Process;
  readonly #startedAt: number;
  /** The pieces of stdin, each with the time that jq sees once it has read it. Null is the end. */
  readonly #input: { bytes: Uint8Array | null; at: number }[] = [];
  readonly #files = new Map<string, ReturnType<Surroundings['file']>>();
  /** The number of writes that have been passed on. */
  #writes = 0;
  readonly #outputs;
  #unsent: { descriptor: number; text: string }[] = [];

  constructor(process: Process) {
    this.#process = process;
    this.#startedAt = process.host.clock.now();
    this.#outputs = [process.stdout, process.stderr].map((stream) => ({
      stream,
      decoder: new TextDecoder('utf-8', { ignoreBOM: true }),
    }));
  }

  /** Null ends the input. */
  addInput(text: string | null): void {
    if (text !== '')
      this.#input.push({ bytes: text === null ? null : encodeUtf8(text), at: this.#process.host.clock.now() });
  }

  /** Returns the surroundings for another run from the start. */
  rewind(): Surroundings {
    const { args, env, cwd, stdin } = this.#process;
    let [pieces, writes, now] = [0, 0, this.#startedAt];
    return {
      args,
      env: Array.from(env, ([name, value]) => `${name}=${value}`),
      cwd,
      now: () => now,
      isTerminal: (descriptor) =>
        descriptor === 0 ? stdin.isTerminal : this.#output(descriptor).stream.terminal !== null,
      file: (path) => this.#file(resolvePath(cwd, path)),
      readInput: () => {
        const piece = this.#input[pieces];
        if (!piece) return 'later';
        if (piece.bytes) pieces++;
        now = piece.at;
        return piece.bytes;
      },
      write: (descriptor, bytes) => {
        if (++writes > this.#writes) this.#record(descriptor, bytes);
      },
    };
  }

  /** Passes on what the last run has added to the output. */
  flush(): void {
    for (const { descriptor, text } of this.#unsent.splice(0)) this.#output(descriptor).stream.write(text);
  }

  #output(descriptor: number) {
    return this.#outputs[descriptor === STDERR ? 1 : 0]!;
  }

  #record(descriptor: number, bytes: Uint8Array): void {
    this.#writes++;
    const text = this.#output(descriptor).decoder.decode(bytes, { stream: true });
    const last = this.#unsent.at(-1);
    if (last?.descriptor === descriptor) last.text += text;
    else this.#unsent.push({ descriptor, text });
  }

  #file(path: string): ReturnType<Surroundings['file']> {
    if (!this.#files.has(path)) {
      const { files } = this.#process.host;
      const text = files.read(path);
      this.#files.set(path, text !== null ? encodeUtf8(text) : files.isDirectory(path) ? 'directory' : null);
    }
    return this.#files.get(path) ?? null;
  }
}
