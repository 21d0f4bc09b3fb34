/**
 * The shell inside containers. It runs the main process of shell images (`sh -c 'while true; do ...'`, `ping web`,
 * `sleep 1d`), execs and health checks. A script is a stack of instruction lists with their program counters. The current command
 * may be a network client with its own state.
 *
 * Stdin (`docker run -i`, `exec -it`) goes to the command that is reading: the prompt, `cat` or a filter.
 *
 * Commands that it does not implement go to `launch.ts`. Simplified: only those, `sleep` and `nc -l` run in the
 * background; any other command runs in the foreground, with a note if it may take time.
 */

import { callResultOf, lookUpResultOf } from '../../engine/runtime/client-calls.ts';
import { JOB_EXITED, type Program, type ProgramContext, SERVER_EXITED } from '../../engine/runtime/program.ts';
import type { IncomingRequest } from '../../engine/runtime/sockets.ts';
import { findProgram, refusalOf } from '../catalogue/find-program.ts';
import { distributionOf } from '../catalogue/image-files.ts';
import { derived } from '../servers/derived-context.ts';
import { receivedText, sendReply } from '../servers/raw-http.ts';
import { trapsOfFirst } from './first-process.ts';
import { listenerAt, stopListening } from './netcat-listener.ts';
import { endJob, interruptWait, TIMEOUT } from './process-commands.ts';
import { CLIENT, notifyClient } from './script-client.ts';
import { abandonCommand } from './script-exits.ts';
import { INPUT } from './script-input.ts';
import { prompt, run, serve } from './script-runner.ts';
import { initialState, type ScriptState, WAKE, wakeAfter, write } from './script-state.ts';
import { BUILTINS } from './shell-builtins.ts';
import { childContext, popFrame, topFrame } from './shell-state.ts';
import { writeTo } from './shell-streams.ts';
import { FOLLOW, follow } from './tail-follow.ts';
import { takeKeys } from './terminal-input.ts';

export const script: Program<ScriptState> & { print: typeof write } = {
  name: 'script',
  print: write,
  start(context, argv) {
    const state = initialState(context, argv);
    const [word = ''] = argv;
    const found = findProgram(context, word);
    if (found.kind === 'none' && isRefused(context, word)) {
      const { text, status } = refusalOf(word, found);
      context.log('stderr', `OCI runtime exec failed: exec failed: ${text}`);
      context.exit(status);
    }
    // An interactive shell without stdin will never get a command.
    else if (!state.interactive || state.input) run(context, state);
    return state;
  },
  input(context, state, text) {
    if (!state.input) return;
    if (!context.tty) {
      if (text === null) state.input.ended = true;
      else state.input.text += text;
    } else {
      let left: string | null = text ?? '';
      for (;;) {
        left = takeKeys(state.input, left, (echo) => context.write('stdout', echo));
        if (left === null) break;
        interrupt(context, state);
      }
    }
    serve(context, state);
  },
  timer(context, state, kind) {
    if (kind === INPUT) return serve(context, state);
    if (kind === TIMEOUT) return expire(context, state);
    if (kind === `${WAKE}${state.wakes}`) return run(context, state);
    if (kind === `${FOLLOW}${state.wakes}`) return follow(context, state);
    if (kind.startsWith(SERVER_EXITED)) {
      state.status = Number(kind.slice(SERVER_EXITED.length));
      return run(context, state);
    }
    if (kind.startsWith(JOB_EXITED)) {
      const left = endJob(context, state, Number(kind.slice(JOB_EXITED.length)));
      return left === 'wait' ? undefined : wakeAfter(context, state, left);
    }
    if (!kind.startsWith(CLIENT)) return;
    notifyClient(context, state, (client, io, inner) => client.woke?.(io, inner, kind.slice(CLIENT.length)));
  },
  answer(context, state, token, result) {
    notifyClient(context, state, (client, io, inner) => client.answered?.(io, inner, token, callResultOf(result)));
  },
  resolved(context, state, token, answer) {
    notifyClient(context, state, (client, io, inner) => client.resolved?.(io, inner, token, lookUpResultOf(answer)));
  },
  closed(context, state, token) {
    notifyClient(context, state, (client, io, inner) => client.closed?.(io, inner, token));
  },
  request: acceptConnection,
  signal(context, state, signal) {
    const action = state.scope.traps[signal];
    const own = context.earlier.includes('lenientConnections') ? action : trapsOfFirst(state)[signal];
    // The trap of a script that this one has started does not count, and its own waits for that script's end.
    if (own === undefined || own === '' || own !== action) return own !== undefined;
    state.pending.push(own);
    interruptWait(state, signal);
    // A signal interrupts `wait`, but not a running command.
    if (state.waiting) {
      state.wakes++;
      run(context, state);
    }
    return true;
  },
};

/** A build admits any program. Under an earlier rule, an exec could start the shell's own commands. */
function isRefused({ launcher, earlier }: ProgramContext, word: string): boolean {
  const isBuiltin = Object.hasOwn(BUILTINS, word) || /^(:|\[\[|command|exec|exit|read|return|wait)$/.test(word);
  return launcher?.admits(word, false) === false && !(isBuiltin && earlier.includes('lenientPrograms'));
}

/** Handles Ctrl-C. */
function interrupt(context: ProgramContext, state: ScriptState): void {
  notifyClient(context, state, (client, io, inner) => client.interrupted?.(io, inner));
  stopCommand(context, state);
  if (!state.interactive) return context.exit(130);
  abandonCommand(context, state, 130);
  prompt(context, state);
}

/** Stops whatever the script is waiting for. */
function stopCommand(context: ProgramContext, state: ScriptState): void {
  const own = state.client;
  if (own && !own.done) {
    for (const connection of Object.values(own.connections)) context.sockets.hangUp(connection);
    own.done = true;
  }
  for (const listener of state.listeners) if (!listener.background) stopListening(context, state, listener);
  interruptWait(state, 'INT');
  state.wakes++;
  state.waiting = false;
  state.reading = null;
}

/** Ends the command of a `timeout` that has expired. Busybox reports SIGTERM, and GNU's reports 124. */
function expire(context: ProgramContext, state: ScriptState): void {
  const depth = state.frames.findIndex(({ deadline }) => deadline !== undefined && deadline <= context.now);
  if (depth < 0) return;
  stopCommand(context, state);
  while (state.frames.length > depth) popFrame(context, state);
  state.status = distributionOf(context.config.image) === 'alpine' ? 143 : 124;
  run(context, state);
}

function acceptConnection(context: ProgramContext, state: ScriptState, incoming: IncomingRequest): void {
  const listener = listenerAt(state, incoming);
  if (!listener) return context.sockets.hangUp(incoming.connection);
  const { sinks, program, verbose } = listener;
  const { address, port } = incoming.peer;
  const received = receivedText(incoming.request);
  if (verbose) writeTo(context, state, sinks.stderr, `connect to [::]:${listener.port} from ${address}:${port}\n`);
  if (program.length === 0) writeTo(context, state, sinks.stdout, received);
  sendReply(
    context,
    incoming.connection,
    incoming.request.protocol,
    program.length === 0 ? listener.reply : outputOf(childContext(context, state), program, received),
  );
  listener.reply = '';
  if (listener.keepsListening) return;
  stopListening(context, state, listener);
  if (!listener.background || (state.waiting && state.listeners.length === 0)) wakeAfter(context, state, 1);
}

/** Returns what a command prints before it first has to wait. */
function outputOf(context: ProgramContext, argv: readonly string[], input: string): string {
  let output = '';
  const detached = derived(context, {
    stdin: false,
    tty: false,
    write: (_, text) => void (output += text),
    exit: () => undefined,
    schedule: () => undefined,
  });
  const state = initialState(detached, argv);
  topFrame(state).input = input;
  run(detached, state);
  return output;
}
