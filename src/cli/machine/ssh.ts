/** `docker-machine ssh NAME [COMMAND...]`. */

import type { Machine } from '../../shell/process.ts';
import type { MachineCall } from './machine-call.ts';
import { runRemoteShell } from './remote-shell.ts';

export async function ssh(machine: Machine, call: MachineCall): Promise<number> {
  const [name, ...command] = call.options.operands;
  if (!machine.state().power) return call.fail(`Error: Cannot run SSH command: Host "${name}" is not running`);
  if (command[0] === '--') command.shift();
  const status = await runRemoteShell(call.process, machine, command);
  if (status === 0) return 0;
  // docker-machine prints the remote exit status and itself exits with 1.
  const why = status === null ? `ssh: connect to host ${machine.address} port 22: No route to host\n` : '';
  return call.fail(`${why}exit status ${status ?? 255}`);
}
