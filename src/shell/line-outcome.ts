/** Reads from a command line's status and output how it has failed. Reports are shared, so they quote none of the user's text. */
import { programMismatchIn } from '../docker/program-mismatch.ts';
import { suggestSpellings } from '../lib/spelling-suggestions.ts';
import type { CommandError } from '../protocol/command-report.ts';
import type { OutputStream } from './process.ts';

const KEPT_OUTPUT = 600;
const STANDARD_PHRASE =
  /not (be )?simulated|command not found|executable file not found|No such file or directory|NXDOMAIN|Name or service not known|bad address|(?<=bash: .*)syntax error/;

/** Ctrl-C, Ctrl-Z and `kill` are no failures. */
const isOfSignal = (exit: number): boolean => exit > 128 && exit < 160;

export class LineOutcome {
  #output = '';

  /** Returns the stream that the line has to write to. */
  watch(stream: OutputStream): OutputStream {
    return {
      write: (text) => {
        this.#output = (this.#output + text.slice(-KEPT_OUTPUT)).slice(-KEPT_OUTPUT);
        stream.write(text);
      },
      get closed() {
        return stream.closed;
      },
      get terminal() {
        return stream.terminal;
      },
      ...(stream.whenReady && { whenReady: stream.whenReady.bind(stream) }),
      ...(stream.hold && { hold: stream.hold.bind(stream) }),
    };
  }

  /** A silent status of 1 is an answer, as from `grep` or `test`. `commands` lists the names that the shell can run. */
  error(exit: number, commands: () => string[]): CommandError | null {
    if (exit === 0 || isOfSignal(exit) || (exit === 1 && this.#output === '')) return null;
    const ending = this.#output.trimEnd().split('\n').slice(-3);
    const message = ending.map((line) => STANDARD_PHRASE.exec(line)?.[0]).findLast(Boolean) ?? '';
    const word = /(\S+): command not found$/.exec(ending.at(-1) ?? '')?.[1] ?? '';
    const [form, another] = suggestSpellings(word, commands());
    const isTypo = form !== undefined && form !== word && another === undefined;
    const mismatch = programMismatchIn(this.#output);
    return {
      message,
      exit,
      ...(mismatch && { mismatch }),
      ...(isTypo && { misfit: { is: 'command', word, form, isSimilar: true } }),
    };
  }
}
