/**
 * `pidof`, `pkill` and `killall` for the Docker daemon, the only process that they find.
 * Simplified: a killed daemon shuts down gracefully, and systemd restarts it as on a real host.
 */

import { signalNumber } from '../os/signals.ts';
import type { HostContext, Process, Program } from '../process.ts';
import { ownMachine } from './local-machine.ts';
import { fail, note } from './tool-input.ts';

export const DAEMON_PID = 871;

export const NO_RELOAD = 'reloading the daemon is not simulated. Use systemctl restart docker.';

const NAMES = /^(dockerd|docker)$/;

export const pidof: Program = async ({ args, host, stdout, stderr }) => {
  const runs = args.some((word) => NAMES.test(word)) && isRunning(host);
  if (runs) stdout.write(`${DAEMON_PID}\n`);
  if (!args.every((word) => NAMES.test(word))) note({ stderr }, 'pidof finds only dockerd.');
  return runs ? 0 : 1;
};

export const pkill: Program = (process) => signalByName(process, 'pkill');
export const killall: Program = (process) => signalByName(process, 'killall');

async function signalByName(process: Process, tool: string): Promise<number> {
  // Ignores `-f`, `-x` and `-q`. The only other option allowed is one signal, such as `-9` or `-HUP`.
  const [option, other] = process.args.filter((word) => /^-(?![fxq]$)/.test(word));
  if (other !== undefined || /^-[a-z-]/.test(option ?? ''))
    return note(process, `only ${tool} [-SIGNAL] NAME is simulated.`, 2);
  const name = process.args.findLast((word) => !word.startsWith('-')) ?? '';
  const signal = option ? signalNumber(option.slice(1)) : 15;
  if (signal === null) return fail(process, tool, `${option!.slice(1)}: unknown signal`, 2);
  if (!NAMES.test(name))
    note(process, 'dockerd is the only process that can be signalled by name. Use kill with a PID from ps aux.');
  if (!NAMES.test(name) || !isRunning(process.host))
    return tool === 'pkill' ? 1 : fail(process, name, 'no process found');
  const why = signalDaemon(process.host, signal);
  return why === null ? 0 : fail(process, tool, why);
}

function isRunning(host: HostContext): boolean {
  return ownMachine(host)?.state().daemon === 'running';
}

/** Sends a signal to the daemon. Returns the error, or null. */
export function signalDaemon(host: HostContext, signal: number): string | null {
  const machine = ownMachine(host);
  if (!machine || !isRunning(host)) return `(${DAEMON_PID}) - No such process`;
  // 0 only probes, 1 is HUP, 19 is STOP and 18 is CONT. Any other signal restarts the daemon.
  if (signal === 0) return null;
  if (signal === 1) return `swarmscope: ${NO_RELOAD}`;
  const kind = signal === 19 ? 'daemon-pause' : signal === 18 ? 'daemon-resume' : 'daemon-restart';
  return machine.inject({ kind, machine: host.name });
}
