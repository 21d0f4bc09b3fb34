/** Control flow builtins: `exit`, `return`, `break`, `continue`, `eval`, `source`, `exec`, `trap`. */

import { quoteForReading } from '../../lib/text/quoting.ts';
import type { Builtin, BuiltinCall } from '../interpreter/builtin.ts';
import { trapEvents } from '../interpreter/traps.ts';
import { readAll } from '../os/line-reader.ts';
import { resolvePath } from '../os/paths.ts';
import { signalList, signalName, signalNumber } from '../os/signals.ts';
import { isKnown, reportError } from './builtin-support.ts';

export const colon: Builtin = () => 0;

export const falseCommand: Builtin = () => 1;

/** Returns the status argument, or the last status if there is none. Returns null if it is not a number. */
function statusArgument(call: BuiltinCall): number | null {
  const [text] = call.args;
  if (text === undefined) return call.shell.state.lastStatus;
  return /^[-+]?\d+$/.test(text) ? ((Number(text) % 256) + 256) % 256 : null;
}

function leave(call: BuiltinCall, kind: 'exit' | 'return'): number {
  const status = statusArgument(call);
  if (status === null) reportError(call, `${call.args[0]}: numeric argument required`);
  else if (call.args.length > 1) return reportError(call, 'too many arguments');
  call.shell.unwind({ kind });
  call.shell.state.lastStatus = status ?? 2;
  return call.shell.state.lastStatus;
}

export const exit: Builtin = (call) => leave(call, 'exit');

export const returnFrom: Builtin = (call) => {
  if (!call.shell.canReturn) return reportError(call, "can only `return' from a function or sourced script", 2);
  return leave(call, 'return');
};

function leaveLoop(call: BuiltinCall, kind: 'break' | 'continue'): number {
  const levels = Number(call.args[0] ?? '1');
  if (!call.shell.isInLoop) return reportError(call, "only meaningful in a `for', `while', or `until' loop", 0);
  if (!Number.isInteger(levels)) return reportError(call, `${call.args[0]}: numeric argument required`, 128);
  if (levels < 1) return reportError(call, `${call.args[0]}: loop count out of range`);
  call.shell.unwind({ kind, levels });
  return 0;
}

export const breakLoop: Builtin = (call) => leaveLoop(call, 'break');

export const continueLoop: Builtin = (call) => leaveLoop(call, 'continue');

export const evaluate: Builtin = (call) => {
  const text = call.args.join(' ');
  return text.trim() === '' ? 0 : call.shell.runSource(text, call.io);
};

export const source: Builtin = async (call) => {
  const [name, ...parameters] = call.args;
  if (name === undefined) return reportError(call, 'filename argument required', 2);
  const { state, services } = call.shell;
  const isInput = name === '/dev/stdin' || name === '/dev/fd/0';
  const text = isInput
    ? await readAll(call.io.stdin, call.io.signal)
    : services.host.files.read(resolvePath(state.cwd, name));
  if (text === null) return call.shell.complain(call.io, `${name}: No such file or directory`);
  const outerParameters = state.parameters;
  if (parameters.length > 0) state.parameters = parameters;
  state.lastStatus = 0;
  const { sourced } = state;
  state.sourced = [name, ...sourced];
  const status = await call.shell.runSourced(text, call.io).finally(() => {
    state.sourced = sourced;
  });
  if (parameters.length > 0) state.parameters = outerParameters;
  return status;
};

/**
 * `exec command` replaces the shell. The interpreter handles `exec` without a command, which redirects the shell's
 * streams.
 */
export const exec: Builtin = async (call) => {
  const args = [...call.args];
  // Skips the options, which have no effect here. `-a` takes a value.
  while (/^-[acl]/.test(args[0] ?? '')) if (args.shift() === '-a') args.shift();
  const [name] = args;
  if (name === undefined) return 0;
  const { state } = call.shell;
  if (!isKnown(call, name)) {
    reportError(call, `${name}: not found`, 127);
    if (!call.shell.isMain) call.shell.unwind({ kind: 'exit' });
    return 127;
  }
  state.traps.delete('EXIT');
  state.lastStatus = await call.shell.runArguments(args, call.io, true);
  call.shell.unwind({ kind: 'exit' });
  return state.lastStatus;
};

// --- trap -------------------------------------------------------------------------------------------------------------

/** `trap 'commands' EXIT INT`, `trap - INT`, `trap '' TERM`, `trap -p`, `trap -l` */
export const trap: Builtin = (call) => {
  const args = [...call.args];
  if (args[0] === '-l') {
    call.io.stdout.write(signalList);
    return 0;
  }
  if (args.length === 0 || args[0] === '-p') return showTraps(call, args.slice(1));
  if (args[0] === '--') args.shift();
  // `trap INT`, `trap - INT` and `trap 2 15` name no command, and so reset the signals.
  const isReset = args.length === 1 || args[0] === '-' || (/^\d+$/.test(args[0]!) && eventName(args[0]!) !== null);
  const command = isReset ? null : args.shift()!;
  if (args[0] === '-') args.shift();
  call.shell.state.outerTraps = null;
  let status = 0;
  for (const given of args) {
    const name = eventName(given);
    if (name === null) status = reportError(call, `${given}: invalid signal specification`);
    else if (command === null) call.shell.state.traps.delete(name);
    else call.shell.state.traps.set(name, command);
  }
  return status;
};

function eventName(given: string): string | null {
  const upper = given.toUpperCase().replace(/^SIG/, '');
  if (given === '0') return 'EXIT';
  if (trapEvents.includes(upper)) return upper;
  const number = signalNumber(given);
  return number === null ? null : (signalName(number) ?? null);
}

function showTraps(call: BuiltinCall, given: string[]): number {
  const traps = call.shell.state.outerTraps ?? call.shell.state.traps;
  const order = ['EXIT', ...Array.from({ length: 31 }, (_, index) => signalName(index + 1)!), 'DEBUG', 'ERR', 'RETURN'];
  const wanted = given.length > 0 ? given.map((each) => eventName(each) ?? each) : order;
  for (const name of wanted) {
    const command = traps.get(name);
    if (command !== undefined)
      call.io.stdout.write(`trap -- ${quoteForReading(command)} ${trapEvents.includes(name) ? name : `SIG${name}`}\n`);
  }
  return 0;
}
