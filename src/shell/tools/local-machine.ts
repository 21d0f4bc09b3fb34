/** Finds the machine that a shell runs on, or another machine by name or address. */
import { addressInHostsFile } from '../os/hosts-file.ts';
import type { HostContext, Machine, Process } from '../process.ts';
import { fail } from './tool-input.ts';

/** Returns the machine that this shell runs on. A standalone shell, outside any simulated cluster, has none. */
export function ownMachine(host: HostContext): Machine | undefined {
  return host.machines?.find(({ name }) => name === host.name);
}

/** Returns the shell's own machine. For a standalone shell, it reports an error and returns null. */
export function localMachine(process: Process, tool: string): Machine | null {
  const machine = ownMachine(process.host);
  if (!machine) fail(process, tool, 'Operation not permitted');
  return machine ?? null;
}

/** Returns the machine with this name or address, or null. It accepts `localhost`, `/etc/hosts` names and `/32`. */
export function machineAt({ host }: Process, text: string): Machine | null {
  const given = text.replace(/\/32$/, '');
  const wanted = given === 'localhost' ? host.name : (addressInHostsFile(host, given) ?? given);
  return (
    host.machines?.find(({ name, address, exists }) => exists() && (name === wanted || address === wanted)) ?? null
  );
}
