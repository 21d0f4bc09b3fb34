/** `poweroff`, `halt`, `shutdown`, `reboot`: the daemon ends in good order before the machine does. */

import type { Machine, Process, Program } from '../../shell/process.ts';
import { localMachine } from '../../shell/tools/local-machine.ts';
import { fail } from '../../shell/tools/tool-input.ts';
import { stopDaemon } from '../machine/power.ts';

/** From the end of everything to the first process. */
const BOOT_MS = 5000;

export const poweroff: Program = (process) => end(process, 'poweroff', process.args.includes('-f'), false);
export const halt: Program = (process) => end(process, 'halt', process.args.includes('-f'), false);
export const reboot: Program = (process) => end(process, 'reboot', process.args.includes('-f'), true);

/** `shutdown [-h|-P|-r] [now|+0]`. Simplified: it does not wait for a time of day. */
export const shutdown: Program = async (process) => {
  const when = process.args.find((word) => !word.startsWith('-')) ?? '+1';
  if (when !== 'now' && when !== '+0') return fail(process, 'shutdown', 'only now is modelled here');
  return end(process, 'shutdown', false, process.args.includes('-r'));
};

async function end(process: Process, tool: string, isForced: boolean, isReboot: boolean): Promise<number> {
  const machine = localMachine(process, tool);
  if (!machine) return 1;
  const why = (isForced ? null : await stopDaemon(process, machine)) ?? machine.act('power-off');
  if (why !== null) return fail(process, tool, why);
  if (isReboot) await startAgain(process, machine);
  return 0;
}

/** Nothing of this shell is left by then but the wish. */
async function startAgain({ host }: Process, machine: Machine): Promise<void> {
  await host.clock.sleep(BOOT_MS);
  if (!machine.state().power) machine.act('power-on');
}
