/**
 * Answers the calls with which a lab sheet (a tutorial with runnable commands) reads and writes a host's files, and
 * inspects the outcome of a command.
 */
import { t } from '@lingui/core/macro';
import { CallError } from '../../protocol/call-error.ts';
import { traceOf } from '../terminals/command-trace.ts';
import type { HostTerminal } from '../terminals/host-terminal.ts';
import type { Handler, SessionContext } from './session-context.ts';

const noHost = (host: string): string => t`The host ${host} does not exist yet.`;

async function openTerminal(session: SessionContext, host: string): Promise<HostTerminal | null> {
  const { loaded } = session.current();
  await loaded.unlessReplaced(loaded.commands());
  return loaded.terminals?.open(host) ?? null;
}

export const readFile: Handler<'read-file'> = async (session, { host, path }) => ({
  text: (await openTerminal(session, host))?.read(path) ?? null,
});

export const saveFile: Handler<'save-file'> = async (session, { host, path, text }) => {
  const terminal = await openTerminal(session, host);
  return { failure: terminal ? terminal.save(path, text) : noHost(host) };
};

export const supplyFiles: Handler<'supply-files'> = async (session, { host, files }) => {
  const terminal = await openTerminal(session, host);
  if (!terminal) throw new CallError(noHost(host));
  return { written: terminal.supply(files) };
};

export const traceCommand: Handler<'trace-command'> = async (session, { host, command }) => {
  const { loaded } = session.current();
  const terminal = await openTerminal(session, host);
  if (!terminal) throw new CallError(noHost(host));
  return { trace: traceOf(loaded.terminals!, terminal, command) };
};
