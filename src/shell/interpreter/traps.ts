/**
 * `trap`: commands that run when the shell ends, fails or gets a signal. Source: bash(1), trap.
 * A signal's command runs between two commands, never in the middle of one.
 */
import { CancelSource } from '../os/cancel.ts';
import { signalName, signalNumbers } from '../os/signals.ts';
import type { Interpreter } from './interpreter.ts';
import type { Io } from './io.ts';

/** What a trap may wait for besides signals. */
export const trapEvents: readonly string[] = ['EXIT', 'DEBUG', 'ERR', 'RETURN'];

/** Runs the commands of a trap; `$?` is afterwards what it was. */
export async function runTrap(shell: Interpreter, name: string, io: Io): Promise<void> {
  const command = shell.state.traps.get(name);
  if (!command || shell.runningTraps.has(name)) return;
  shell.runningTraps.add(name);
  const { lastStatus, pipeStatuses } = shell.state;
  const { unwinding } = shell;
  shell.unwinding = null;
  await shell.runSource(command, io);
  if (!shell.unwinding) {
    shell.unwinding = unwinding;
    shell.state.lastStatus = lastStatus;
    shell.state.pipeStatuses = pipeStatuses;
  }
  shell.runningTraps.delete(name);
}

/** A shell has come to its end; what ended it no longer counts. */
export async function runExitTrap(shell: Interpreter, io: Io): Promise<void> {
  if (!shell.state.traps.get('EXIT')) return;
  const status = shell.state.lastStatus;
  shell.unwinding = null;
  await runTrap(shell, 'EXIT', { ...io, signal: new CancelSource().signal });
  shell.state.traps.delete('EXIT');
  if (!shell.isExiting) shell.state.lastStatus = status;
}

/** Signals that nothing happens by, if there is no trap. */
const harmless = new Set(['CHLD', 'CONT', 'WINCH', 'URG']);

/** A signal for a shell: its trap is run soon, or the shell ends. */
export function signalShell(shell: Interpreter, number: number): void {
  const name = signalName(number);
  if (name === undefined) return;
  const command = shell.state.traps.get(name);
  if (command === '' && number !== signalNumbers.KILL) return;
  if (command && number !== signalNumbers.KILL) {
    shell.pendingTraps.push(name);
    return;
  }
  if (harmless.has(name) || (shell.services.jobs.isInteractive && shell.isMain && (name === 'TERM' || name === 'QUIT')))
    return;
  shell.state.lastStatus = 128 + number;
  shell.unwind(
    name === 'INT' && shell.isMain && shell.services.jobs.isInteractive ? { kind: 'interrupt' } : { kind: 'exit' },
  );
}
