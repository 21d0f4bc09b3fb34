/** Reports how many rows the latest command takes, so that the dock (the terminal's panel) can grow to show them. */
import type { IMarker, Terminal } from '@xterm/xterm';
import { isDockRaised, noteOutputRows, useDock } from '../../state/dock.ts';
import { isRunningScript, onCommandRun } from '../../state/worker-client.ts';

/** The rows for a program that takes the whole screen, such as `watch`. */
const FULL_SCREEN_ROWS = 24;
/** Compose cuts its progress display to the terminal's height, so its output never shows how many rows it needs. */
const COMPOSE_PROGRESS = /\bdocker[ -]compose\b[^|;&]* (up|down|create|start|stop|restart|kill|rm|pull|push)\b/;

/** Output can precede the snapshot whose narration lowers the dock. This delay keeps it from bouncing. */
const REPORT_DELAY_MS = 120;

export function reportOutputRows(terminal: Terminal, host: string): { markCommand(): void; stop(): void } {
  /** The row of the latest command's prompt. */
  let commandMarker: IMarker | undefined;
  /** If the dock is lowered after a command has begun, its further output does not raise the dock again. */
  let loweringsAtLastCommand = useDock.getState().lowerings;
  let timer: ReturnType<typeof setTimeout> | undefined;
  /** The terminal's height while the dock is not raised. */
  let restingRows = 0;
  /** The most rows that the command has taken. A progress display moves the cursor up again. */
  let maxRows = 0;
  const reportRows = (rows: number): void => {
    if (!isDockRaised(useDock.getState())) restingRows = terminal.rows;
    if (rows <= maxRows) return;
    maxRows = rows;
    noteOutputRows(rows, restingRows);
  };
  const clearMarker = (): void => {
    commandMarker?.dispose();
    commandMarker = undefined;
  };
  const report = (): void => {
    timer = undefined;
    if (!commandMarker || loweringsAtLastCommand !== useDock.getState().lowerings) return;
    const { type, baseY, cursorY } = terminal.buffer.active;
    reportRows(type === 'alternate' ? FULL_SCREEN_ROWS : baseY + cursorY - commandMarker.line + 1);
  };
  terminal.onWriteParsed(() => {
    timer ??= setTimeout(report, REPORT_DELAY_MS);
  });
  const mark = (): void => {
    clearMarker();
    commandMarker = terminal.registerMarker(terminal.buffer.active.cursorX === 0 ? -1 : 0);
  };
  // xterm parses its input later, so the mark waits in the same queue.
  const markCommand = (): void => terminal.write('', mark);
  const beginOutput = (): void => {
    clearTimeout(timer);
    report();
    clearMarker();
    loweringsAtLastCommand = useDock.getState().lowerings;
    maxRows = 0;
  };
  // Tab's list needs rows as a command's output does.
  terminal.onData((data) => {
    if (data !== '\t' || !terminal.modes.bracketedPasteMode) return;
    beginOutput();
    markCommand();
  });
  const stopMarking = onCommandRun((commandHost, line) => {
    beginOutput();
    if (commandHost !== host) return;
    markCommand();
    if (COMPOSE_PROGRESS.test(line) && !isRunningScript()) reportRows(FULL_SCREEN_ROWS);
  });
  const stop = (): void => {
    stopMarking();
    clearMarker();
  };
  return { markCommand, stop };
}
