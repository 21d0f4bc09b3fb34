/**
 * The terminal of one host. It runs a shell session while the host has power. A power cut ends the session, and the
 * next one starts with the unfinished line. The user's keys come through `input`. A "typed" command is one that the
 * page enters for the user with `type`, as a Run button does; its output and exit status are recorded.
 */

import { t } from '@lingui/core/macro';
import { isDestructive } from '../../cli/docker/destructive.ts';
import { utf8Bytes } from '../../lib/base64.ts';
import { quoteForTrace } from '../../lib/text/quoting.ts';
import type { CancelSignal } from '../../protocol/api.ts';
import type { CommandFact } from '../../protocol/command-report.ts';
import { type CommandRunner, completers, type TypedCommand } from '../../sandbox/commands/command-runner.ts';
import { type ShellInterceptor, withFactListener } from '../../sandbox/commands/shell-route.ts';
import { whyNotWritable } from '../../shell/os/memory-files.ts';
import { parentOf, resolvePath } from '../../shell/os/paths.ts';
import type { EditedText, FileSystem } from '../../shell/process.ts';
import { restoreShell, type SavedShell, saveShell } from '../../shell/saved-shell.ts';
import { HOME, type Shell } from '../../shell/shell.ts';
import { type GuestCommand, noteLine, promptOf, TerminalSession, terminalLines } from '../../shell/terminal-session.ts';

export interface TerminalSize {
  columns: number;
  rows: number;
}

/** The terminals' callbacks into their simulation. */
export interface TerminalContext {
  hasPower(host: string): boolean;
  /** Without it, all commands run at the live end. */
  routeOf?(host: string): ShellInterceptor;
  /** There is output for `take`. */
  onOutput(): void;
  /** A command line is run, with `endpoint` as its `DOCKER_HOST`. Returns the listener for its end. */
  onCommand?(host: string, command: string, endpoint?: string): TerminalSession['onEnd'] | undefined;
  /** An editor or a drop has written a file. */
  onSaved?(host: string, file: { path: string; text: string }): void;
  /** The workspace has renamed or deleted a file, as `command` would. */
  onMoved?(host: string, command: string): void;
  /** The line at a host's prompt became destructive, or stopped being so. */
  onDestructive?(host: string, isDestructive: boolean): void;
  /** The user has asked for a preview of a command line. */
  onPreview?(typed: TypedCommand): void;
  /** A program opens a text in an editor; resolves when that is closed. */
  edit?(host: string, text: EditedText, signal: CancelSignal): Promise<number>;
}

/** An exit status, or why there is none. */
type CommandEnd = number | 'power-off' | 'refused';

/** The end of a typed command's output is kept, up to this many characters. */
const MAX_TYPED_OUTPUT = 50_000;
const HIDE_CURSOR = '\x1b[?25l';
const SHOW_CURSOR = '\x1b[?25h';

/**
 * Tells the page how a command that it typed has ended. It travels with the output, so it cannot overtake it.
 * A command that loses its host, or never starts, has a word in place of a status.
 * Source: FinalTerm's "command finished" sequence, which terminals do not display.
 */
const endMark = (command: string, status: CommandEnd): string =>
  `\x1b]133;D;${status};${encodeURIComponent(command)}\x07`;

/** Drops escape sequences and control characters, Enter among them. */
const printable = (data: string): string => data.replace(/\p{Cc}(?:\[[\d;]*[A-Za-z~])?/gu, '');

/** A service's progress bars fit. */
const MIN_GUEST_COLUMNS = 80;

const MAX_NAMED_FILES = 5;

export const withHome = (path: string): string => path.replace(/^~(?=\/|$)/, HOME);

/** Returns why a file and its missing parent folders cannot be created, or null if they can. */
function whyNotCreatable(files: FileSystem, path: string): string | null {
  let outermost = path;
  while (!files.isDirectory(parentOf(outermost)) && files.read(parentOf(outermost)) === null)
    outermost = parentOf(outermost);
  return whyNotWritable(files, outermost);
}

export class HostTerminal {
  readonly host: string;
  readonly #runner: CommandRunner;
  readonly #write: (bytes: string) => void;
  #size: TerminalSize;
  /** Null while the machine is powered off. */
  #session: TerminalSession | null = null;
  /** Simplified: bash would lose what was typed since it began; here the arrow keys still find it after a power cut. */
  #history: string[];

  readonly #context: TerminalContext;
  #isDestructive = false;
  /** The unfinished line. Without power, typing adds to it until another terminal or a new shell takes it over. */
  #draft = '';
  /** Without power, text that follows Enter joins the line as another command. */
  #lastTyped: 'text' | 'enter' | null = null;
  /** Gets the keys that were already on their way when the page moved to another host. */
  #successor: HostTerminal | null = null;
  /** The commands that the page has typed, until they start. */
  #queuedCommands: string[] = [];
  /** The command that the page has typed and that is running. */
  #runningTypedCommand: string | undefined;
  #lastLine = '';
  #typedOutput = '';
  #typedEnd: CommandEnd | undefined;
  #isEditUnsaved = false;
  /** The facts that the last command has reported. */
  readonly facts = new Set<CommandFact>();
  readonly #route: ShellInterceptor;

  constructor(
    host: string,
    runner: CommandRunner,
    write: (bytes: string) => void,
    size: TerminalSize,
    context: TerminalContext,
    history: readonly string[] = [],
    saved?: SavedShell,
  ) {
    this.#context = context;
    this.#history = [...history];
    this.host = host;
    this.#runner = runner;
    this.#write = write;
    this.#size = size;
    this.#route = withFactListener((fact) => this.facts.add(fact), context.routeOf?.(host));
    if (context.hasPower(host)) this.#startShell(saved);
    else this.#reportPowerOff();
  }

  setPower(on: boolean): void {
    if (on === (this.#session !== null)) return;
    if (on) {
      this.#write(SHOW_CURSOR);
      const draft = this.#draft;
      this.#successor = null;
      this.#startShell();
      this.#insert(draft);
      return;
    }
    this.#session?.close();
    this.#session = null;
    this.#lastTyped = this.#draft === '' ? null : 'text';
    if (this.#runningTypedCommand !== undefined) this.#markEnd(this.#runningTypedCommand, 'power-off');
    this.#runningTypedCommand = undefined;
    this.#refuse(this.#queuedCommands.splice(0));
    this.#reportPowerOff();
  }

  /** Keys and pastes. */
  input(data: string): void {
    this.#runner.clientStart.noteTyping();
    if (this.#session) this.#session.input(data);
    else if (this.#successor) this.#successor.#insert(this.#onOneLine(data));
    else {
      if (this.#draft === '' || data.includes('\r')) this.#reportPowerOff();
      this.#draft += this.#onOneLine(data);
    }
  }

  /** Joins typed lines with semicolons, so that nothing runs by itself once the text reaches a prompt. */
  #onOneLine(data: string): string {
    let text = '';
    for (const [index, line] of data.split('\r').map(printable).entries()) {
      if (index > 0 && this.#lastTyped !== null) this.#lastTyped = 'enter';
      if (line === '') continue;
      text += this.#lastTyped === 'enter' ? `; ${line}` : line;
      this.#lastTyped = 'text';
    }
    return text;
  }

  /** Puts the unfinished line at the prompt of `successor`. It is not run there, because it was meant for this host. */
  handOverTo(successor: HostTerminal): void {
    if (this.#session) return;
    successor.#insert(this.#draft);
    this.#draft = '';
    this.#successor = successor;
  }

  #insert(data: string): void {
    const text = printable(data);
    if (text !== '') this.#session?.input(text);
  }

  /** Types a command and presses Enter. */
  type(command: string): void {
    if (!this.#session) {
      this.#refuse([command]);
      return this.#reportPowerOff();
    }
    this.#runner.clientStart.noteTyping();
    this.#queuedCommands.push(command);
    this.#typedEnd = undefined;
    this.#session.type(command);
  }

  #refuse(commands: readonly string[]): void {
    for (const command of commands) this.#markEnd(command, 'refused');
  }

  #markEnd(command: string, end: CommandEnd): void {
    this.#typedEnd = end;
    this.#write(endMark(command, end));
  }

  /** The output of the last command that the page has typed. */
  get typedOutput(): string {
    return this.#typedOutput;
  }

  /** Whether the last command has opened an editor that saved nothing. */
  get isEditUnsaved(): boolean {
    return this.#isEditUnsaved;
  }

  #watchSaving(text: EditedText): EditedText {
    this.#isEditUnsaved = !text.readOnly;
    return {
      ...text,
      answer: (question) => {
        const answer = text.answer(question);
        if (question.ask !== 'save' || answer.ask !== 'save' || answer.failure !== null) return answer;
        this.#isEditUnsaved = false;
        const { host, path } = text.locate(question.name ?? text.name);
        this.#context.onSaved?.(host, { path, text: question.text });
        return answer;
      },
    };
  }

  /** Undefined while the command that the page has typed runs. */
  get typedEnd(): CommandEnd | undefined {
    return this.#typedEnd;
  }

  /** Presses Ctrl-C if a command is running, and its line begins as given. */
  interrupt(beginning = ''): void {
    if (this.running?.startsWith(beginning)) this.#session?.input('\x03');
  }

  /** The command line that has not ended yet. */
  get running(): string | null {
    return this.#session?.isBusy ? this.#lastLine : null;
  }

  get isReading(): boolean {
    return this.#session?.isReading ?? false;
  }

  /** Null without power, which has ended the shell. */
  get state(): SavedShell | null {
    return this.#session && saveShell(this.#session.shell);
  }

  adopt(saved: SavedShell): void {
    if (!this.#session) return;
    const { shell } = this.#session;
    const directory = shell.cwd;
    restoreShell(shell, saved);
    if (shell.cwd !== directory) this.#session.redrawPrompt();
  }

  get history(): readonly string[] {
    return this.#history;
  }

  /** A line was run in another host's terminal. */
  remember(line: string): void {
    if (this.#session) this.#session.remember(line);
    else this.#history.push(line);
  }

  /** Prints a note that is not a command. */
  note(text: string): void {
    if (this.#session) this.#session.note(text);
    else this.#write(noteLine(text));
  }

  /** Prints the command that a button stands for, and adds it to the history. */
  echo(command: string): void {
    this.report(promptOf(this.host, this.#session?.shell.promptDirectory ?? '~') + command);
    this.remember(command);
  }

  /** Shows a recorded command while it runs. Returns null where a display that it redraws would wrap, or cannot be shown. */
  showGuest(command: string): GuestCommand | null {
    return this.#size.columns >= MIN_GUEST_COLUMNS ? (this.#session?.showGuest(command) ?? null) : null;
  }

  /** Prints the output of a button's command. */
  report(text: string): void {
    if (this.#session) this.#session.report(text);
    else this.#write(terminalLines(text));
  }

  /** Writes a file below the shell's working directory, and prints a note. Returns an error message, or null. */
  drop(name: string, text: string): string | null {
    const { shell } = this;
    const path = shell ? resolvePath(shell.cwd, name) : name;
    const exists = shell?.host.files.read(path) !== null;
    const failure = this.writeFile(name, text);
    const size = utf8Bytes(text).length;
    this.note(failure ?? (exists ? t`Replaced ${path} (${size} bytes).` : t`Wrote ${path} (${size} bytes).`));
    return failure;
  }

  /** As `drop`, without a note. */
  writeFile(name: string, text: string): string | null {
    const { host, shell } = this;
    if (!shell) return t`${name} was not written: ${host} is powered off.`;
    const { files } = shell.host;
    const path = resolvePath(shell.cwd, name);
    const why = whyNotCreatable(files, path);
    if (why !== null) return t`${path} was not written: ${why}`;
    files.write(path, text);
    this.#context.onSaved?.(host, { path, text });
    return null;
  }

  /** Renames a file, or deletes it if `to` is null. Both paths are absolute. Returns why nothing was done, or null. */
  moveFile(path: string, to: string | null): string | null {
    const { host, shell } = this;
    if (!shell) return t`${path} was not changed: ${host} is powered off.`;
    const { files } = shell.host;
    const text = files.read(path);
    if (text === null) return t`${path} does not exist.`;
    let command = `rm ${quoteForTrace(path)}`;
    if (to !== null) {
      const why = files.read(to) === null ? whyNotCreatable(files, to) : 'File exists';
      if (why !== null) return t`${path} was not renamed to ${to}: ${why}`;
      const makesFolder = files.isDirectory(parentOf(to)) ? '' : `mkdir -p ${quoteForTrace(parentOf(to))} && `;
      command = `${makesFolder}mv ${quoteForTrace(path)} ${quoteForTrace(to)}`;
      files.write(to, text);
    }
    files.remove(path);
    this.#context.onMoved?.(host, command);
    return null;
  }

  /** Undefined without power. */
  get shell(): Shell | undefined {
    return this.#session?.shell;
  }

  /** As `drop`, for a text and a path that a lab sheet shows. */
  save(path: string, text: string): string | null {
    return this.drop(withHome(path), text.endsWith('\n') ? text : `${text}\n`);
  }

  /** Writes those of a lab sheet's files that the host does not have yet, and prints a note. Returns their number. */
  supply(texts: Readonly<Record<string, string>>): number {
    const shell = this.#session?.shell;
    if (!shell) return 0;
    const { files } = shell.host;
    const written: string[] = [];
    for (const [name, text] of Object.entries(texts)) {
      const path = resolvePath(shell.cwd, withHome(name));
      if (files.read(path) !== null || whyNotCreatable(files, path) !== null) continue;
      files.write(path, text);
      this.#context.onSaved?.(this.host, { path, text });
      written.push(name);
    }
    const names = written.slice(0, MAX_NAMED_FILES).join(', ') + (written.length > MAX_NAMED_FILES ? ', …' : '');
    if (written.length > 0) this.note(t`Supplied for the sheet: ${names}`);
    return written.length;
  }

  /** Returns a file by a path that a lab sheet shows, or null. */
  read(path: string): string | null {
    const shell = this.#session?.shell;
    return shell?.host.files.read(resolvePath(shell.cwd, withHome(path))) ?? null;
  }

  resize({ columns, rows }: TerminalSize): void {
    this.#size = { columns, rows };
    this.#session?.resize(columns, rows);
  }

  #startShell(saved?: SavedShell): void {
    const shell = this.#runner.createShell(this.host, undefined, this.#route);
    if (!shell) throw new Error(`no host is named ${this.host}`);
    if (saved) restoreShell(shell, saved);
    shell.history.push(...this.#history);
    this.#history = shell.history;
    // The first output after the shell has become idle shows that the page's command has ended.
    const write = (bytes: string): void => {
      if (this.#runningTypedCommand !== undefined && this.#session?.isBusy === false) {
        this.#markEnd(this.#runningTypedCommand, shell.state.lastStatus);
        this.#runningTypedCommand = undefined;
      }
      if (this.#runningTypedCommand !== undefined) this.#typedOutput += bytes;
      if (this.#typedOutput.length > 2 * MAX_TYPED_OUTPUT)
        this.#typedOutput = this.#typedOutput.slice(-MAX_TYPED_OUTPUT);
      this.#write(bytes);
    };
    const session = new TerminalSession(shell, completers, write, this.#size.columns, this.#size.rows);
    this.#session = session;
    this.#session.onCommand = (source) => {
      this.#lastLine = source;
      // The queue is dropped up to this command. A line that the user typed is not in it, and drops nothing.
      const index = this.#queuedCommands.indexOf(source);
      this.#runningTypedCommand = this.#queuedCommands.splice(0, index + 1).at(-1);
      if (this.#runningTypedCommand !== undefined) this.#typedOutput = '';
      this.#isEditUnsaved = false;
      this.facts.clear();
      session.onEnd = this.#context.onCommand?.(this.host, source, shell.env.get('DOCKER_HOST')) ?? (() => {});
    };
    this.#session.onDiscard = (commands) => {
      this.#queuedCommands = [];
      this.#refuse(commands);
    };
    const { edit } = this.#context;
    this.#session.openEditor = edit && ((text, signal) => edit(this.host, this.#watchSaving(text), signal));
    this.#draft = '';
    this.#session.onLine = (line) => {
      this.#draft = line ?? '';
      this.#noteLine(this.#draft);
    };
    this.#session.onPreview = (command) => this.#context.onPreview?.({ host: this.host, command, shell });
  }

  #noteLine(line: string): void {
    const isDestructiveNow = isDestructive(line);
    if (isDestructiveNow === this.#isDestructive) return;
    this.#isDestructive = isDestructiveNow;
    this.#context.onDestructive?.(this.host, isDestructiveNow);
  }

  #reportPowerOff(): void {
    this.#noteLine('');
    const { host } = this;
    this.#write(HIDE_CURSOR + noteLine(t`${host} is powered off. Start it to get a prompt.`));
  }
}
