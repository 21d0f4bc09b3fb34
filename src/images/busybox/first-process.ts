/**
 * Docker signals only a container's first process, and a shell passes no signal on. So a command gets the signals only if it
 * has replaced every shell before it: by `exec`, or because BusyBox and bash do that unasked for the last command of `-c`.
 * Debian's dash never does. Measured with dash 0.5.12, BusyBox 1.35 and bash 5.2.
 */
import type { Frame, Scope, ShellState } from './shell-state.ts';

const isShell = ({ kind }: Frame): boolean => kind === 'subshell';

/** Returns true if a shell with these options lets the last command of this text replace it. */
export function execsLast(options: string, text: string): boolean {
  // After a final newline, BusyBox does not know yet that its text has ended.
  return options.includes('c') && !options.includes('D') && (options.includes('B') || !text.endsWith('\n'));
}

/** Notes that the current command replaces the innermost shell. */
export function replaceShell({ frames }: ShellState): void {
  frames.findLast(isShell)!.isReplaced = true;
}

/** Returns true if the current command becomes the container's first process. */
export function becomesFirst({ frames, scope }: ShellState): boolean {
  const own = frames.slice(frames.findLastIndex(isShell));
  const [shell, top] = [own[0]!, own.at(-1)!];
  const command = top.code[top.at - 1];
  if (!shell.isFirst || (command?.op !== 'run' && command?.op !== 'group')) return false;
  if (command.background || command.toPipe || command.fromPipe) return false;
  if (shell.isReplaced) return true;
  if (!shell.execsLast || Object.values(scope.traps).some(Boolean)) return false;
  if (scope.options.includes('B'))
    return top === shell && command.op === 'run' && command.redirections.length === 0 && isAtEnd(shell);
  return own.every((frame) => (frame === shell || frame.kind === 'block') && isAtEnd(frame));
}

function isAtEnd({ code, at }: Pick<Frame, 'code' | 'at'>): boolean {
  const next = code[at];
  return !next || (next.op === 'jump' && next.on === 'always' && isAtEnd({ code, at: next.to }));
}

/** Returns the traps of the shell that is the first process. */
export function trapsOfFirst({ frames, scope }: ShellState): Scope['traps'] {
  return (frames.find((frame) => isShell(frame) && !frame.isFirst)?.parent?.scope ?? scope).traps;
}
