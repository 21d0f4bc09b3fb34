/** `poweroff`, `halt`, `shutdown` and `reboot`, which stop the daemon gracefully before the machine goes down. */

import type { Machine, Process, Program } from '../../shell/process.ts';
import { localMachine } from '../../shell/tools/local-machine.ts';
import { fail } from '../../shell/tools/tool-input.ts';
import { stopDaemon } from '../machine/power.ts';

/** The time from power-off to power-on in a reboot. */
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

/** Powers the machine on again. This outlives the shell, which went down with the machine. */
async function startAgain({ host }: Process, machine: Machine): Promise<void> {
  await host.clock.sleep(BOOT_MS);
  if (!machine.state().power) machine.act('power-on');
}
