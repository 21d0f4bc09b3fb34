/** Shared by the `docker-machine` commands: the call context and machine lookup. */

import type { ParsedOptions } from '../../lib/text/getopt.ts';
import type { CommandError } from '../../protocol/command-report.ts';
import { isLaptop } from '../../protocol/start.ts';
import type { Machine, Process } from '../../shell/process.ts';
import { compareNaturally } from '../table/natural-order.ts';
import { missingName, nameError, usageError } from './mistakes.ts';

export interface MachineCall {
  process: Process;
  /** Without arguments, as in `docker-machine ssh`. */
  command: string;
  options: ParsedOptions;
  /** Writes a line, and returns the exit status of success. */
  out(line: string): number;
  /** Writes an error and returns the exit status. A `mistake` in the line is reported to the page. */
  fail(line: string, mistake?: CommandError): number;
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

/** Fails, because no machine has this name. `prefix` begins the error. */
export const failMissing = (call: MachineCall, name: string, prefix = ''): number =>
  call.fail(
    `${prefix}Docker machine "${name}" does not exist. Use "docker-machine ls" to list machines. Use "docker-machine create" to add a new one.`,
    nameError(name, 'does not exist'),
  );

export const failWithoutName = (call: MachineCall): number =>
  call.fail('Error: No machine name(s) specified and no "default" machine exists', missingName(call.command));

export type MachineCommand = (machine: Machine, call: MachineCall) => number | Promise<number>;

/** Runs a command on the machine that the first operand names. */
export async function onFirstMachine(call: MachineCall, run: MachineCommand): Promise<number> {
  const [name] = call.options.operands;
  if (name === undefined) return failWithoutName(call);
  const machine = findMachine(call.process, name);
  return machine ? run(machine, call) : failMissing(call, name);
}

/** Like `onFirstMachine`, for a command that takes no further operand. */
export async function onOnlyMachine(call: MachineCall, run: MachineCommand): Promise<number> {
  const [, surplus] = call.options.operands;
  if (surplus !== undefined)
    return call.fail(
      'Error: Expected one machine name as an argument',
      usageError('surplus', surplus, `${call.command} [OPTIONS] NAME`),
    );
  return onFirstMachine(call, run);
}

/** Returns the URL of the machine's daemon. */
export function urlOf({ address }: Machine): string {
  return `tcp://${address}:2376`;
}
