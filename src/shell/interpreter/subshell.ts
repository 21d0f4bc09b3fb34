/** Runs subshells, which start with a copy of the parent's state and cannot change it. */
import type { CompoundList } from 'unbash';
import { NO_FORK } from '../os/exit-status.ts';
import type { Interpreter } from './interpreter.ts';
import type { Io } from './io.ts';
import { mayFork } from './pace.ts';
import { runExitTrap } from './traps.ts';

/** Reports that no subshell can be started, and ends the line. */
export function cannotFork(shell: Interpreter, io: Io): number {
  return shell.abandonLine(io, 'fork: retry: Resource temporarily unavailable', NO_FORK);
}

/** Runs a subshell's body and then its EXIT trap. */
export async function untilFinished(shell: Interpreter, io: Io, run: (io: Io) => Promise<number>): Promise<number> {
  const { pace } = shell.services;
  pace.forks++;
  const childIo: Io = { ...io, changed: new Map() };
  try {
    shell.setStatus(await run(childIo));
    if (shell.pendingTraps.length > 0) await shell.runPendingTraps(childIo);
    await runExitTrap(shell, childIo);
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
  return untilFinished(child, io, async (childIo) => {
    await child.runList(body.commands, childIo);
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

/** Runs a script in this shell, which then exits, as in `bash -c`. */
export async function runToEnd(shell: Interpreter, source: string, parameters: string[], io: Io): Promise<number> {
  shell.state.parameters = parameters;
  shell.state.depth = 0;
  const status = await untilFinished(shell, io, (childIo) => shell.runSource(source, childIo));
  shell.services.shells.delete(shell.state.shellPid);
  return status;
}
