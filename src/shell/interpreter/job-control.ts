/**
 * Job control: starts background jobs, and runs a terminal's commands so that Ctrl-Z can suspend them.
 * Source: bash(1), JOB CONTROL.
 */
import type { Statement } from 'unbash';
import { CancelSource } from '../os/cancel.ts';
import { INTERRUPTED, STOPPED } from '../os/exit-status.ts';
import { signalName } from '../os/signals.ts';
import { stoppable } from '../os/stoppable.ts';
import { TextInput } from '../os/streams.ts';
import { type Gate, gatedHost, gatedInput, gatedOutput } from '../os/suspend-gate.ts';
import type { Interpreter, ShellServices } from './interpreter.ts';
import type { Io } from './io.ts';
import type { Job } from './jobs.ts';
import { mayFork } from './pace.ts';
import { cannotFork, untilFinished } from './subshell.ts';
import { signalShell } from './traps.ts';

/** `command &` runs in a subshell that has no input and does not receive Ctrl-C. */
export function startJob(shell: Interpreter, { command, pos, end }: Statement, io: Io): number {
  const { jobs } = shell.services;
  if (jobs.isFull || !mayFork(shell, 1)) return cannotFork(shell, io);
  const text = shell.at.source.slice(pos, end).replace(/\s*&\s*$/, '');
  let subshell: Interpreter | null = null;
  const job = jobs.start(
    text,
    (signal, gate) => {
      const child = shell.fork(behind(shell, gate));
      subshell = child;
      const release = io.stdout.hold?.();
      const inner: Io = {
        ...io,
        stdin: new TextInput(''),
        stdout: gatedOutput(io.stdout, gate),
        stderr: gatedOutput(io.stderr, gate),
        signal,
      };
      const run = (stop: Io['signal']): Promise<number> =>
        untilFinished(child, { ...inner, signal: stop }, (own) => child.run(command, own));
      return stoppable(shell.services.host, inner, run).finally(() => release?.());
    },
    (signal) => {
      const trap = subshell?.state.traps.get(signalName(signal) ?? '');
      if (!subshell || trap === undefined) return false;
      signalShell(subshell, signal);
      return true;
    },
  );
  shell.state.lastJobPid = job.pid;
  if (jobs.isInteractive && shell.state.depth === 0) io.stderr.write(`[${job.id}] ${job.pid}\n`);
  return shell.setStatus(0);
}

/** Returns services whose clock and network pause while the job is stopped. */
function behind(shell: Interpreter, gate: Gate): ShellServices {
  return { ...shell.services, host: gatedHost(shell.services.host, gate) };
}

/** Runs a command as the foreground job in a terminal's shell, and directly anywhere else. */
export async function inForeground(
  shell: Interpreter,
  text: string,
  io: Io,
  run: (shell: Interpreter, io: Io) => Promise<number>,
  catchesInterrupt = false,
): Promise<number> {
  const { jobs } = shell.services;
  if (!shell.isMain || jobs.foreground) return run(shell, io);
  const source = new CancelSource(io.signal);
  const tty = { isForeground: () => jobs.foreground === job, stop: () => jobs.stop(job) };
  const job: Job = jobs.create(text, source, (signal, gate) => {
    return run(shell.alike(behind(shell, gate)), {
      ...io,
      stdin: gatedInput(io.stdin, gate, tty),
      stdout: gatedOutput(io.stdout, gate),
      stderr: gatedOutput(io.stderr, gate),
      signal,
    });
  });
  job.catchesInterrupt = catchesInterrupt;
  return waitInForeground(shell, job, io);
}

/** Waits until the job exits or is stopped. */
export async function waitInForeground(shell: Interpreter, job: Job, io: Io): Promise<number> {
  const { jobs } = shell.services;
  jobs.foreground = job;
  // Ctrl-C ends a job through the job's own signal, and the shell waits for its remaining output.
  const event = await jobs.wait(job, new CancelSource().signal);
  jobs.foreground = null;
  if (event.kind !== 'stopped') return event.kind === 'ended' ? event.status : INTERRUPTED;
  io.stderr.write(`\n${jobs.line(job)}`);
  if (shell.at.loopDepth > 0) shell.unwind({ kind: 'break', levels: shell.at.loopDepth });
  return STOPPED;
}
