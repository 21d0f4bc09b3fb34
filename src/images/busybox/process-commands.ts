/** The commands that wait for processes or end them: `sleep`, `wait`, `kill` and `timeout`. */

import { seconds } from '../../engine/kernel/time.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { fatalSignalNumber, signalName } from '../../engine/runtime/signals.ts';
import { parseInterval } from '../../lib/sleep-interval.ts';
import { bad, good, type Output, skipped } from './command.ts';
import { becomesFirst } from './first-process.ts';
import { current, give, type ScriptState } from './script-state.ts';
import { builtinOptions, type Call, fail } from './shell-builtins.ts';
import { BACKGROUND_PID, JOB_PID } from './shell-expansion.ts';
import { pushFrame } from './shell-state.ts';
import { compileCommand } from './shell-syntax.ts';

export function sleep(context: ProgramContext, state: ScriptState, args: readonly string[]): number | 'wait' {
  const invalid = args.length === 0 ? '' : args.find((word) => sleepTime(word) === 0);
  if (invalid !== undefined)
    return give(context, state, bad(invalid === '' ? 'sleep: missing operand' : `sleep: invalid number '${invalid}'`));

  const time = args.map(sleepTime).reduce((sum, one) => (sum === 'wait' || one === 'wait' ? 'wait' : sum + one));
  return current(state).background ? sendToBackground(context, state, time) : time;
}

const namesJob = (word: string): boolean => word === JOB_PID || /^%[1%+]?$/.test(word);

/** Simplified: only the container's main process and the shell's own server can be signalled. */
export function kill(context: ProgramContext, { job }: ScriptState, args: readonly string[]): Output {
  const [first = '', ...rest] = args[0] === '-s' ? [`-${args[1]}`, ...args.slice(2)] : args;
  const [signal, ids] = first.startsWith('-') ? [signalName(first.slice(1)), rest] : ['TERM', args];
  if (job?.status === null && ids.some(namesJob)) {
    if (signal !== '0') context.launcher?.signal?.(signal);
    return good();
  }
  if (first === '-l' || ids.some((id) => id === BACKGROUND_PID || /^(0$|[-%])/.test(id)))
    return skipped(`kill ${args.join(' ')}`);
  // The kernel keeps those away from it that it cannot handle.
  if (ids.includes('1') && !['0', 'KILL', 'STOP'].includes(signal)) context.signalMain(signal);
  const other = ids.find((id) => id !== '1');
  if (other !== undefined) return bad(`kill: can't kill pid ${other}: No such process`);
  return ids.length > 0 ? good() : bad('kill: you need to specify whom to kill');
}

export function sendToBackground(context: ProgramContext, state: ScriptState, time: number | 'wait'): number {
  const end = time === 'wait' ? Number.MAX_SAFE_INTEGER : context.now + time;
  state.background = Math.max(state.background ?? 0, end);
  if (state.job) state.job.isLatest = false;
  return 0;
}

/** Implements `wait`. */
export function awaitBackground(context: ProgramContext, state: ScriptState, args: readonly string[]): number | 'wait' {
  const { job } = state;
  const isAlone = args.some((word) => word === '-n' || namesJob(word));
  if (job?.status === null && (isAlone || args.length === 0)) {
    job.awaited = isAlone ? 'alone' : 'all';
    state.waiting = true;
    return 'wait';
  }
  if (job && isAlone) {
    state.status = job.status ?? 0;
    return 0;
  }
  if (state.listeners.length > 0) state.background = Number.MAX_SAFE_INTEGER;
  const left = (state.background ?? 0) - context.now;
  state.background = null;
  if (left <= 0) return 0;
  state.waiting = true;
  return left > FOREVER ? 'wait' : left;
}

/** Notes the exit of the server in the background, and returns how much longer the shell waits. */
export function endJob(context: ProgramContext, state: ScriptState, status: number): number | 'wait' {
  const { job } = state;
  if (!job) return 'wait';
  const { awaited } = job;
  Object.assign(job, { status, awaited: null });
  return awaited ? awaitBackground(context, state, awaited === 'alone' ? [JOB_PID] : []) : 'wait';
}

/** Ends a `wait` for the server, which then reports the signal. */
export function interruptWait(state: ScriptState, signal: string): void {
  if (!state.job?.awaited) return;
  state.job.awaited = null;
  state.status = 128 + (fatalSignalNumber(signal) ?? 0);
}

/** Longer than any simulation. */
const FOREVER = seconds(1e9);

function sleepTime(argument: string | undefined): number | 'wait' {
  const length = parseInterval(argument ?? '');
  if (length === null) return 0;
  return Number.isFinite(length) ? Math.max(1, seconds(length)) : 'wait';
}

export const TIMEOUT = 'timeout';

/** Implements `timeout DURATION COMMAND`. Simplified: the command cannot trap the signal. */
export function startTimeout(call: Call): void {
  const { context, state, streams } = call;
  const spec = { short: '', unsimulated: '-s= --signal= -k= --kill-after=' };
  const [time, ...command] = builtinOptions(call, 'timeout', spec)?.operands ?? [];
  const limit = sleepTime(time);
  if (limit === 0 || command.length === 0) return fail(call, 'Usage: timeout SECS PROG ARGS', 1);
  const deadline = limit === 'wait' || time === '0' ? Number.MAX_SAFE_INTEGER : context.now + limit;
  const own = { deadline, isFirst: becomesFirst(state), isReplaced: true };
  pushFrame(context, state, 'subshell', compileCommand(command, 'timeout'), { ...streams, ...own });
  if (deadline < Number.MAX_SAFE_INTEGER) context.schedule(deadline - context.now, TIMEOUT);
}
