/**
 * Opens a container's shell or prints its logs. Unlike other buttons' commands, these are typed at a prompt: a shell
 * needs the keys, and logs are read at the time that is shown. A running command is never interrupted.
 */
import { t } from '@lingui/core/macro';
import { isLaptop } from '../../protocol/start.ts';
import { useCluster } from '../state/cluster-store.ts';
import { openForm } from '../state/dialog.ts';
import { showTerminal } from '../state/dock.ts';
import { machineNamed } from '../state/rows.ts';
import { printNote, requestTerminalFocus, typeCommand } from '../state/terminal-sessions.ts';
import { call } from '../state/worker-client.ts';
import { isShellOf, shellCommand, shortId } from './debug-commands.ts';
import { setPlaying } from './time-control.ts';

export const LOG_LINES = 20;

const runningCommandOn = async (host: string): Promise<string | null> =>
  (await call({ call: 'running-command', host })).command;

/** Returns a terminal that is at its prompt and reaches `host`: the preferred one, else the host's own, else any. */
export async function findIdleTerminal(host: string, preferred: string): Promise<string | null> {
  const { snapshot } = useCluster.getState();
  const connectedHosts = machineNamed(snapshot, host)?.cable
    ? snapshot!.machines.filter((one) => one.power && one.cable && !isLaptop(one)).map(({ name }) => name)
    : [];
  for (const terminal of new Set([connectedHosts.includes(preferred) ? preferred : host, host, ...connectedHosts]))
    if ((await runningCommandOn(terminal)) === null) return terminal;
  return null;
}

/** Says in a dialog that the terminal is busy. A note in the terminal would wait for the running command. */
function reportBusy(host: string): void {
  showTerminal(host);
  openForm({ kind: 'busy', host });
}

export async function printLogs(host: string, container: string, preferredTerminal: string): Promise<void> {
  const terminal = await findIdleTerminal(host, preferredTerminal);
  if (terminal === null) return reportBusy(host);
  const command = `docker logs --tail ${LOG_LINES} ${shortId(container)}`;
  showTerminal(terminal);
  typeCommand(terminal, terminal === host ? command : `docker-machine ssh ${host} ${command}`);
}

export async function openShell(host: string, container: string): Promise<void> {
  const info = await call({ call: 'debug-info', host, container });
  const command = shellCommand(container, info);
  const isOpen = isShellOf(container, await runningCommandOn(host));
  const terminal = isOpen ? host : await findIdleTerminal(host, host);
  if (terminal === null) return reportBusy(host);
  await call({ call: 'seek-story', ms: null });
  showTerminal(terminal);
  requestTerminalFocus();
  if (!isOpen) {
    printNote(
      terminal,
      info.tools.includes('sh')
        ? t`Type exit to leave the container.`
        : t`This image has no shell, so a debug container joins its network namespace. Type exit to leave it.`,
    );
    // `docker-machine ssh` gives a command no TTY.
    typeCommand(terminal, terminal === host ? command : `ssh -t ${host} ${command}`);
  }
  // The shell echoes a key only while time runs. While Raft messages are held back, that mode controls time.
  if (!useCluster.getState().snapshot?.raftHold) setPlaying(true);
}
