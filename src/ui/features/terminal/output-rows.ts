/** Tells the dock how many rows the latest command takes, with its output and the next prompt. */
import type { IMarker, Terminal } from '@xterm/xterm';
import { noteOutputRows, useDock } from '../../state/dock.ts';
import { onCommandRun } from '../../state/worker-client.ts';

/** The rows for a program that takes the whole screen, such as `watch`. */
const FULL_SCREEN = 24;

export function reportOutputRows(terminal: Terminal, host: string): { markCommand(): void; stop(): void } {
  let command: IMarker | undefined;
  const forget = (): void => {
    command?.dispose();
    command = undefined;
  };
  terminal.onWriteParsed(() => {
    const { type, baseY, cursorY } = terminal.buffer.active;
    if (command) noteOutputRows(type === 'alternate' ? FULL_SCREEN : baseY + cursorY - command.line + 1);
  });
  const mark = (): void => {
    forget();
    command = terminal.registerMarker(terminal.buffer.active.cursorX === 0 ? -1 : 0);
  };
  // xterm parses its input later, so the mark waits in the same queue.
  const markCommand = (): void => terminal.write('', mark);
  const stopMarking = onCommandRun((on) => (on === host ? markCommand() : forget()));
  // Typing in a new step must not bring back the rows of the last one.
  const stopForgetting = useDock.subscribe(({ stepRows, holdsRows }, before) => {
    if ((stepRows ?? 0) < (before.stepRows ?? Infinity) || holdsRows !== before.holdsRows) forget();
  });
  const stop = (): void => {
    stopMarking();
    stopForgetting();
  };
  return { markCommand, stop };
}
