/**
 * `ssh [USER@]HOST [COMMAND...]`: a command in a shell of its own on that machine, or a terminal there. `docker-machine ssh` goes the same way.
 * Simplified: the way there is there or it is not; a connection that stands outlives a cable that is cut. Nobody asks for a password.
 */

import { parseOptions } from '../../shell/options.ts';
import type { Machine, Process, Program } from '../../shell/process.ts';
import { machineAt } from '../../shell/this-machine.ts';
import { fail } from '../../shell/tools/tool-input.ts';

/** What ssh ends with when it does not get there. */
const NO_WAY = 255;

export const ssh: Program = async (process) => {
  const parsed = parseOptions('ssh', process.args, { short: 'tTqvnNAi:o:p:l:', stopAtOperand: true });
  if (!parsed.ok) return fail(process, 'ssh', parsed.error.message, NO_WAY);
  const [place, ...command] = parsed.options.operands;
  if (place === undefined) return fail(process, 'usage', 'ssh [user@]host [command]', NO_WAY);
  const host = place.slice(place.lastIndexOf('@') + 1);
  const machine = machineAt(process, host);
  if (!machine) return fail(process, 'ssh', `Could not resolve hostname ${host}: Name or service not known`, NO_WAY);
  return (await enter(process, machine, command)) ?? noRoute(process, machine);
};

function noRoute(process: Process, { name }: Machine): number {
  return fail(process, 'ssh', `connect to host ${name} port 22: No route to host`, NO_WAY);
}

/** Runs the command there, or opens a terminal; the exit status over there, or null if there is no way. */
export async function enter(process: Process, machine: Machine, command: readonly string[]): Promise<number | null> {
  const own = machineAt(process, process.host.name);
  if (!machine.state().power || (own !== machine && !(own?.state().cable && machine.state().cable))) return null;
  if (command.length > 0) return machine.run(command.join(' '), process);
  const size = process.stdout.terminal;
  // Without a terminal the shell over there reads its commands from the pipe.
  if (!size || !process.stdin.isTerminal) return machine.run(await allOf(process), process);
  process.stdin.setRaw?.(true);
  const terminal = machine.logIn((bytes) => process.stdout.write(bytes), size, process.stdin.edit);
  const left = terminal.left.then((status) => ({ status }));
  try {
    for (;;) {
      const next = await Promise.race([left, process.stdin.read(process.signal)]);
      if (next === null) return NO_WAY;
      if (typeof next === 'object') return next.status;
      if (!machine.state().power) {
        process.stderr.write('client_loop: send disconnect: Broken pipe\n');
        return NO_WAY;
      }
      terminal.input(next);
    }
  } finally {
    terminal.close();
    process.stdin.setRaw?.(false);
  }
}

async function allOf({ stdin }: Process): Promise<string> {
  let text = '';
  for (let next = await stdin.read(); next !== null; next = await stdin.read()) text += next;
  return text;
}
