/** The SSH session that `ssh` and `docker-machine ssh` share. */

import { readAll } from '../../shell/os/line-reader.ts';
import type { Machine, Process } from '../../shell/process.ts';
import { machineAt } from '../../shell/tools/local-machine.ts';

/** The exit status of ssh when the connection fails. */
export const SSH_ERROR = 255;

/** Returns true if the machine is on, and is either the local one or both network cables are plugged in. */
export function isReachable(process: Process, machine: Machine): boolean {
  const local = machineAt(process, process.host.name);
  return machine.state().power && (local === machine || Boolean(local?.state().cable && machine.state().cable));
}

/**
 * Runs the command on the machine, or opens a terminal there. Returns the remote exit status, or null if the machine is
 * unreachable.
 */
export async function runRemoteShell(
  process: Process,
  machine: Machine,
  command: readonly string[],
): Promise<number | null> {
  if (!isReachable(process, machine)) return null;
  if (command.length > 0) return machine.run(command.join(' '), process);
  const size = process.stdout.terminal;
  // Without a terminal, the remote shell reads its commands from stdin.
  if (!size || !process.stdin.isTerminal) return machine.run(await readAll(process.stdin), process);
  process.stdin.setRaw?.(true);
  const terminal = machine.logIn((bytes) => process.stdout.write(bytes), size, process.stdin.edit);
  const exited = terminal.left.then((status) => ({ status }));
  try {
    for (;;) {
      const next = await Promise.race([exited, process.stdin.read(process.signal)]);
      // The end of the input logs out, as in the trial of a repaired line.
      if (next === null) return process.signal.aborted ? SSH_ERROR : 0;
      if (typeof next === 'object') return next.status;
      if (!machine.state().power) {
        process.stderr.write('client_loop: send disconnect: Broken pipe\n');
        return SSH_ERROR;
      }
      terminal.input(next);
    }
  } finally {
    terminal.close();
    process.stdin.setRaw?.(false);
  }
}
