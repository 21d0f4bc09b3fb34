/**
 * `ssh [USER@]HOST [COMMAND...]` runs a command in a new shell on another machine, or opens a terminal there.
 * Simplified: a host is either reachable or not, an open connection survives a disconnected cable, and there is no
 * password prompt.
 */

import { parseOptions } from '../../lib/text/getopt.ts';
import { TextInput } from '../../shell/os/streams.ts';
import type { Program } from '../../shell/process.ts';
import { machineAt } from '../../shell/tools/local-machine.ts';
import { fail } from '../../shell/tools/tool-input.ts';
import { runRemoteShell, SSH_ERROR } from '../machine/remote-shell.ts';

export const ssh: Program = async (process) => {
  const parsed = parseOptions('ssh', process.args, { short: 'tTqvnAi:o:p:l:', stopAtOperand: true });
  if (!parsed.ok) return fail(process, 'ssh', parsed.error.message, SSH_ERROR);
  const [destination, ...command] = parsed.options.operands;
  if (destination === undefined) return fail(process, 'usage', 'ssh [user@]host [command]', SSH_ERROR);
  const host = destination.slice(destination.lastIndexOf('@') + 1);
  const machine = machineAt(process, host);
  if (!machine) return fail(process, 'ssh', `Could not resolve hostname ${host}: Name or service not known`, SSH_ERROR);
  const port = parsed.options.value('p') ?? '22';
  if (port !== '22') return fail(process, 'ssh', `connect to host ${host} port ${port}: Connection refused`, SSH_ERROR);
  const remote = parsed.options.has('n') ? { ...process, stdin: new TextInput('') } : process;
  const status = await runRemoteShell(remote, machine, command);
  return status ?? fail(process, 'ssh', `connect to host ${machine.name} port 22: No route to host`, SSH_ERROR);
};
