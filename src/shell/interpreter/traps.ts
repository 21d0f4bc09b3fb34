/**
 * `trap`: commands that run when the shell ends, fails or gets a signal. Source: bash(1), trap.
 * A signal's command runs between two commands, never in the middle of one.
 */
import { CancelSource } from '../os/cancel.ts';
import { signalName, signalNumbers } from '../os/signals.ts';
import type { Interpreter } from './interpreter.ts';
import type { Io } from './io.ts';

/** The trap conditions that are not signals. */
export const trapEvents: readonly string[] = ['EXIT', 'DEBUG', 'ERR', 'RETURN'];

/** Runs a trap's commands and restores `$?` afterwards. */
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

/** Runs the EXIT trap of a finished shell, after clearing the unwinding that ended it. */
export async function runExitTrap(shell: Interpreter, io: Io): Promise<void> {
  if (!shell.state.traps.get('EXIT')) return;
  const status = shell.state.lastStatus;
  shell.unwinding = null;
  await runTrap(shell, 'EXIT', { ...io, signal: new CancelSource().signal });
  shell.state.traps.delete('EXIT');
  if (!shell.isExiting) shell.state.lastStatus = status;
}

/** Signals that are ignored by default. */
const harmless = new Set(['CHLD', 'CONT', 'WINCH', 'URG']);

/** Delivers a signal to a shell, which queues its trap or exits. */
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
