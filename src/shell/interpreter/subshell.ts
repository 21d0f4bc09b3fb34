/** Subshells: copies of a shell that see everything and change nothing in it, from their start to their end. */
import type { CompoundList } from 'unbash';
import { NO_FORK } from '../os/exit-status.ts';
import type { Interpreter } from './interpreter.ts';
import type { Io } from './io.ts';
import { mayFork } from './pace.ts';
import { runExitTrap } from './traps.ts';

/** Says so, and ends the line. */
export function cannotFork(shell: Interpreter, io: Io): number {
  io.stderr.write(`${shell.errorPrefix}: fork: retry: Resource temporarily unavailable\n`);
  shell.unwind({ kind: 'interrupt' });
  return shell.setStatus(NO_FORK);
}

/** Runs in a subshell what it is there for, and then what it was to do at its end. */
export async function untilFinished(shell: Interpreter, io: Io, run: (io: Io) => Promise<number>): Promise<number> {
  const { pace } = shell.services;
  pace.forks++;
  const own: Io = { ...io, changed: new Map() };
  try {
    shell.setStatus(await run(own));
    if (shell.pendingTraps.length > 0) await shell.runPendingTraps(own);
    await runExitTrap(shell, own);
  } finally {
    pace.forks--;
    shell.giveUpPid();
  }
  return shell.state.lastStatus;
}

/** `( ... )` */
export async function runSubshell(shell: Interpreter, body: CompoundList, io: Io): Promise<number> {
  if (!mayFork(shell, 1)) return cannotFork(shell, io);
  const child = shell.fork();
  return untilFinished(child, io, async (own) => {
    await child.runList(body.commands, own);
    return child.state.lastStatus;
  });
}

/** Runs source in a subshell with parameters of its own: `sh -c`, scripts, `watch`. */
export async function runFork(shell: Interpreter, source: string, parameters: string[], io: Io): Promise<number> {
  const child = shell.fork();
  child.state.depth = 0;
  child.state.parameters = parameters;
  return untilFinished(child, io, () => child.runSource(source, io));
}

/** This shell runs a script and is then no more: `bash -c`. */
export async function runToEnd(shell: Interpreter, source: string, parameters: string[], io: Io): Promise<number> {
  shell.state.parameters = parameters;
  shell.state.depth = 0;
  const status = await untilFinished(shell, io, (own) => shell.runSource(source, own));
  shell.services.shells.delete(shell.state.shellPid);
  return status;
}
