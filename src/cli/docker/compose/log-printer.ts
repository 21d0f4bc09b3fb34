/**
 * Prints the logs of several containers, prefixing each line with its container's name in its own colour.
 * Source: `compose: cmd/formatter/logs.go, colors.go`.
 */
import type { OutputStream } from '../../../shell/process.ts';

/** Cyan, yellow, green, magenta, blue; then the same in bold. */
const COLORS = ['36', '33', '32', '35', '34', '36;1', '33;1', '32;1', '35;1', '34;1'];

export interface LogStyle {
  hasColor: boolean;
  hasPrefix: boolean;
}

export class LogPrinter {
  readonly #out: OutputStream;
  readonly #style: LogStyle;
  readonly #colors = new Map<string, string>();
  /** Each container's unfinished line. */
  readonly #partialLines = new Map<string, string>();
  #width = 0;

  constructor(out: OutputStream, style: LogStyle) {
    this.#out = out;
    this.#style = { ...style, hasColor: style.hasColor && out.terminal !== null };
  }

  /** Widens the prefix column to fit the name. */
  register(name: string): void {
    if (!this.#colors.has(name)) this.#colors.set(name, COLORS[this.#colors.size % COLORS.length]!);
    this.#width = Math.max(this.#width, name.length);
  }

  /** Writes a chunk of text, which may split lines anywhere. */
  write(name: string, text: string): void {
    const lines = ((this.#partialLines.get(name) ?? '') + text).split('\n');
    this.#partialLines.set(name, lines.pop()!);
    for (const line of lines) this.#out.write(`${this.#prefix(name)}${line}\n`);
  }

  /** Flushes a last line that has no newline. */
  finish(name: string): void {
    if (this.#partialLines.get(name)) this.write(name, '\n');
  }

  /** `web-1 exited with code 0` */
  status(name: string, text: string): void {
    this.#out.write(`${this.#colored(name, `${name} ${text}`)}\n`);
  }

  #prefix(name: string): string {
    return this.#style.hasPrefix ? this.#colored(name, `${name.padEnd(this.#width + 1)} | `) : '';
  }

  #colored(name: string, text: string): string {
    return this.#style.hasColor ? `\x1b[${this.#colors.get(name)}m${text}\x1b[0m` : text;
  }
}
