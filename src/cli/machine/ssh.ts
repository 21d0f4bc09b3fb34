/** `docker-machine ssh NAME [COMMAND...]`. */

import { describeMissing, findMachine, type MachineCall } from './machine-call.ts';
import { runRemoteShell } from './remote-shell.ts';

export async function ssh(call: MachineCall): Promise<number> {
  const { process, options } = call;
  const [name, ...command] = options.operands;
  if (name === undefined) return call.fail('Error: No machine name(s) specified and no "default" machine exists');
  const machine = findMachine(process, name);
  if (!machine) return call.fail(describeMissing(name));
  if (!machine.state().power) return call.fail(`Error: Cannot run SSH command: Host "${name}" is not running`);
  if (command[0] === '--') command.shift();
  const status = await runRemoteShell(process, machine, command);
  if (status === 0) return 0;
  // docker-machine prints the remote exit status and itself exits with 1.
  const why = status === null ? `ssh: connect to host ${machine.address} port 22: No route to host\n` : '';
  call.fail(`${why}exit status ${status ?? 255}`);
  return 1;
}
