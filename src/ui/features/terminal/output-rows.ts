/** Reports how many rows the latest command takes, so that the dock (the terminal's panel) can grow to show them. */
import type { IMarker, Terminal } from '@xterm/xterm';
import { isDockRaised, noteOutputRows, useDock } from '../../state/dock.ts';
import { isRunningScript, onCommandRun } from '../../state/worker-client.ts';

/** The rows for a program that takes the whole screen, such as `watch`. */
const FULL_SCREEN = 24;
/** Compose cuts its progress display to the terminal's height, so its output never shows how many rows it needs. */
const FITS_ITSELF = /\bdocker[ -]compose\b[^|;&]* (up|down|create|start|stop|restart|kill|rm|pull|push)\b/;

/** Output can precede the snapshot whose narration lowers the dock. This delay keeps it from bouncing. */
const STORY_LAG_MS = 120;

export function reportOutputRows(terminal: Terminal, host: string): { markCommand(): void; stop(): void } {
  let command: IMarker | undefined;
  let lowerings = useDock.getState().lowerings;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let restingRows = 0;
  /** The most rows that the command has taken. A progress display moves the cursor up again. */
  let most = 0;
  const note = (rows: number): void => {
    if (!isDockRaised(useDock.getState())) restingRows = terminal.rows;
    if (rows <= most) return;
    most = rows;
    noteOutputRows(rows, restingRows);
  };
  const forget = (): void => {
    command?.dispose();
    command = undefined;
  };
  const report = (): void => {
    timer = undefined;
    if (!command || lowerings !== useDock.getState().lowerings) return;
    const { type, baseY, cursorY } = terminal.buffer.active;
    note(type === 'alternate' ? FULL_SCREEN : baseY + cursorY - command.line + 1);
  };
  terminal.onWriteParsed(() => {
    timer ??= setTimeout(report, STORY_LAG_MS);
  });
  const mark = (): void => {
    forget();
    command = terminal.registerMarker(terminal.buffer.active.cursorX === 0 ? -1 : 0);
  };
  // xterm parses its input later, so the mark waits in the same queue.
  const markCommand = (): void => terminal.write('', mark);
  const stopMarking = onCommandRun((on, line) => {
    clearTimeout(timer);
    report();
    forget();
    lowerings = useDock.getState().lowerings;
    most = 0;
    if (on !== host) return;
    markCommand();
    if (FITS_ITSELF.test(line) && !isRunningScript()) note(FULL_SCREEN);
  });
  const stop = (): void => {
    stopMarking();
    forget();
  };
  return { markCommand, stop };
}
