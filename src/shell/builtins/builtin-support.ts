/** Error reporting and option parsing that the builtins share. */
import { type ParsedOptions, readOptions } from '../../lib/text/getopt.ts';
import type { BuiltinCall } from '../interpreter/builtin.ts';
import { scriptOnPath } from '../interpreter/invocation.ts';
import { missingCommandNote } from '../os/missing-commands.ts';
import { fail } from '../tools/tool-input.ts';

/** Writes a builtin's error in bash's format and returns the status. */
export function reportError(call: BuiltinCall, message: string, status = 1): number {
  return fail(call.io, `${call.shell.errorPrefix}: ${call.name}`, message, status);
}

/** Writes an error for an external program that is a builtin here only because it runs other commands. */
export function printError(call: BuiltinCall, message: string, status: number): number {
  return fail(call.io, call.name, message, status);
}

/** Returns true if the name is a path, a program, a builtin or a script. */
export function canRun({ shell }: BuiltinCall, name: string): boolean {
  const { programs, builtins } = shell.services;
  return name.includes('/') || programs.has(name) || builtins.has(name) || scriptOnPath(shell, name) !== null;
}

/** Returns true if the shell can run the name, or has a note about it. */
export function isKnown(call: BuiltinCall, name: string): boolean {
  return canRun(call, name) || missingCommandNote(call.shell.services.host.files, name) !== null;
}

/** Parses leading options, given in getopt's notation. Returns null after a usage error. */
export function builtinOptions(call: BuiltinCall, short: string, usage: string): ParsedOptions | null {
  const read = readOptions(call.args, { short, stopAtOperand: true });
  if (read.ok) return read.options;
  const { kind, option } = read.error;
  const problem = kind === 'unknown' ? `invalid option\n${call.name}: usage: ${usage}` : 'option requires an argument';
  // Builtins have no long options, so bash blames the second dash.
  reportError(call, `${option.slice(0, 2)}: ${problem}`, 2);
  return null;
}
