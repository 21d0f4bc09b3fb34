/** Prepares a simple command: its words, assignments, redirections and wrappers. Source: POSIX sh, 2.9.1. */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import { clientNamed } from '../../lib/clients/catalogue.ts';
import { noteIgnored } from './command.ts';
import { dispatch } from './dispatch.ts';
import { replaceShell } from './first-process.ts';
import { begin } from './script-client.ts';
import { leave } from './script-exits.ts';
import type { ScriptState } from './script-state.ts';
import { assign, describeCommands } from './shell-builtins.ts';
import { expandText, expandWord } from './shell-expansion.ts';
import { isDash, popFrame, ShellError, topFrame, unwindTo } from './shell-state.ts';
import { openStreams, writeTo } from './shell-streams.ts';
import { compileCommand, type SimpleCommand } from './shell-syntax.ts';

/** Simplified: a variable that has grown this long is taken to grow without end. */
const LONGEST_VARIABLE = 2 ** 21;

/** Expands a simple command, opens its streams and runs it. */
export function execute(context: ProgramContext, state: ScriptState, instruction: SimpleCommand): number | 'wait' {
  const words = instruction.words.flatMap((word) => expandWord(context, state, word));
  state.prefix = [];
  for (const { name, value } of instruction.assignments) {
    const entry = `${name}=${expandText(context, state, value)}`;
    if (entry.length > LONGEST_VARIABLE && !context.allocate(Number.POSITIVE_INFINITY)) {
      context.exit(137);
      return 'wait';
    }
    if (words.length > 0) state.prefix.push(entry);
    else assign(state, [entry]);
  }
  const tested = instruction.tested === true || topFrame(state).tested;
  state.checksStatus = !tested;
  if (state.scope.options.includes('x') && words.length > 0)
    writeTo(context, state, topFrame(state).stderr, `+ ${words.join(' ')}\n`);
  if (!isDash(state) && probesPort(context, state, instruction)) return 'wait';
  const streams = openStreams(context, state, instruction);
  if (!streams) return 0;
  state.sinks = { stdout: streams.stdout, stderr: streams.stderr };
  const statusBefore = state.status;
  state.status = words.length > 0 ? 0 : state.substitutionStatus;
  state.substitutionStatus = 0;
  if (Object.hasOwn(state.scope.functions, words[0] ?? '')) state.status = statusBefore;
  const isLenient = context.earlier.includes('lenientPrograms');
  const first = instruction.starter && !isLenient ? undefined : words[0];
  if (first === 'exit' || first === 'return') {
    if (!/^-?\d+$/.test(words[1] ?? '0')) throw new ShellError(`${words[0]}: Illegal number: ${words[1]}`);
    const status = words[1] === undefined ? statusBefore : Number.parseInt(words[1], 10) & 255;
    if (words[0] === 'exit' || !unwindTo(context, state, 'function', 'source')) return leave(context, state, status);
    state.status = status;
    popFrame(context, state);
    return 0;
  }
  if (first === 'exec' && words.length === 1)
    Object.assign(topFrame(state), state.sinks, streams.input !== null && { input: streams.input });
  if (first === 'exec' && words.length > 1) {
    // The command replaces the shell, so nothing after it runs.
    state.scope.traps = {};
    replaceShell(state);
    const frame = topFrame(state);
    Object.assign(frame, { code: [instruction, ...compileCommand(['exit'])], at: 1 });
  }
  const { command, starter } = withoutWrappers(context, state, words, instruction.starter);
  const [path, ...args] = command;
  if (path === undefined || context.launcher?.build?.skips(command)) return 0;
  const call = { context, state, args, streams: { ...streams, tested } };
  if (path !== 'command' || starter) return dispatch(call, state, path, starter);
  describeCommands(call, args.slice(1), args[0] === '-V');
  return 0;
}

/** Simplified: a command with bash's `/dev/tcp/HOST/PORT` in a redirection only tests whether the port is open. */
function probesPort(context: ProgramContext, state: ScriptState, { redirections }: SimpleCommand): boolean {
  for (const { target } of redirections) {
    const [first] = target;
    if (first?.kind !== 'text' || !first.text.startsWith('/dev/tcp/')) continue;
    state.sinks = { stdout: 'none', stderr: 'none' };
    begin(context, state, clientNamed('nc')!, ['-z', ...expandText(context, state, target).split('/').slice(3)], '');
    return true;
  }
  return false;
}

/**
 * Removes commands that only run their arguments. The assignments of `env` join the command's own. `starter` is the
 * last of them that can start only programs, and no builtins or functions.
 */
function withoutWrappers(
  context: ProgramContext,
  state: ScriptState,
  [...words]: readonly string[],
  outer: string | undefined,
): { command: string[]; starter: string | undefined } {
  for (let last = outer; ;) {
    const starter = context.earlier.includes('lenientPrograms') ? undefined : last;
    const name = (words[0] ?? '').replace(/^\/usr\/bin\//, '');
    const isWrapper =
      ['time', 'nohup', 'nice'].includes(name) ||
      (name === 'env' && words.length > 1) ||
      (name === 'busybox' && /^\w/.test(words[1] ?? '')) ||
      (!starter && (name === 'exec' || (name === 'command' && !/^-[vV]$/.test(words[1] ?? ''))));
    if (!isWrapper) return { command: words, starter };
    if (words.shift() === 'time') noteIgnored(context, 'the measurement of time');
    while (words[0]?.startsWith('-')) {
      const option = words.splice(0, /^-[anuC]$/.test(words[0]) ? 2 : 1).join(' ');
      if (option !== '--') noteIgnored(context, `${name} ${option}`);
    }
    if (name === 'env') {
      while (/^\w+=/.test(words[0] ?? '')) state.prefix.push(words.shift()!);
      if (words.length === 0) return { command: ['env'], starter };
    }
    if (name !== 'command') last = name;
  }
}
