/**
 * The terminal of one machine: a session of a shell while there is power. Without it what ran is over, a line says why, and keys go
 * nowhere; with power again there is a new prompt.
 */
import { t } from '@lingui/core/macro';
import { isDestructive } from '../cli/docker/destructive.ts';
import type { InputStream } from '../cli/process.ts';
import { whyNotWritable } from '../cli/shell/memory-files.ts';
import { resolvePath } from '../cli/shell/paths.ts';
import type { Shell } from '../cli/shell/shell.ts';
import { noteLine, TerminalSession, terminalLines } from '../cli/shell/terminal-session.ts';
import { utf8Bytes } from '../protocol/base64.ts';
import { type CommandRunner, completers } from './command-runner.ts';

export interface TerminalSize {
  columns: number;
  rows: number;
}

/** What a terminal has its surroundings do. */
export interface TerminalEvents {
  /** A command line is run. */
  command(source: string): void;
  /** The line at the prompt takes something away if it is run, or no longer does. */
  destructive?(isDestructive: boolean): void;
  /** What would this line do in this shell? */
  preview?(source: string, shell: Shell): void;
  /** Opens an editor in the page; absent where there is none. */
  edit?: InputStream['edit'];
}

const HIDE_CURSOR = '\x1b[?25l';
const SHOW_CURSOR = '\x1b[?25h';

export class HostTerminal {
  readonly host: string;
  readonly #runner: CommandRunner;
  readonly #write: (bytes: string) => void;
  #size: TerminalSize;
  /** Null while the machine has no power. */
  #session: TerminalSession | null = null;
  /** Simplified: bash would lose what was typed since it began; here the arrow keys still find it after a power cut. */
  #history: string[];

  readonly #on: TerminalEvents;
  #isDestructive = false;

  constructor(
    host: string,
    runner: CommandRunner,
    write: (bytes: string) => void,
    size: TerminalSize,
    power: boolean,
    on: TerminalEvents,
    history: readonly string[] = [],
  ) {
    this.#on = on;
    this.#history = [...history];
    this.host = host;
    this.#runner = runner;
    this.#write = write;
    this.#size = size;
    if (power) this.#begin();
    else this.#sayDark();
  }

  /** The machine's power now. */
  setPower(on: boolean): void {
    if (on === (this.#session !== null)) return;
    if (on) {
      this.#write(SHOW_CURSOR);
      this.#begin();
      return;
    }
    this.#session?.close();
    this.#session = null;
    this.#sayDark();
  }

  /** Keys and pastes. */
  input(data: string): void {
    this.#session?.input(data);
  }

  /** Types a command and presses Enter. */
  type(command: string): void {
    this.#session?.type(command);
  }

  /** A line was run in another host's terminal. */
  remember(line: string): void {
    if (this.#session) this.#session.remember(line);
    else this.#history.push(line);
  }

  /** Prints a line that is no command. */
  note(text: string): void {
    if (this.#session) this.#session.note(text);
    else this.#write(noteLine(text));
  }

  /** Prints a button's command or its output. */
  report(text: string): void {
    if (this.#session) this.#session.report(text);
    else this.#write(terminalLines(text));
  }

  /** A file that was dropped here is written where the shell is; a line says so. */
  drop(name: string, text: string): void {
    const shell = this.#session?.shell;
    if (!shell) return this.note(t`${name} was not written: ${this.host} has no power`);
    const { files } = shell.host;
    const path = resolvePath(shell.cwd, name);
    const why = whyNotWritable(files, path);
    const isThere = files.read(path) !== null;
    if (why === null) files.write(path, text);
    const size = t`${utf8Bytes(text).length} bytes`;
    this.note(
      why === null ? `${isThere ? t`replaced` : t`wrote`} ${path} (${size})` : t`${path} was not written: ${why}`,
    );
  }

  resize({ columns, rows }: TerminalSize): void {
    this.#size = { columns, rows };
    this.#session?.resize(columns, rows);
  }

  #begin(): void {
    const shell = this.#runner.createShell(this.host);
    if (!shell) throw new Error(`no host is named ${this.host}`);
    shell.history.push(...this.#history);
    this.#history = shell.history;
    this.#session = new TerminalSession(shell, completers, this.#write, this.#size.columns, this.#size.rows);
    this.#session.onCommand = (source) => this.#on.command(source);
    this.#session.openEditor = this.#on.edit;
    this.#session.onLine = (line) => this.#noteLine(line ?? '');
    const { preview } = this.#on;
    if (preview) this.#session.onPreview = (source) => preview(source, shell);
  }

  #noteLine(line: string): void {
    const isDestructiveNow = isDestructive(line);
    if (isDestructiveNow === this.#isDestructive) return;
    this.#isDestructive = isDestructiveNow;
    this.#on.destructive?.(isDestructiveNow);
  }

  #sayDark(): void {
    this.#noteLine('');
    this.#write(HIDE_CURSOR + noteLine(t`${this.host} has no power`));
  }
}
