/**
 * One host's terminal session: a prompt with line editing and the commands run from it, over a byte stream to and from
 * an xterm. Input typed during a command waits until the command reads it, or until the next prompt.
 */

import { parseShell } from '../lib/shell/syntax.ts';
import type { CancelSignal } from '../protocol/api.ts';
import { type Printed, printedKind } from '../protocol/lecture-note.ts';
import { type Completions, commonPrefix, completeLine, displayNames, writeWord } from './line-editor/completion.ts';
import { describedPages } from './line-editor/described-list.ts';
import { type Expanded, expandHistory } from './line-editor/history-expansion.ts';
import { type Key, KeyDecoder } from './line-editor/keys.ts';
import { type LineBuffer, replace, textBeforeCursor } from './line-editor/line-buffer.ts';
import { LineEditor } from './line-editor/line-editor.ts';
import { LinePainter } from './line-editor/line-painter.ts';
import { pasteHint } from './line-editor/paste-hint.ts';
import { TypeAhead } from './line-editor/type-ahead.ts';
import { CancelSource } from './os/cancel.ts';
import { INTERRUPTED } from './os/exit-status.ts';
import type { ShellInput } from './os/streams.ts';
import type { Completer, InputStream, OutputStream } from './process.ts';
import type { Shell } from './shell.ts';
import { layOutColumns } from './text/columns.ts';

const PASTE_ON = '\x1b[?2004h';
const PASTE_OFF = '\x1b[?2004l';

/** More candidates than this are not listed without being narrowed down first. */
const MAX_LISTED = 200;

/** Formats a line that is neither a command nor its output. It is grey because dim text has too little contrast. */
export function noteLine(text: string): string {
  return `\x1b[90m${text.replaceAll('\n', '\r\n')}\x1b[39m\r\n`;
}

/** Turns text into whole lines for a terminal. */
export function terminalLines(text: string): string {
  return `${text.replace(/\r?\n/g, '\r\n')}\r\n`;
}

/** The prompt of a host's shell in a directory. */
export function promptOf(host: string, directory: string): string {
  return `\x1b[1;32mdocker@${host}\x1b[0m:\x1b[1;34m${directory}\x1b[0m$ `;
}

/** Matches output that moves the cursor or erases, as progress bars and `watch` do. */
const REDRAWS = /\x1b\[[\d;]*[A-K]/;

/** As bash with `HISTCONTROL=ignoreboth`. */
function belongsInHistory(line: string, history: readonly string[]): boolean {
  return !line.startsWith(' ') && history.at(-1) !== line;
}

/** The user's unfinished input, saved while the page types a command. */
interface Draft {
  pending: string;
  line: LineBuffer;
}

/** A series of Tab presses on the same text. */
interface Tab {
  text: string;
  /** The candidates have not arrived yet. */
  pending: boolean;
  /** The second press lists them, and further ones turn the list's pages. */
  presses: number;
}

export interface GuestCommand {
  write(text: string): void;
  end(): boolean;
}

export class TerminalSession {
  readonly shell: Shell;
  /** Called with each command line before it runs. */
  onCommand: (source: string) => void = () => {};
  /**
   * Called when it has ended, with what it has read from the keyboard, which lines of that were not echoed, and the kind
   * of its output, unless that was a display which it redrew.
   */
  onEnd: (status: number, stdin: string, silentLines: readonly number[], printed?: Printed) => void = () => {};
  /** Called with the current line whenever it is drawn, and with null while a command runs. */
  onLine: (line: string | null) => void = () => {};
  /** Called with the commands given to `type` that Ctrl-C or Ctrl-Z has discarded before their turn. */
  onDiscard: (commands: readonly string[]) => void = () => {};
  /** Set if the page can preview a line's effect (Alt-P). */
  onPreview: ((source: string) => void) | null = null;
  /** Set if the page has an editor. */
  openEditor: InputStream['edit'];
  /** Set if the session can be left (`exit`, Ctrl-D). It is called with the exit status. */
  onLeave: ((status: number) => void) | null = null;
  #completers: ReadonlyMap<string, Completer>;
  #write: (bytes: string) => void;
  #size: { columns: number; rows: number };
  #decoder = new KeyDecoder();
  #editor: LineEditor;
  #painter: LinePainter;
  #hadInterrupt = false;
  #running: CancelSource | null = null;
  /** Lines of a command that is not complete yet. */
  #pending = '';
  /** Keys that wait for the running command to end or to read. */
  #waiting: Key[] = [];
  #input: TerminalInput;
  #typed: string[] = [];
  #draft: Draft | null = null;
  /** Lines that wait for a chance to be printed, as bytes. */
  #notes: string[] = [];
  /** The state of the running command's output: complete lines, a partial line, or a display that it redraws. */
  #printed: 'lines' | 'partial' | 'display' = 'lines';
  /** Set while it shows a command that runs elsewhere, in place of the prompt. */
  #guest: { isAtLineStart: boolean } | null = null;
  #lastTab: Tab | null = null;

  /** `write` gets bytes for the terminal; `completers` complete the arguments of commands by name. */
  constructor(
    shell: Shell,
    completers: ReadonlyMap<string, Completer>,
    write: (bytes: string) => void,
    columns: number,
    rows: number,
  ) {
    this.shell = shell;
    this.#completers = completers;
    const typeAhead = new TypeAhead();
    this.#write = (bytes) => {
      const echoed = typeAhead.around(
        bytes,
        this.#running && !this.#input.isRaw ? this.#waiting : [],
        this.#size.columns,
      );
      if (echoed !== '') write(echoed);
    };
    this.#size = { columns, rows };
    this.#editor = new LineEditor(shell.history);
    this.#painter = new LinePainter(columns);
    this.#input = new TerminalInput(
      (text) => this.#print(text),
      () => this.#takeWaiting(),
      () => this.openEditor,
    );
    shell.jobs.isInteractive = true;
    this.#write(PASTE_ON);
    this.#draw();
  }

  /** True while a command runs. */
  get isBusy(): boolean {
    return this.#running !== null;
  }

  /** True while a command waits for keys. */
  get isReading(): boolean {
    return this.#input.isWanted;
  }

  /** Bytes from the terminal: keys and pastes. */
  input(data: string): void {
    this.#endGuest();
    if (this.#running && this.#input.isRaw) return this.#input.raw(data);
    for (const key of this.#decoder.decode(data)) {
      if (!this.#running) this.#handleKey(key);
      else if (key.kind === 'key' && key.name === 'ctrl-c') this.#interruptRunning();
      else if (key.kind === 'key' && key.name === 'ctrl-z') this.#suspendRunning();
      else this.#waiting.push(key);
    }
    if (!this.#running) return;
    this.#takeWaiting();
    // Echoes the keys that still wait.
    this.#write('');
  }

  resize(columns: number, rows: number): void {
    this.#size = { columns, rows };
    this.#write(this.#painter.resize(columns));
  }

  /** Types a command into the prompt and presses Enter, as soon as the current command has ended. */
  type(command: string): void {
    this.#endGuest();
    this.#typed.push(command);
    if (!this.#running) this.#nextTyped();
  }

  /**
   * Shows a command that runs in another shell as if it ran here, until it ends or a key is pressed. Returns null if the
   * terminal is busy. `end` returns false if some of the output has not been shown.
   */
  showGuest(command: string): GuestCommand | null {
    if (this.#running || this.#guest) return null;
    const guest = { isAtLineStart: true };
    const { name } = this.shell.host;
    this.#write(this.#painter.erase() + terminalLines(promptOf(name, this.shell.promptDirectory) + command));
    this.remember(command);
    this.#guest = guest;
    return {
      write: (text) => {
        if (this.#guest !== guest || text === '') return;
        guest.isAtLineStart = text.endsWith('\n');
        this.#write(text.replace(/\r?\n/g, '\r\n'));
      },
      end: () => this.#guest === guest && this.#endGuest(),
    };
  }

  #endGuest(): boolean {
    const guest = this.#guest;
    if (!guest) return false;
    this.#guest = null;
    this.#write((guest.isAtLineStart ? '' : '\r\n') + this.#takeNotes());
    this.#draw();
    return true;
  }

  /** Call it after the shell's directory has been changed from outside. */
  redrawPrompt(): void {
    if (!this.#running) this.#draw();
  }

  /** A line that was run elsewhere becomes the newest one of the history here. */
  remember(line: string): void {
    if (belongsInHistory(line, this.shell.history)) this.#editor.remember(line);
  }

  /** Prints a grey line above the prompt; what is being typed stays. See `report` for a running command. */
  note(text: string): void {
    this.#insert(noteLine(text));
  }

  /**
   * Prints text above the prompt; what is being typed stays. While a command runs, the text goes between its lines of output, or
   * waits for its end if it would disturb a display.
   */
  report(text: string): void {
    this.#insert(terminalLines(text));
  }

  #insert(bytes: string): void {
    this.#notes.push(bytes);
    if (this.#guest) return;
    if (this.#running) {
      if (this.#printed === 'lines' && !this.#input.isRaw) this.#write(this.#takeNotes());
      return;
    }
    this.#write(this.#painter.erase() + this.#takeNotes());
    this.#draw();
  }

  /**
   * Closes the session when its machine is gone: ends the running command, flushes pending output and prints nothing
   * more.
   */
  close(): void {
    this.#endGuest();
    this.#waiting = [];
    this.#write((this.#running ? '\x1b[0m\r\n' : this.#painter.finish()) + PASTE_OFF + this.#takeNotes());
    this.#write = () => {};
    this.#typed = [];
    this.#running?.abort();
    for (const job of this.shell.jobs.jobs) this.shell.jobs.kill(job, 1);
  }

  // --- the line ---------------------------------------------------------------------------------------------------------

  get #prompt(): string {
    if (this.#pending !== '') return '> ';
    return promptOf(this.shell.host.name, this.shell.promptDirectory);
  }

  #draw(): void {
    if (this.#guest) return;
    const { chars, cursor } = this.#editor.line;
    this.#write(this.#painter.draw({ prompt: this.#editor.label ?? this.#prompt, chars, cursor }));
    this.onLine(this.#source);
  }

  /** The source that Enter would run. */
  get #source(): string {
    return this.#pending === '' ? this.#editor.text : `${this.#pending}\n${this.#editor.text}`;
  }

  #takeNotes(): string {
    return this.#notes.splice(0).join('');
  }

  #handleKey(key: Key): void {
    const lastTab = this.#lastTab;
    this.#lastTab = null;
    if (key.kind === 'key' && key.name === 'alt-p' && this.onPreview) {
      if (this.#source.trim() !== '') this.onPreview(this.#source);
      return;
    }
    const action = this.#editor.handle(key);
    switch (action) {
      case 'accept':
        return this.#accept();
      case 'interrupt':
        return this.#abandonLine();
      case 'end-of-input':
        return this.#refuseToLeave();
      case 'clear-screen':
        this.#write('\x1b[H\x1b[2J');
        this.#painter.start();
        return this.#draw();
      case 'complete':
        return this.#complete(lastTab);
      case 'bell':
        this.#write('\x07');
        return this.#draw();
      case 'none':
        return this.#draw();
    }
  }

  /** Ctrl-C at the prompt. */
  #abandonLine(): void {
    this.#write(`\x1b[0m${this.#painter.finish().replace('\r\n', '^C\r\n')}`);
    this.#pending = '';
    this.shell.state.lastStatus = INTERRUPTED;
    this.#editor.reset();
    this.#draw();
  }

  /** Ctrl-D at the prompt. Simplified: a host's terminal does not close. */
  #refuseToLeave(): void {
    if (this.#pending !== '') return this.#abandonLine();
    if (this.onLeave) {
      this.#write(this.#painter.finish().replace('\r\n', 'logout\r\n'));
      return this.#leave();
    }
    this.#notes.push(noteLine('This terminal stays open.'));
    this.#write(this.#painter.finish() + this.#takeNotes());
    this.#draw();
  }

  #leave(): void {
    const leave = this.onLeave;
    this.#write = () => {};
    for (const job of this.shell.jobs.jobs) this.shell.jobs.kill(job, 1);
    leave?.(this.shell.state.lastStatus);
  }

  /** A command that the page types is whole: it recalls no history, and no further line will complete it. */
  #accept({ isWhole = false } = {}): void {
    this.#editor.line = { ...this.#editor.line, cursor: this.#editor.line.chars.length };
    this.#draw();
    this.#write(this.#painter.finish());
    const { text } = this.#editor;
    const expanded: Expanded = isWhole ? { ok: true, text, changed: false } : expandHistory(text, this.shell.history);
    this.#editor.reset();
    if (!expanded.ok) {
      this.#write(`bash: ${expanded.error.message}\r\n`);
      this.#pending = '';
      return this.#draw();
    }
    if (expanded.changed) this.#write(`${expanded.text.replaceAll('\n', '\r\n')}\r\n`);
    const source = this.#pending === '' ? expanded.text : `${this.#pending}\n${expanded.text}`;
    if (source.trim() === '') {
      this.#pending = '';
      this.#write(this.shell.jobs.takeEnded().replaceAll('\n', '\r\n'));
      return this.#draw();
    }
    const parsed = parseShell(source);
    if (!isWhole && !parsed.ok && parsed.error.kind === 'incomplete') {
      this.#pending = source;
      return this.#draw();
    }
    this.#pending = '';
    this.#remember(source);
    void this.#run(source);
  }

  #remember(source: string): void {
    const { history } = this.shell;
    if (belongsInHistory(source, history)) history.push(source);
  }

  // --- running ----------------------------------------------------------------------------------------------------------

  async #run(source: string): Promise<void> {
    const running = new CancelSource();
    this.#running = running;
    this.#hadInterrupt = false;
    this.#printed = 'lines';
    this.onCommand(source);
    this.onLine(null);
    this.#write(PASTE_OFF);
    let printed: Printed = 'nothing';
    let hasEscapes = false;
    const output = this.#output((text) => {
      printed = printedKind(text, printed);
      hasEscapes ||= text.includes('\x1b');
    });
    this.#input.open(running.signal);
    const io = { stdin: this.#input, stdout: output, stderr: output, signal: running.signal };
    const status = await this.shell.execute(source, io);
    // A command may catch Ctrl-C and succeed, as `docker service create` does. It was cut short all the same, but a list
    // goes on with its next command.
    const isCut = this.#hadInterrupt && !/[;&\n]/.test(source);
    this.onEnd(
      isCut ? INTERRUPTED : status,
      this.#input.consumed,
      this.#input.silentLines,
      hasEscapes ? undefined : printed,
    );
    const hint = status === 0 || status === INTERRUPTED ? null : pasteHint(source);
    if (hint) this.#notes.push(noteLine(hint));
    this.#input.close();
    this.#print(this.shell.jobs.takeEnded());
    this.#running = null;
    if (this.onLeave && this.shell.hasExited) {
      this.#write('logout\r\n');
      return this.#leave();
    }
    this.#write(PASTE_ON + this.#takeNotes());
    this.#editor.reset();
    if (this.#draft && this.#typed.length === 0) this.#restoreDraft(this.#draft);
    this.#draw();
    this.#nextTyped();
    if (!this.#running) this.#takeWaiting();
  }

  #output(onText?: (text: string) => void): OutputStream {
    const size = (): { columns: number; rows: number } => this.#size;
    return {
      closed: false,
      get terminal() {
        return size();
      },
      write: (text) => {
        onText?.(text);
        this.#print(text);
      },
    };
  }

  /** The line discipline: a line feed also returns the carriage. */
  #print(text: string): void {
    if (text === '') return;
    const bytes = text.replace(/\r?\n/g, '\r\n');
    if (this.#running) {
      if (this.#printed === 'display' || REDRAWS.test(text)) this.#printed = 'display';
      else this.#printed = text.endsWith('\n') ? 'lines' : 'partial';
      return this.#write(bytes);
    }
    // A job in the background prints above the line that is being typed.
    this.#write(this.#painter.erase() + bytes + (text.endsWith('\n') ? '' : '\r\n'));
    this.#draw();
  }

  #interruptRunning(): void {
    this.#hadInterrupt = true;
    this.#waiting = [];
    this.onDiscard(this.#typed.splice(0));
    // The shell adds a newline after a killed program. A program that catches Ctrl-C continues on the same line.
    this.#write(this.shell.isInterruptCaught ? '^C' : '^C\r\n');
    if (!this.shell.interrupt()) this.#running?.abort();
  }

  /** Ctrl-Z: the program that runs becomes a stopped job. */
  #suspendRunning(): void {
    this.#write('^Z');
    this.#waiting = [];
    this.onDiscard(this.#typed.splice(0));
    if (!this.shell.suspend()) this.#write('\r\n');
  }

  /** Gives waiting keys to a program that reads, or to the prompt. */
  #takeWaiting(): void {
    while (this.#waiting.length > 0) {
      if (this.#running && !this.#input.isWanted) return;
      const key = this.#waiting.shift()!;
      if (this.#running) this.#input.key(key);
      else this.#handleKey(key);
    }
  }

  #nextTyped(): void {
    const command = this.#typed.shift();
    if (command === undefined) return;
    this.#draft ??= { pending: this.#pending, line: this.#editor.line };
    this.#pending = '';
    this.#editor.reset({ chars: [...command], cursor: 0 });
    this.#accept({ isWhole: true });
    if (!this.#running) this.#nextTyped();
  }

  #restoreDraft(draft: Draft): void {
    this.#draft = null;
    this.#pending = draft.pending;
    this.#editor.reset(draft.line);
  }

  // --- completion -------------------------------------------------------------------------------------------------------

  #complete(lastTab: Tab | null): void {
    const text = textBeforeCursor(this.#editor.line);
    const again = lastTab?.text === text;
    if (again && lastTab.pending) {
      lastTab.presses = Math.max(2, lastTab.presses);
      this.#lastTab = lastTab;
      return;
    }
    const tab = { text, pending: true, presses: again ? lastTab.presses + 1 : 1 };
    this.#lastTab = tab;
    void completeLine(text, this.shell, this.#completers).then((completions) => {
      tab.pending = false;
      const unchanged = !this.#running && textBeforeCursor(this.#editor.line) === text && !this.#editor.label;
      if (unchanged) this.#applyCompletions(completions, tab);
    });
  }

  #applyCompletions(completions: Completions, tab: Tab): void {
    const { context, candidates } = completions;
    const word = context.words.at(-1)!;
    const common = commonPrefix(candidates);
    const isWhole = candidates.length === 1;
    if (isWhole || (common.startsWith(word) && common.length > word.length)) {
      const { line } = this.#editor;
      this.#editor.line = replace(line, context.start, line.cursor, writeWord(common, context, isWhole));
      this.#draw();
    } else if (candidates.length > 1 && tab.presses > 1) this.#showList(this.#listOf(completions, tab.presses - 2));
    else this.#write('\x07');
  }

  #listOf({ context, candidates, help }: Completions, page: number): string {
    const { columns } = this.#size;
    if (help) {
      const pages = describedPages(help, columns);
      const [shown, next] = pages.slice(page % pages.length);
      return shown!.text + (next ? `... and ${next.count} more: press Tab again\n` : '');
    }
    const shown = displayNames(candidates.slice(0, MAX_LISTED), context.words.at(-1)!);
    const rest = candidates.length - shown.length;
    return layOutColumns(shown, columns) + (rest > 0 ? `... and ${rest} more\n` : '');
  }

  #showList(list: string): void {
    const { line } = this.#editor;
    this.#write(this.#painter.finish() + list.replaceAll('\n', '\r\n'));
    this.#editor.line = line;
    this.#draw();
  }
}

/** The terminal as a program reads it: line by line, with echo and Backspace, as a terminal's line discipline does it. */
class TerminalInput implements ShellInput {
  readonly isTerminal = true;
  #print: (text: string) => void;
  #onWanted: () => void;
  #editor: () => InputStream['edit'];
  #line: string[] = [];
  #ready = '';
  #ended = false;
  #signal: CancelSignal | null = null;
  #wake: (() => void) | null = null;
  /** What the running command has read. */
  consumed = '';
  /** The indices of its lines that were read silently. */
  silentLines: number[] = [];
  #isSilent = false;
  /** Keys go to the program as they are. */
  isRaw = false;

  constructor(print: (text: string) => void, onWanted: () => void, editor: () => InputStream['edit']) {
    this.#print = (text) => {
      if (!this.#isSilent) print(text);
    };
    this.#onWanted = onWanted;
    this.#editor = editor;
  }

  get edit(): InputStream['edit'] {
    return this.#editor();
  }

  /** True while a program is blocked on a read. */
  get isWanted(): boolean {
    return this.#wake !== null;
  }

  open(signal: CancelSignal): void {
    this.#signal = signal;
    this.isRaw = false;
    this.#line = [];
    this.#ready = '';
    this.consumed = '';
    this.silentLines = [];
    this.#isSilent = false;
    this.#ended = false;
  }

  close(): void {
    this.#signal = null;
    this.isRaw = false;
    this.#wake?.();
  }

  setRaw(isRaw: boolean): void {
    this.isRaw = isRaw;
  }

  setSilent(isSilent: boolean): void {
    this.#isSilent = isSilent;
  }

  raw(data: string): void {
    this.#ready += data;
    this.#wake?.();
  }

  key(key: Key): void {
    if (key.kind !== 'key') {
      const lines = key.text.split('\n');
      lines.forEach((text, index) => {
        this.#line.push(...text);
        this.#print(text);
        if (index < lines.length - 1) this.#endLine('\n');
      });
    } else if (key.name === 'enter') this.#endLine('\n');
    else if (key.name === 'ctrl-d') {
      this.#ended = this.#line.length === 0;
      this.#endLine('');
    } else if (key.name === 'backspace' && this.#line.pop() !== undefined) this.#print('\b \b');
    else if (key.name === 'ctrl-u') {
      this.#print('\b \b'.repeat(this.#line.length));
      this.#line = [];
    }
  }

  #endLine(terminator: string): void {
    this.#print(terminator);
    this.#ready += this.#line.join('') + terminator;
    this.#line = [];
    this.#wake?.();
  }

  async read(signal?: CancelSignal): Promise<string | null> {
    const isOver = (): boolean =>
      this.#ended || this.#signal === null || this.#signal.aborted || (signal?.aborted ?? false);
    while (this.#ready === '' && !isOver()) await this.#wait(signal);
    const text = this.#ready;
    this.#ready = '';
    if (this.#isSilent && text !== '') this.silentLines.push(this.consumed.split('\n').length - 1);
    this.consumed += text;
    if (text === '') this.#ended = false;
    return text === '' ? null : text;
  }

  #wait(signal?: CancelSignal): Promise<void> {
    return new Promise((resolve) => {
      const signals = [signal, this.#signal].filter((each) => each !== null && each !== undefined);
      const wake = (): void => {
        this.#wake = null;
        for (const each of signals) each.removeEventListener('abort', wake);
        resolve();
      };
      this.#wake = wake;
      for (const each of signals) each.addEventListener('abort', wake);
      this.#onWanted();
    });
  }

  unread(text: string): void {
    this.#ready = text + this.#ready;
    this.consumed = this.consumed.slice(0, this.consumed.length - text.length);
  }
}
