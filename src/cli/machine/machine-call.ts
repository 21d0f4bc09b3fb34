/** Shared by the `docker-machine` commands: the call context and machine lookup. */

import type { ParsedOptions } from '../../lib/text/getopt.ts';
import { isLaptop } from '../../protocol/start.ts';
import type { Machine, Process } from '../../shell/process.ts';
import { compareNaturally } from '../table/natural-order.ts';

export interface MachineCall {
  process: Process;
  options: ParsedOptions;
  /** Writes a line, and returns the exit status of success. */
  out(line: string): number;
  /** Writes an error and returns the exit status. */
  fail(line: string): number;
}

/** All machines except the user's laptop, in the order of their names. */
export function machinesOf({ host }: Process): Machine[] {
  return (host.machines ?? [])
    .filter((machine) => machine.exists() && !isLaptop(machine))
    .sort((a, b) => compareNaturally(a.name, b.name));
}

export function findMachine(process: Process, name: string): Machine | undefined {
  return machinesOf(process).find((machine) => machine.name === name);
}

export function describeMissing(name: string): string {
  return `Docker machine "${name}" does not exist. Use "docker-machine ls" to list machines. Use "docker-machine create" to add a new one.`;
}

export const NO_NAME = 'Error: No machine name(s) specified and no "default" machine exists';

export type MachineCommand = (machine: Machine, call: MachineCall) => number | Promise<number>;

/** Runs a command on the machine that the first operand names. */
export async function onFirstMachine(call: MachineCall, run: MachineCommand): Promise<number> {
  const [name] = call.options.operands;
  if (name === undefined) return call.fail(NO_NAME);
  const machine = findMachine(call.process, name);
  return machine ? run(machine, call) : call.fail(describeMissing(name));
}

/** Like `onFirstMachine`, for a command that takes no further operand. */
export async function onOnlyMachine(call: MachineCall, run: MachineCommand): Promise<number> {
  if (call.options.operands.length > 1) return call.fail('Error: Expected one machine name as an argument');
  return onFirstMachine(call, run);
}

/** Returns the URL of the machine's daemon. */
export function urlOf({ address }: Machine): string {
  return `tcp://${address}:2376`;
}
