/**
 * The terminals of a simulation, one per host. Their output is batched, so a command that prints a thousand lines takes
 * a few messages. While the page is behind, only the tail of the output is kept.
 */
import { t } from '@lingui/core/macro';
import type { CommandRunner } from '../../sandbox/commands/command-runner.ts';
import { type SavedShell, saveShell } from '../../shell/saved-shell.ts';
import { noteLine } from '../../shell/terminal-session.ts';
import type { SavedShells } from '../autosave/autosave-entry.ts';
import { HostTerminal, type TerminalContext, type TerminalSize } from './host-terminal.ts';

/** Pending output beyond this many characters loses its beginning. */
const MAX_WAITING = 200_000;

/** As bash's HISTSIZE. */
const MAX_LINES = 500;
/** The history is saved twice a second, and a line can be a whole file, so only this many characters are. */
const MAX_SAVED_HISTORY = 50_000;

/** Size of a terminal that the page has not opened yet. */
const USUAL_SIZE = { columns: 100, rows: 30 };

export class TerminalSessions {
  readonly #runner: CommandRunner;
  readonly #context: TerminalContext;
  readonly #terminals = new Map<string, HostTerminal>();
  /** Lines run in any of them, for those that are opened later. */
  readonly #lines: string[] = [];
  /** The number of lines that have run, and the host of the last. */
  linesRun = 0;
  #lastHost = '';
  readonly #output = new Map<string, string>();
  /** Past output, for a page that connects later. */
  readonly #screens = new Map<string, string>();
  #isRestored = false;
  /** Saved shells whose terminals have not been opened again. */
  #unopened = new Map<string, SavedShell>();

  constructor(runner: CommandRunner, context: TerminalContext) {
    this.#runner = runner;
    this.#context = context;
  }

  /** True while a `docker` command of a terminal, button or script waits for its client to start. */
  get isClientStarting(): boolean {
    return this.#runner.clientStart.isWaiting;
  }

  /** The terminal of a host; null if there is no such host. */
  open(host: string, size?: TerminalSize): HostTerminal | null {
    const existing = this.#terminals.get(host);
    if (existing) {
      if (size) existing.resize(size);
      return existing;
    }
    if (!this.#runner.host(host)) return null;
    const write = (bytes: string) => this.#write(host, bytes);
    const onCommand: TerminalContext['onCommand'] = (_, command, endpoint) => {
      this.linesRun++;
      this.#lastHost = host;
      this.#share(host, command);
      return this.#context.onCommand?.(host, command, endpoint);
    };
    const context = { ...this.#context, onCommand };
    const terminal = new HostTerminal(
      host,
      this.#runner,
      write,
      size ?? USUAL_SIZE,
      context,
      this.#lines,
      this.#unopened.get(host),
    );
    this.#unopened.delete(host);
    this.#terminals.set(host, terminal);
    return terminal;
  }

  /**
   * Adds a line to the history of all other terminals.
   * Simplified: each node's bash would have its own history; here one user sits at all terminals.
   */
  #share(from: string, line: string): void {
    if (!line.startsWith(' ')) this.#lines.push(line);
    if (this.#lines.length > MAX_LINES) this.#lines.shift();
    for (const [host, terminal] of this.#terminals) if (host !== from) terminal.remember(line);
  }

  /** Continues in the terminal of `to` what was being typed on `from`, which has lost power. */
  move(from: string, to: string, note: string): void {
    const target = this.open(to);
    if (!target) return;
    target.note(note);
    this.#terminals.get(from)?.handOverTo(target);
  }

  shellOf(host: string): HostTerminal['shell'] {
    return this.#terminals.get(host)?.shell;
  }

  running(host: string): string | null {
    return this.#terminals.get(host)?.running ?? null;
  }

  /** Ends a command, if it is still running in the host's terminal. */
  interrupt(host: string, command: string): void {
    this.#terminals.get(host)?.interrupt(command);
  }

  /** Rereads the power state of every node. */
  powerMayHaveChanged(): void {
    for (const [host, terminal] of this.#terminals) terminal.setPower(this.#context.hasPower(host));
  }

  /** Prints a note in every open terminal. */
  noteAll(text: string): void {
    for (const terminal of this.#terminals.values()) terminal.note(text);
  }

  /** Returns the output since the last call, by host. */
  take(): [host: string, data: string][] {
    const taken = [...this.#output];
    for (const [host, bytes] of taken) append(this.#screens, host, bytes);
    this.#output.clear();
    return taken;
  }

  /** Restores the screens of saved work. The old prompt and an earlier restore's note would push the last command out of sight. */
  restore({ screens, states = {}, history = [] }: SavedShells): void {
    this.#lines.push(...history);
    this.#unopened = new Map(Object.entries(states));
    const note = noteLine(t`Cluster restored.`);
    for (const [host, text] of Object.entries(screens)) {
      if (!this.#runner.host(host)) continue;
      const lastLine = text.lastIndexOf('\n') + 1;
      const lines = text.includes(`docker@${host}`, lastLine) ? text.slice(0, lastLine) : `${text}\r\n`;
      this.#write(host, lines.endsWith(note) ? lines : lines + note);
      this.#isRestored = true;
    }
  }

  /** Gives a host's terminal the directory and the variables of the shell for scripts. */
  continueScript(host: string): void {
    const shell = this.#runner.scriptShell(host);
    if (!shell) return;
    const terminal = this.#terminals.get(host);
    if (terminal) terminal.adopt(saveShell(shell));
    else this.#unopened.set(host, saveShell(shell));
  }

  /** Prints a note for a new session. A restored one has had it. */
  greet(host: string, text: string): void {
    if (!this.#isRestored) this.open(host)?.note(text);
  }

  states(): Record<string, SavedShell> {
    const open = [...this.#terminals].flatMap(([host, { state }]) => (state ? [[host, state] as const] : []));
    return Object.fromEntries([...this.#unopened, ...open]);
  }

  /** The newest lines of the terminal that was used last. Its own history respects `history -c`. */
  history(): string[] {
    const lines = (this.#terminals.get(this.#lastHost)?.history ?? this.#lines).slice(-MAX_LINES);
    let size = lines.reduce((sum, { length }) => sum + length, 0);
    while (size > MAX_SAVED_HISTORY) size -= lines.shift()!.length;
    return lines;
  }

  /** The output that has been taken so far, by host. */
  screens(): ReadonlyMap<string, string> {
    return this.#screens;
  }

  #write(host: string, bytes: string): void {
    append(this.#output, host, bytes);
    this.#context.onOutput();
  }
}

function append(texts: Map<string, string>, host: string, bytes: string): void {
  const text = (texts.get(host) ?? '') + bytes;
  texts.set(host, text.length > MAX_WAITING ? endOf(text) : text);
}

/** Returns the tail of a long output, starting at a line break. */
function endOf(text: string): string {
  const kept = text.slice(-MAX_WAITING / 2);
  return `\r\n[...]\r\n${kept.slice(kept.indexOf('\n') + 1)}`;
}
