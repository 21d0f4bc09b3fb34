/** Applies redirections to one command, or with `exec` to all later commands. */
import type { Redirection } from 'unbash';
import type { Interpreter } from './interpreter.ts';
import { type Descriptor, descriptorOf, type Io, withDescriptor } from './io.ts';
import { openRedirections } from './redirection.ts';

/** Runs a command with these redirections. Returns 1 if one cannot be opened. */
export async function redirected(
  shell: Interpreter,
  redirects: readonly Redirection[],
  io: Io,
  run: (io: Io) => Promise<number>,
): Promise<number> {
  if (redirects.length === 0) return run(io);
  const opened = await openRedirections(redirects, io, shell.scope(io));
  if (typeof opened === 'string') return shell.complain(io, opened);
  const before = shell.processes.length;
  const status = await run(opened.io);
  shell.endProcesses(before);
  // Changes made by `exec` inside persist, except on the descriptors that this redirection restores.
  for (const [number, descriptor] of opened.io.changed ?? [])
    if (!opened.numbers.has(number)) keepDescriptor(io, number, descriptor);
  return status;
}

/** `exec 3>file` redirects all later commands. */
export async function redirectPermanently(
  shell: Interpreter,
  redirects: readonly Redirection[],
  io: Io,
): Promise<number> {
  const opened = await openRedirections(redirects, io, shell.scope(io));
  if (typeof opened === 'string') return shell.complain(io, opened);
  for (const number of opened.numbers) keepDescriptor(io, number, descriptorOf(opened.io, number) ?? {});
  shell.processes = [];
  return 0;
}

function keepDescriptor(io: Io, number: number, descriptor: Descriptor): void {
  Object.assign(io, withDescriptor(io, number, descriptor));
  io.changed?.set(number, descriptor);
}
