/** Strips the prompt and the typed text from terminal output, so that goals match only what commands print. */

/** Bracketed paste is turned on for a prompt, which begins with the user's name in green. */
const PROMPT_BEGINS = ['\x1b[?2004h', '\x1b[1;32mdocker@'];
/** Bracketed paste is turned off for a command, and the prompt is erased to print something above it. */
const PROMPT_ENDS = ['\x1b[?2004l', '\r\x1b[J'];

const MARKS = new RegExp(
  `(${[...PROMPT_BEGINS, ...PROMPT_ENDS].map((mark) => mark.replace(/[[?]/g, '\\$&')).join('|')})`,
);

export class PromptFilter {
  /** The hosts whose terminals are not at a prompt. */
  readonly #printing = new Set<string>();

  /** Returns the part of `output` that commands have printed. It must get all of a host's output, in order. */
  filter(host: string, output: string): string {
    let kept = '';
    for (const piece of output.split(MARKS)) {
      if (PROMPT_BEGINS.includes(piece)) this.#printing.delete(host);
      else if (PROMPT_ENDS.includes(piece)) this.#printing.add(host);
      else if (this.#printing.has(host)) kept += piece;
    }
    return kept;
  }
}
