/**
 * Manages one terminal session per host. A session opens in the worker when it is first needed, and its output is
 * buffered until xterm, which loads after the first paint, can show it. Buttons type their commands here.
 */

import { t } from '@lingui/core/macro';
import type { LiveReads } from '../../protocol/terminal-time.ts';
import { hasLesson, isPresenting, useActivity } from './activity/activity.ts';
import { useDock } from './dock.ts';
import { useGuide } from './guide.ts';
import { onCommandRun, onTerminalOutput, send } from './worker-client.ts';

/** Receives a host's output; in practice an xterm. */
export interface TerminalSink {
  write(data: string): void;
  /** Called while the history is replayed, at the start of a command that no sink has seen. */
  markCommand?(): void;
}

interface Session {
  sink: TerminalSink | null;
  /** The most recent output, which is replayed into a new xterm. */
  history: string;
  /** The last command that ran without a sink: its offset in `history`, and the dock's `lowerings` at that time. */
  unseenCommand?: { at: number; lowerings: number } | undefined;
  columns: number;
  rows: number;
}

/** The most characters kept per terminal. Its xterm may load late, or be recreated when the layout changes. */
const HISTORY_CAP = 200_000;

const sessions = new Map<string, Session>();
/** Size of a terminal before its xterm has measured the panel. */
let defaultSize = { columns: 118, rows: 11 };

export function startTerminals(): void {
  onTerminalOutput((host, data) => {
    const session = ensureSession(host);
    session.sink?.write(data);
    session.history = withinCap(session.history + data);
  });
  onCommandRun((host) => {
    const session = sessions.get(host);
    if (session && !session.sink)
      session.unseenCommand = { at: session.history.length, lowerings: useDock.getState().lowerings };
  });
  document.addEventListener('swarmscope:focus-terminal', () => {
    focusWanted = true;
  });
}

/** The focus was requested for a terminal that may not be on screen yet. */
let focusWanted = false;

export function requestTerminalFocus(): void {
  document.dispatchEvent(new CustomEvent('swarmscope:focus-terminal'));
}

/** Returns true, once per request, if the terminal of `host` should take the focus. */
export function takeFocusRequest(host: string): boolean {
  const chosen = useDock.getState().terminalHost;
  if (!focusWanted || (chosen !== null && chosen !== host)) return false;
  focusWanted = false;
  return true;
}

export function terminalSize(host: string): { columns: number; rows: number } {
  const { columns, rows } = sessions.get(host) ?? defaultSize;
  return { columns, rows };
}

/** Returns the output of each terminal so far. */
export function terminalHistories(): [host: string, text: string][] {
  return [...sessions].map(([host, { history }]) => [host, history]);
}

/** Drops all sessions when another cluster is loaded. */
export function forgetTerminals(): void {
  sessions.clear();
}

/** Returns the host's session, opening it in the worker if it is new. */
export function ensureSession(host: string): Session {
  let session = sessions.get(host);
  if (!session) {
    session = { sink: null, history: '', ...defaultSize };
    sessions.set(host, session);
    // A scene types its own commands, and a lesson says itself what to type.
    const greets = sessions.size === 1 && !isPresenting() && !hasLesson();
    const greeting = greets ? t`Type a docker command, or help for examples.` : undefined;
    send({ type: 'terminal-open', host, columns: session.columns, rows: session.rows, greeting });
  }
  return session;
}

/** Sends a host's output to `sink`, starting with its history. Returns a function that detaches it. */
export function attachSink(host: string, sink: TerminalSink): () => void {
  const session = ensureSession(host);
  session.sink = sink;
  const { history } = session;
  // Marks the command only if the dock has not been lowered since, because its output could raise the dock again.
  const commandOffset =
    session.unseenCommand?.lowerings === useDock.getState().lowerings ? session.unseenCommand.at : undefined;
  session.unseenCommand = undefined;
  if (history) sink.write(history.slice(0, commandOffset));
  if (commandOffset !== undefined) {
    sink.markCommand?.();
    sink.write(history.slice(commandOffset));
  }
  return () => {
    if (session.sink === sink) session.sink = null;
  };
}

/** Trims the history at a line break, and only in large steps, because trimming on every write would copy all of it. */
function withinCap(history: string): string {
  if (history.length <= HISTORY_CAP * 1.25) return history;
  const newest = history.slice(-HISTORY_CAP);
  return newest.slice(newest.indexOf('\n') + 1);
}

/** Alt-P as terminals send it. It previews the effect of the current line. */
export const PREVIEW_KEY = '\x1bp';

/** Makes a lesson's connections use the real cluster even while time is paused, because its goals count them. */
function liveReads(): { live?: LiveReads } {
  return ['lesson', 'homework'].includes(useActivity.getState().activity.kind) ? { live: 'connections' } : {};
}

export function sendInput(host: string, data: string): void {
  send({ type: 'terminal-input', host, data, ...liveReads() });
}

/**
 * What the Escape key sends. The shell's line editor would read a lone Escape and the next letter as Alt plus that
 * letter. So a second sequence (Escape in the CSI u encoding) follows at once, which every reader ignores.
 */
const COMPLETE_ESCAPE = '\x1b\x1b[27u';

/** Sends what the user types or pastes. */
export function sendTyped(host: string, data: string): void {
  ensureSession(host);
  sendInput(host, data === '\x1b' ? COMPLETE_ESCAPE : data);
}

/** Sends the terminal's new size to the worker, whose line editor and tables depend on it. */
export function resizeTerminal(host: string, columns: number, rows: number): void {
  const session = ensureSession(host);
  defaultSize = { columns, rows };
  if (session.columns === columns && session.rows === rows) return;
  session.columns = columns;
  session.rows = rows;
  send({ type: 'terminal-resize', host, columns, rows });
}

/** Types a command at the host's prompt and presses Enter. */
export function typeCommand(host: string, command: string): void {
  ensureSession(host);
  const isInScene = useGuide.getState().stage === 'scene';
  send({ type: 'terminal-type', host, command, ...(isInScene ? { live: 'all' } : liveReads()) });
}

/** Prints `note` in the terminal of `to`, and takes the unfinished line and the keyboard focus along from `from`. */
export function moveTerminal(from: string, to: string, note: string): void {
  ensureSession(to);
  send({ type: 'terminal-move', host: to, from, note });
  if (document.activeElement?.closest('.xterm')) focusWanted = true;
}

/** Prints a note for a button that has no equivalent command. */
export function printNote(host: string, text: string): void {
  ensureSession(host);
  send({ type: 'terminal-note', host, text });
}
