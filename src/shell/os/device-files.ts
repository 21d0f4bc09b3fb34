/**
 * Overlays a host's files with `/dev/urandom` and the stream paths of `<(...)` and `>(...)`, such as `/dev/fd/63`.
 * Simplified: `<(...)` runs to completion before the command that reads its path starts. `< <(...)` does stream.
 */
import type { FileSystem, HostContext, OutputStream } from '../process.ts';
import { readRandomDevice } from './random-device.ts';

const LAST_DESCRIPTOR = 63;

export class DeviceFiles implements FileSystem {
  readonly #host: HostContext;
  readonly #files: FileSystem;
  readonly #texts = new Map<string, string>();
  readonly #outputs = new Map<string, { stream: OutputStream; written: string }>();

  constructor(host: HostContext) {
    this.#host = host;
    this.#files = host.files;
  }

  /** Gives a text a path. */
  addText(text: string): string {
    const path = this.#freePath();
    this.#texts.set(path, text);
    return path;
  }

  /** Gives a stream a path to write to. */
  addOutput(stream: OutputStream): string {
    const path = this.#freePath();
    this.#outputs.set(path, { stream, written: '' });
    return path;
  }

  close(path: string): void {
    this.#texts.delete(path);
    this.#outputs.delete(path);
  }

  #freePath(): string {
    for (let number = LAST_DESCRIPTOR; ; number = number > 10 ? number - 1 : number + LAST_DESCRIPTOR * 2) {
      const path = `/dev/fd/${number}`;
      if (!this.#texts.has(path) && !this.#outputs.has(path)) return path;
    }
  }

  read(path: string): string | null {
    if (path === '/dev/urandom' || path === '/dev/random') return readRandomDevice(this.#host);
    return this.#texts.get(path) ?? this.#outputs.get(path)?.written ?? this.#files.read(path);
  }

  write(path: string, text: string): void {
    const output = this.#outputs.get(path);
    if (!output) return this.#files.write(path, text);
    // An append rewrites the whole text, so only the new part is forwarded.
    output.stream.write(text.startsWith(output.written) ? text.slice(output.written.length) : text);
    output.written = text;
  }

  remove(path: string): boolean {
    return this.#files.remove(path);
  }

  isDirectory(path: string): boolean {
    return path === '/dev' || path === '/dev/fd' || this.#files.isDirectory(path);
  }

  makeDirectory(path: string): void {
    this.#files.makeDirectory(path);
  }

  list(path: string): string[] | null {
    return this.#files.list(path);
  }

  setModifiedAt(path: string, unixMs: number): void {
    this.#files.setModifiedAt?.(path, unixMs);
  }

  modifiedAt(path: string): number | null {
    return this.#files.modifiedAt?.(path) ?? null;
  }
}
