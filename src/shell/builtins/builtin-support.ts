/** Error reporting and option parsing that the builtins share. */
import type { BuiltinCall } from '../interpreter/builtin.ts';

/** Writes a builtin's error in bash's format and returns the status. */
export function reportError(call: BuiltinCall, message: string, status = 1): number {
  call.io.stderr.write(`${call.shell.errorPrefix}: ${call.name}: ${message}\n`);
  return status;
}

/** Writes an error for an external program that is a builtin here only because it runs other commands. */
export function printError(call: BuiltinCall, message: string, status: number): number {
  call.io.stderr.write(`${call.name}: ${message}\n`);
  return status;
}

/** Returns true if the name is a path, a program or a builtin. */
export function isKnown(call: BuiltinCall, name: string): boolean {
  return name.includes('/') || call.shell.services.programs.has(name) || call.shell.services.builtins.has(name);
}

/**
 * Parses leading options. Reports an option that is not in `known` and returns null. A colon after a letter in `known`
 * means that it takes a value.
 */
export function takeOptions(call: BuiltinCall, args: string[], known: string, usage = ''): Map<string, string> | null {
  const given = new Map<string, string>();
  while (/^-./.test(args[0] ?? '')) {
    const option = args.shift()!;
    if (option === '--') break;
    for (let i = 1; i < option.length; i++) {
      const letter = option[i]!;
      const at = letter === ':' ? -1 : known.indexOf(letter);
      if (at < 0) {
        reportError(call, `-${letter}: invalid option${usage === '' ? '' : `\n${call.name}: usage: ${usage}`}`, 2);
        return null;
      }
      if (known[at + 1] !== ':') {
        given.set(letter, '');
        continue;
      }
      const value = option.slice(i + 1) || args.shift();
      if (value === undefined) {
        reportError(call, `-${letter}: option requires an argument`, 2);
        return null;
      }
      given.set(letter, value);
      break;
    }
  }
  return given;
}
