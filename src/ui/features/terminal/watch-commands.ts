/** Reads a terminal's latest output for the code that sizes it, and pins the command that has printed it. */
import type { Terminal } from '@xterm/xterm';
import { useCluster } from '../../state/cluster-store.ts';
import { machineNamed } from '../../state/rows.ts';
import { throttled } from '../../state/throttle.ts';
import { onCommandRun, onFaultCaused } from '../../state/worker-client.ts';
import { type LastOutput, lastOutput } from './last-commands.ts';
import { type Pinned, pinCommand } from './pinned-command.tsx';
import { remoteDaemonOf } from './remote-daemon.ts';

const REFRESH_MS = 120;
const MAX_RECENT = 20;
/** After a move to another host, the terminal's last rows are the note about it and the prompt. */
const ROWS_AFTER_MOVE = 2;

/** The latest commands, oldest first. They complete what the terminal's rows cannot tell. */
let recent: Omit<Pinned, 'isOutOfSight'>[] = [];
/** The last thing that anybody has done, if it was a command. */
let latest: Pick<Pinned, 'host' | 'text' | 'serial'> | null = null;

onCommandRun((host, text, endpoint, serial) => {
  latest = { host, text, serial };
  const daemon = remoteDaemonOf(latest, endpoint, useCluster.getState().snapshot?.machines ?? []);
  recent = [...recent.slice(1 - MAX_RECENT), { ...latest, daemon }];
});
onFaultCaused(() => {
  latest = null;
});

/** A line that a backslash continues is read from the terminal as one. */
const spaced = (text: string): string => text.replace(/(\\\n|\s)+/g, ' ').trim();

/**
 * Pins the first of the last `count` commands, and returns their output. `firstShownRow` counts from the screen's top.
 * A command that has powered off its own host stays pinned in the terminal that has taken over.
 */
export function pinLastCommand(terminal: Terminal, host: string, firstShownRow: number, count = 1): LastOutput {
  const output = lastOutput(
    terminal.buffer.normal,
    count,
    recent.map(({ text }) => text),
  );
  const { command, promptEnd } = output;
  if (latest && count > 0 && machineNamed(useCluster.getState().snapshot, latest.host)?.power === false) {
    pinCommand(host, { ...latest, isOutOfSight: true });
    const start = promptEnd - ROWS_AFTER_MOVE;
    return { ...output, start, gist: start, kind: 'other', tableColumns: 0 };
  }
  const entered = command === undefined ? recent.findLast((one) => one.host === host) : command;
  const isOutOfSight = !command || command.row < firstShownRow || terminal.buffer.active.type === 'alternate';
  const { daemon, serial } =
    recent.findLast((one) => one.host === entered?.host && spaced(one.text) === spaced(entered.text)) ?? {};
  pinCommand(host, entered ? { host: entered.host, text: entered.text, daemon, serial, isOutOfSight } : null);
  return output;
}

/** Pins a docked terminal's command whenever its line has scrolled out. Returns a function that stops it. */
export function pinWhenScrolledOut(terminal: Terminal, host: string): () => void {
  const refresh = throttled<unknown>(() => {
    const { viewportY, baseY } = terminal.buffer.normal;
    pinLastCommand(terminal, host, viewportY - baseY);
  }, REFRESH_MS);
  for (const on of [terminal.onWriteParsed, terminal.onScroll, terminal.onResize]) on(refresh);
  return refresh.cancel;
}
