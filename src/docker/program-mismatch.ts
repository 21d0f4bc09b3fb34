/** Recognises a command that was quoted together with its arguments. Only errors are read, so it works on any swarm. */
import type { ProgramMismatch } from '../protocol/mismatch.ts';

/** How the runtime, an entry point's `exec` and Node.js report a program that they cannot find. */
const NOT_FOUND = [
  /exec: "((?:[^"\\]|\\.)+)": (?:executable file not found|stat )/,
  /\bexec: (?:line \d+: )?([^"].*): not found/,
  /Cannot find module '(?:[^' ]*\/)?([^']+)'/,
];

/** Returns the mismatch if an error is about a program whose name is a whole command line. */
export function programMismatchIn(error: string): ProgramMismatch | undefined {
  const word = NOT_FOUND.map((pattern) => pattern.exec(error)?.[1]).find(Boolean) ?? '';
  const [, first, assignment] = /^([\w./-]+)(=\S*)? +\S/.exec(word) ?? [];
  if (!first) return undefined;
  return { of: 'program', first, needsShell: assignment !== undefined || /[|&;<>$*]/.test(word) };
}
