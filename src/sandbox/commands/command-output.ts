/** Collects what a script's command prints, within a fixed amount of memory. */
import type { RunResult } from '../../protocol/worker-messages.ts';
import type { OutputStream } from '../../shell/process.ts';
import { Screen, withoutEscapes } from '../../shell/text/screen.ts';

/** The characters that are kept of each stream, and of the screen. */
const MAX_OUTPUT = 2 ** 20;
/** A single write can be far longer than the limit. */
const PIECE = 4096;

export class CommandOutput {
  readonly #screen: Screen;
  readonly #texts = { stdout: '', stderr: '' };
  #isTruncated = false;

  readonly #onOutput: (text: string) => void;

  constructor(columns: number, onOutput: (text: string) => void = () => {}) {
    this.#onOutput = onOutput;
    this.#screen = new Screen(columns);
  }

  /** Both streams are the terminal, so programs print what a user would see. */
  stream(name: 'stdout' | 'stderr'): OutputStream {
    const screen = this.#screen;
    return {
      closed: false,
      terminal: { columns: screen.columns, rows: screen.rowCount },
      write: (text) => {
        this.#onOutput(text);
        const room = MAX_OUTPUT - this.#texts[name].length;
        if (room > 0) this.#texts[name] += text.slice(0, room);
        let shown = 0;
        while (shown < text.length && screen.scrolledOut < MAX_OUTPUT) {
          // A piece must not end between the halves of a surrogate pair.
          const end = shown + PIECE + Number((text.codePointAt(shown + PIECE - 1) ?? 0) > 0xffff);
          screen.write(text.slice(shown, end));
          shown = end;
        }
        this.#isTruncated ||= text.length > room || shown < text.length;
      },
    };
  }

  read(): Pick<RunResult, 'stdout' | 'stderr' | 'truncated'> & { screen: string[] } {
    const { stdout, stderr } = this.#texts;
    return {
      screen: this.#screen.lines(),
      stdout: withoutEscapes(stdout),
      stderr: withoutEscapes(stderr),
      truncated: this.#isTruncated,
    };
  }
}
