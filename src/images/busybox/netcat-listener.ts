/**
 * `nc -l` in a container. It prints what a client sends, replies with its own input or the output of `-e PROGRAM`, and
 * exits after one connection unless `-k` is given. Source: busybox's `nc_bloaty.c`.
 *
 * Simplified: a connection is one message and one reply, and the program of `-e` must finish at once.
 */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import type { IncomingRequest } from '../../engine/runtime/sockets.ts';
import { type Leniency, readOptions } from '../../lib/text/getopt.ts';
import { bindingOf } from '../servers/bind-address.ts';
import { bad } from './command.ts';
import { current, give, type ScriptState, write } from './script-state.ts';
import type { Sinks } from './shell-state.ts';

export interface Listener {
  port: number;
  protocol: 'tcp' | 'udp';
  keepsListening: boolean;
  verbose: boolean;
  /** The arguments after `-e`. */
  program: string[];
  reply: string;
  sinks: Sinks;
  background: boolean;
}

/** Returns true if these arguments of `nc` ask it to listen. */
export function wantsToListen(args: readonly string[]): boolean {
  return splitProgram(args).own.some((word) => /^-[a-zA-Z]*l/.test(word));
}

/** `-e` must be the last option. Everything after it is the program. */
function splitProgram(args: readonly string[]): { own: string[]; program: string[] } {
  const at = args.findIndex((word) => /^-[a-zA-Z]*e$/.test(word));
  if (at < 0) return { own: [...args], program: [] };
  const flags = args[at]!.slice(0, -1);
  return { own: [...args.slice(0, at), ...(flags === '-' ? [] : [flags])], program: args.slice(at + 1) };
}

/** Returns the settings of `nc -l`, or an error message. */
function listenerSettings(
  args: readonly string[],
  note: Leniency['note'],
): (Omit<Listener, 'reply' | 'sinks' | 'background'> & { address: string | undefined }) | string {
  const { own, program } = splitProgram(args);
  const read = readOptions(own, { short: 'lkvun4Np:q:s:', unsimulated: '-w= -i= -c= -o=' }, 'nc', {
    note,
    anyOption: true,
  });
  if (!read.ok) return `nc: option requires an argument: ${read.error.option.replace(/^-+/, '')}`;
  const { options } = read;
  const text = options.value('p') ?? options.operands.at(-1) ?? '';
  const port = Number(text);
  if (!/^\d+$/.test(text) || port < 1 || port > 65_535) return `nc: bad local port '${text}'`;
  const protocol = options.has('u') ? 'udp' : 'tcp';
  const keepsListening = options.has('k') || protocol === 'udp' || own.some((word) => /^-\w*ll/.test(word));
  const address = options.value('s') ?? options.operands[0];
  return { address, port, protocol, keepsListening, verbose: options.has('v'), program };
}

export function listen(
  context: ProgramContext,
  state: ScriptState,
  args: readonly string[],
  reply: string,
): 0 | 'wait' {
  const settings = listenerSettings(args, (line) => context.write('stderr', line));
  if (typeof settings === 'string' || listenerAt(state, settings))
    return give(context, state, bad(typeof settings === 'string' ? settings : 'nc: bind: Address in use'));

  const background = current(state).background === true;
  const { address, ...listener } = settings;
  state.listeners = [...state.listeners, { ...listener, reply, sinks: state.sinks, background }];
  context.sockets.listen(settings.port, settings.protocol, bindingOf(context, address));
  if (settings.verbose) write(context, state, 'stderr', `listening on [::]:${settings.port} ...\n`);
  return background ? 0 : 'wait';
}

export function listenerAt(
  state: ScriptState,
  { port, protocol }: Pick<IncomingRequest, 'port' | 'protocol'>,
): Listener | undefined {
  return state.listeners.find((one) => one.port === port && one.protocol === protocol);
}

export function stopListening(context: ProgramContext, state: ScriptState, listener: Listener): void {
  state.listeners = state.listeners.filter((other) => other !== listener);
  context.sockets.unlisten(listener.port, listener.protocol);
}
