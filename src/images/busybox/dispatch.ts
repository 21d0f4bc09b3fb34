/** Finds the implementation of a command's name in a container, and runs it. */

import type { ProgramContext } from '../../engine/runtime/program.ts';
import { clientNamed } from '../../lib/clients/catalogue.ts';
import { ownValue } from '../../lib/go-template/own-value.ts';
import { CRLF_NOTE, findProgram, type NoProgram } from '../catalogue/find-program.ts';
import { distributionOf } from '../catalogue/image-files.ts';
import { baseName } from '../catalogue/image-tools.ts';
import { bad, noteIgnored, type Output, skipped } from './command.ts';
import { echoArguments } from './dash.ts';
import { isUnsimulatedFile } from './file-commands.ts';
import { becomesFirst } from './first-process.ts';
import { type MemoryDemand, memoryDemandOf, pipedDemandOf, STRESS_FAILURE } from './memory-hog.ts';
import { listen, wantsToListen } from './netcat-listener.ts';
import { awaitBackground, kill, sendToBackground, sleep, startTimeout } from './process-commands.ts';
import { begin } from './script-client.ts';
import { readLine, startReading, takeAllInput } from './script-input.ts';
import { current, give, type ScriptState } from './script-state.ts';
import { BUILTINS, type Call, isBuiltin, isShell, scriptArguments, startShell, xargs } from './shell-builtins.ts';
import { childContext, isDash, noteSkipped, pushFrame } from './shell-state.ts';
import { inputSource } from './shell-streams.ts';
import { SMALL_COMMANDS } from './small-commands.ts';
import { awaitFiles, startFollowing } from './tail-follow.ts';

/** Runs a function, builtin, script or executable. A `starter` such as `env` finds only the last two. */
export function dispatch(call: Call, state: ScriptState, path: string, starter?: string): number | 'wait' {
  const { args, streams } = call;
  const isOwn = !starter && isBuiltin(state, path);
  const body = starter ? undefined : ownValue(state.scope.functions, path);
  const builtin = isOwn ? ownValue(BUILTINS, path) : undefined;
  if (body) {
    const { parameters } = state.scope;
    pushFrame(call.context, state, 'function', body, { ...streams, caller: { parameters, variables: {} } });
    state.scope.parameters = [parameters[0]!, ...args];
  } else builtin?.(call);
  if (body || builtin) return 0;
  if (isOwn && path === 'read') return readLine(call, state);
  const context = childContext(call.context, state);
  const found = isOwn ? null : findProgram(context, path);
  if (found?.kind === 'file' && found.hasCrlf && !context.launcher?.build)
    return give(context, state, bad(`sh: ${path}: not found\n${CRLF_NOTE}`, 127));
  const isAdmitted = context.launcher?.admits(path, found?.kind !== 'none') ?? true;
  if (found && !isAdmitted)
    return give(context, state, cannotRun(context, path, found.kind === 'none' ? found.why : 'absent', starter));
  if (isOwn && isDash(state) && /^(\[|test)$/.test(path) && args[1] === '==')
    return give(context, state, bad(`sh: ${path}: ${args[0]}: unexpected operator`, 2));
  const name = found?.kind === 'file' || found?.kind === 'unknown' ? '' : baseName(path);
  const scriptFile = found?.kind === 'file' ? scriptArguments(context, state, found.path) : null;
  const source = inputSource(state, streams);
  let stdin = source?.input ?? '';
  const isBackground = current(state).background === true;
  if (isBackground && (scriptFile || isShell(name) || (clientNamed(name) && !wantsToListen(args))))
    noteIgnored(context, `& after ${name}`);
  if (scriptFile) startShell({ ...call, args: [...scriptFile, ...args] }, 'sh', '');
  else if (isShell(name)) startShell(call, name, streams.input ?? '');
  if (scriptFile || isShell(name)) return 0;
  if (name === 'cat' && !source && args.every((word) => word === '-' || word === '-u') && (state.input || context.tty))
    return state.input ? startReading(context, state, 'stream') : 'wait';
  if (name === 'xargs') xargs(call, stdin);
  if (name === 'timeout') startTimeout(call);
  if (name === 'xargs' || name === 'timeout') return 0;
  if (name === 'nc' && wantsToListen(args)) return listen(context, state, args, stdin);
  if (name === 'nc' && !source && state.input && state.direct && !args.some((word) => /^-\w*z/.test(word))) {
    // It sends what is typed or piped into the container, once that has ended.
    if (state.reading !== 'all') return startReading(context, state, 'all');
    stdin = takeAllInput(context, state);
  }
  const isPiped = typeof streams.stdout === 'object' && 'buffer' in streams.stdout;
  const readsZeros = state.zeros !== undefined;
  const runsCode = name === 'node' && !context.earlier.includes('standInCode');
  const demand = (runsCode ? null : memoryDemandOf([name, ...args])) ?? pipedDemandOf(state, [name, ...args], isPiped);
  if (demand) return takeMemory(context, state, demand);
  if (readsZeros) noteIgnored(context, 'the content of /dev/zero');
  if (name === 'sleep') return sleep(context, state, args);
  if (name === 'wait') return awaitBackground(context, state, args);
  if (name === 'kill') return give(context, state, kill(context, state, args));
  if (name === 'watch') {
    context.log('stderr', 'swarmscope: watch is not simulated in containers, and only waits.');
    return 'wait';
  }
  const client = context.launcher?.build ? undefined : clientNamed(name);
  if (client) {
    begin(context, state, client, args, stdin, !source && state.input !== null);
    return 'wait';
  }
  const command = ownValue(SMALL_COMMANDS, name);
  if (!command) return launch(context, state, [path, ...args]);
  if (name === 'tail' && args.some((word) => /^-\w*[fF]|^--follow/.test(word))) awaitFiles(context, args);
  const unknown = READS_NO_FILES.test(name) ? undefined : args.find((word) => isUnsimulatedFile(context, word));
  const hasAllInput = state.reading === 'all';
  if (hasAllInput) stdin = takeAllInput(context, state);
  const words = isOwn && name === 'echo' && isDash(state) ? echoArguments(args) : args;
  const output = unknown === undefined ? command(context, words, stdin, name) : skipped(`${name} of ${unknown}`);
  if (output.readInput && source) source.input = '';
  // The command runs again when the process's own stdin has ended.
  else if (output.readInput && state.input && !hasAllInput) return startReading(context, state, 'all');
  give(context, state, output);
  const { follows } = output;
  if (follows && (follows.length > 0 || (output.readInput && !source)))
    return startFollowing(context, state, follows, isPiped);
  // Simplified: `top` prints one screen. It stays, unless it has a limit or a prompt waits for it.
  return name === 'top' && !state.interactive && !args.some((word) => /^-\w*n/.test(word)) ? 'wait' : 0;
}

/** Commands whose arguments are only text. */
const READS_NO_FILES = /^(:|echo|printf|basename|dirname|expr|tr|df|true|false)$/;

/** Runs a command that the shell does not implement, such as the image's server. */
function launch(context: ProgramContext, state: ScriptState, words: readonly string[]): number | 'wait' {
  const isBackground = Boolean(current(state).background);
  if (!context.launcher) return give(context, state, cannotRun(context, words[0]!, 'absent'));
  const result = context.launcher.start({ words, env: context.config.env, isBackground, isFirst: becomesFirst(state) });
  if (result === 'skipped') noteSkipped(state);
  if (result !== 'background' || !isBackground) return result === 'foreground' ? 'wait' : 0;
  if (context.earlier.includes('lenientConnections')) return sendToBackground(context, state, 'wait');
  state.job = { status: null, isLatest: true, awaited: null };
  return 0;
}

/** Runs a command that allocates memory. The kernel kills that command, and the shell goes on. */
function takeMemory(
  context: ProgramContext,
  state: ScriptState,
  { bytes, holds, parent }: MemoryDemand,
): number | 'wait' {
  if (context.allocate(bytes) || parent === 'stress-ng') return holds ?? 'wait';
  const killed = { code: 137, out: '', err: state.direct ? '' : 'Killed\n' };
  return give(context, state, parent ? { code: 1, out: '', err: STRESS_FAILURE } : killed);
}

/** Reports a program that cannot start, in the words of the shell or of its `starter`. */
function cannotRun(context: ProgramContext, path: string, why: NoProgram['why'], starter?: string): Output {
  context.missesProgram?.();
  const isDenied = why === 'denied' || why === 'directory';
  const fail = (subject: string, absent = 'No such file or directory'): Output =>
    bad(`${subject}: ${isDenied ? 'Permission denied' : absent}`, isDenied ? 126 : 127);
  if (!starter || starter === 'exec') return fail(`sh: ${starter ? 'exec: ' : ''}${path}`, 'not found');
  if (starter === 'busybox') return fail(path, 'applet not found');
  if (starter === 'xargs') return fail(`xargs: ${path}`);
  const gnuWords = /^(env|nice)$/.test(starter) ? '' : 'failed to run command ';
  return fail(
    `${starter}: ${distributionOf(context.config.image) === 'alpine' ? "can't execute " : gnuWords}'${path}'`,
  );
}

/** Executables that the shell runs itself. */
const SPECIAL = new Set('sleep watch kill sh bash ash dash time nohup nice timeout xargs'.split(' '));

/** Returns true if the shell implements the tool of this name. */
export function isExecutable(path: string): boolean {
  const name = baseName(path);
  return SPECIAL.has(name) || Object.hasOwn(SMALL_COMMANDS, name) || clientNamed(name) !== undefined;
}
