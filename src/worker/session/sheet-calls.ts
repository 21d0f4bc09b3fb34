/** What the buttons of a lab sheet need of a host's terminal. */
import { t } from '@lingui/core/macro';
import { CallError } from '../../protocol/call-error.ts';
import type { AnswerOf, PageCall } from '../../protocol/worker-messages.ts';
import type { LoadedWorld } from '../playback/loaded-world.ts';
import { traceOf } from '../terminals/command-trace.ts';
import type { HostTerminal } from '../terminals/host-terminal.ts';

const noHost = (host: string): string => t`The host ${host} does not exist yet.`;

async function openTerminal(loaded: LoadedWorld, host: string): Promise<HostTerminal | null> {
  await loaded.unlessReplaced(loaded.commands());
  return loaded.terminals?.open(host) ?? null;
}

export async function readFile(
  loaded: LoadedWorld,
  { host, path }: PageCall<'read-file'>,
): Promise<AnswerOf<'read-file'>> {
  return { text: (await openTerminal(loaded, host))?.read(path) ?? null };
}

export async function saveFile(
  loaded: LoadedWorld,
  { host, path, text }: PageCall<'save-file'>,
): Promise<AnswerOf<'save-file'>> {
  const terminal = await openTerminal(loaded, host);
  return { failure: terminal ? terminal.save(path, text) : noHost(host) };
}

export async function supplyFiles(
  loaded: LoadedWorld,
  { host, files }: PageCall<'supply-files'>,
): Promise<AnswerOf<'supply-files'>> {
  const terminal = await openTerminal(loaded, host);
  if (!terminal) throw new CallError(noHost(host));
  return { written: terminal.supply(files) };
}

export async function traceCommand(
  loaded: LoadedWorld,
  { host, command }: PageCall<'trace-command'>,
): Promise<AnswerOf<'trace-command'>> {
  const terminal = await openTerminal(loaded, host);
  if (!terminal) throw new CallError(noHost(host));
  return { trace: traceOf(loaded.terminals!, terminal, command) };
}
