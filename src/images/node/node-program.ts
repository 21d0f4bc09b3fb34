/**
 * Runs the user's own JavaScript: `node`, and the scripts of npm that start it. The program gets one event at a time,
 * and those that come while it computes wait for it.
 */

import { behaviourOf } from '../../docker/behaviour/labels.ts';
import { milliseconds } from '../../engine/kernel/time.ts';
import { CTRL_C, type Program, type ProgramContext } from '../../engine/runtime/program.ts';
import { fatalSignalNumber } from '../../engine/runtime/signals.ts';
import { skippedBuildOf } from '../../engine/runtime/skipped-build.ts';
import { type IncomingRequest, textResponse } from '../../engine/runtime/sockets.ts';
import { bytesOf } from '../../lib/bytes.ts';
import { receivedText } from '../servers/raw-http.ts';
import { NODE } from '../servers/stand-in.ts';
import type { GuestEvent, Message } from './bridge.ts';
import type { Plan } from './command-line.ts';
import { answered, carryOut, closeAll, forgetClient, isOverloaded } from './connections.ts';
import type { Outcome } from './machine/machine.ts';
import { machines } from './machines.ts';
import { planOf, whyStandIn } from './plan.ts';
import { type Effect, type NodeState, newRun, type Run } from './process-state.ts';
import { startEvent } from './start-event.ts';
import { noteGapIn } from './streams.ts';
import { note, Turn, WAKE } from './turn.ts';

const NEXT_STEP = 'next';
const FREE = 'free';
const STARTUP = milliseconds(40);
/** Node.js needs this much besides its heap. */
const OWN_BYTES = 12 * 2 ** 20;
/** Node's default backlog, for the requests that wait for a busy program. */
const BACKLOG = 511;
const CHILD_PID = 18;

export const node: Program<NodeState> = {
  name: NODE,
  accepts: (context, argv) =>
    !context.earlier.includes('standInCode') &&
    !behaviourOf(context.config.labels).stand_in &&
    whyStandIn(context, argv) === null,
  start(context, argv) {
    const skippedBuild = skippedBuildOf(context.image);
    context.executes?.({ kind: 'code', ...(skippedBuild && { skippedBuild }) });
    context.servesOwnPage?.();
    context.schedule(STARTUP, NEXT_STEP);
    return { ...(planOf(context, argv) as Plan), run: null, input: context.stdin ? [] : [null] };
  },
  timer(context, state, kind) {
    const { run } = state;
    if (kind === NEXT_STEP) nextStep(context, state);
    else if (run && kind === run.prefix + WAKE) deliver(context, state, { kind: 'wake' });
    else if (run && kind === run.prefix + FREE) resume(context, state, run);
  },
  accept(context, state, incoming) {
    // The kernel accepts connections for a program that hangs.
    if (!state.run?.memory) return false;
    receive(context, state, incoming);
    return true;
  },
  request: receive,
  hungUp,
  answer: (context, state, token, result) =>
    reply(context, state, token, (run, id) => answered(context, run, id, result)),
  chunk: (context, state, token, body) =>
    reply(context, state, token, (run, id) => (run.opened[id] ? [{ kind: 'chunk', id, body }] : [])),
  closed: (context, state, token) =>
    reply(context, state, token, (run, id) => {
      if (!run.opened[id]) return [];
      carryOut(context, run, ['close', id]);
      return [{ kind: 'closed', id }];
    }),
  resolved: (context, state, token, answer) =>
    reply(context, state, token, (_run, id) => [
      {
        kind: 'resolved',
        id,
        addresses: answer.ok ? answer.addresses : [],
        isTemporary: !answer.ok && answer.reason !== 'name not found',
      },
    ]),
  input(context, state, text) {
    if (context.tty && text?.includes(CTRL_C)) {
      context.write('stdout', '^C');
      // A terminal signals all of its processes.
      return void signalNode(context, state, 'INT');
    }
    const typed = context.tty && text !== null ? text.replaceAll('\r', '\n') : text;
    if (context.tty && typed) context.write('stdout', typed);
    state.input.push(typed === '\x04' && context.tty ? null : typed);
    passInput(context, state);
  },
  signal,
  isBacklogFull: ({ run }) => (run?.waiting?.events.filter(({ kind }) => kind === 'request').length ?? 0) >= BACKLOG,
  codeState({ run }, digests, withVariables) {
    if (!run?.memory || !digests.some((digest) => run.digests.includes(digest))) return undefined;
    return {
      listens: Object.values(run.listeners),
      requests: Object.values(run.lines),
      variables: withVariables ? machines().variablesIn(run.memory) : [],
    };
  },
  release: ({ run }) => void (run && release(run)),
};

function receive(context: ProgramContext, state: NodeState, incoming: IncomingRequest): void {
  noticeTimeouts(context, state, false);
  const { run } = state;
  const { connection, port, peer, hold, request } = incoming;
  const { protocol, method, path, host, headers, body } = request;
  const isDropped = context.earlier.includes('lenientConnections') && (run?.waiting?.events.length ?? 0) >= BACKLOG;
  // A server without TLS drops a client that begins a handshake.
  if (!run || request.tls || isDropped) return context.sockets.hangUp(connection, 'server');
  run.served[connection] = hold;
  if (request.bytes === undefined) run.awaited[connection] = protocol;
  const message: Message = { protocol, method, path, host, headers, body };
  if (request.connectOnly) message.connectOnly = true;
  if (run.socketPorts.includes(port)) message.bytes = request.bytes ?? bytesOf(receivedText(request));
  deliver(context, state, { kind: 'request', connection, port, peer, message, hold });
  // A client that says nothing, such as `nc -z`, waits for nothing but a greeting.
  if (message.bytes !== '' || run.awaited[connection] === undefined || hold) return;
  context.sockets.respond(connection, textResponse(''));
  hungUp(context, state, connection);
}

const isFirstProcess = ({ isChild, config }: ProgramContext, { parent }: NodeState): boolean =>
  !parent && !isChild && !config.init;

/** npm passes only SIGTERM and SIGINT on. A shell below it dies of the first, and ignores the second while it waits. */
function signal(context: ProgramContext, state: NodeState, name: string): boolean {
  if (state.parent !== 'npm' || context.earlier.includes('lenientConnections')) return signalNode(context, state, name);
  if (name !== 'TERM' && name !== 'INT') return false;
  if (!state.isShielded) return signalNode(context, state, name);
  if (name === 'TERM') endNpm(context, state, name);
  return true;
}

function signalNode(context: ProgramContext, state: NodeState, name: string): boolean {
  const number = fatalSignalNumber(name);
  noticeTimeouts(context, state, true);
  if (state.run?.listens.includes(`SIG${name}`)) deliver(context, state, { kind: 'signal', name: `SIG${name}` });
  else if (number === undefined || isFirstProcess(context, state)) return false;
  else if (state.parent !== 'npm') end(context, state, 128 + number);
  else endNpm(context, state, name);
  return true;
}

/** npm sends itself the signal that has ended its script. As the first process it survives that, and fails. */
function endNpm(context: ProgramContext, state: NodeState, name: string): void {
  const survives =
    isFirstProcess(context, { ...state, parent: null }) || context.earlier.includes('lenientConnections');
  if (survives) context.write('stderr', `npm error command failed\nnpm error signal SIG${name}\n`);
  end(context, state, survives ? 1 : 128 + fatalSignalNumber(name)!);
}

function hungUp(context: ProgramContext, state: NodeState, connection: number): void {
  if (!state.run || !(connection in state.run.served)) return;
  const { run } = state;
  // After a FIN, the client still reads what the program writes at once.
  deliver(context, state, { kind: 'hung-up', connection });
  forgetClient(run, connection);
}

/**
 * Simplified: the program learns of clients that have given up only with the next request or signal. Unless it `checksAll`,
 * this stops at the oldest one that still waits.
 */
function noticeTimeouts(context: ProgramContext, state: NodeState, checksAll: boolean): void {
  const served = state.run?.served ?? {};
  for (const key in served) {
    if (context.sockets.isOpen?.(Number(key)) === false) hungUp(context, state, Number(key));
    else if (!checksAll && !served[key]) return;
  }
}

function nextStep(context: ProgramContext, state: NodeState): void {
  const step = state.steps.shift();
  if (!step) return context.exit(0);
  if ('prints' in step) {
    context.write('stdout', step.prints);
    return nextStep(context, state);
  }
  if ('fails' in step) {
    context.write('stderr', step.fails);
    return context.exit(step.code);
  }
  // Packages read these variables while they load.
  const modules = [...context.config.env, ...step.env].some((entry) => /^(DEBUG|NODE_DEBUG|USER)=/.test(entry))
    ? {}
    : step.modules;
  state.isShielded = step.isShielded;
  state.run = newRun(`${state.steps.length}/`, machines().newMemory(modules));
  deliver(context, state, startEvent(context, step, isFirstProcess(context, state) ? 1 : CHILD_PID));
}

function reply(
  context: ProgramContext,
  state: NodeState,
  token: string,
  eventsOf: (run: Run, id: number) => GuestEvent[],
): void {
  const { run } = state;
  if (!run || !token.startsWith(run.prefix)) return;
  for (const event of eventsOf(run, Number(token.slice(run.prefix.length)))) {
    if (event.kind === 'chunk') noteGapIn(context, run, event.body);
    if (state.run === run) deliver(context, state, event);
  }
}

function passInput(context: ProgramContext, state: NodeState): void {
  if (state.input.length > 0 && state.run?.listens.includes('stdin'))
    deliver(context, state, { kind: 'input', text: state.input.shift() ?? null });
}

export function deliver(context: ProgramContext, state: NodeState, event: GuestEvent): void {
  const { run } = state;
  if (!run?.memory) return;
  if (run.waiting) return void run.waiting.events.push(event);
  const pool = machines();
  const machine = pool.machineFor(run.memory);
  const turn = new Turn(context, run, machine);
  const outcome = machine.deliver(event, turn.host());
  const { now, busyUntil } = turn;
  run.busyUntil = busyUntil;
  run.cpuTime += turn.cpuTime;
  const code = outcome.kind === 'done' ? exceededLimit(context, machine.heapBytes) : exitCodeOf(context, run, outcome);
  if (code !== null) turn.effects.push(['exit', code]);
  if (outcome.kind !== 'done' || code !== null) release(run);
  // What an endless loop was about to send would have waited for the event loop.
  if (outcome.kind === 'endless') return;
  if (now === context.now) return takeEffect(context, state, run, turn.effects);
  run.waiting = { events: [], effects: turn.effects };
  context.schedule(now - context.now, run.prefix + FREE);
}

function resume(context: ProgramContext, state: NodeState, run: Run): void {
  const { events, effects } = run.waiting!;
  run.waiting = null;
  takeEffect(context, state, run, effects);
  for (const event of events) if (state.run === run) deliver(context, state, event);
}

function takeEffect(context: ProgramContext, state: NodeState, run: Run, effects: readonly Effect[]): void {
  for (const effect of effects) {
    if (effect[0] === 'exit') return end(context, state, effect[1]);
    if (isOverloaded(run, effect)) {
      note(
        context,
        run,
        'the simulator has ended this program, because it has too many connections or unanswered calls.',
      );
      return end(context, state, 1);
    }
    carryOut(context, run, effect);
  }
  passInput(context, state);
}

/** Returns the exit code if the kernel kills the process for its memory. */
function exceededLimit(context: ProgramContext, heapBytes: number): number | null {
  return context.allocate(OWN_BYTES + heapBytes) ? null : 137;
}

/** Reports how the machine has stopped. Returns null if the process hangs, or has chosen its own code. */
function exitCodeOf(context: ProgramContext, run: Run, outcome: Outcome): number | null {
  if (outcome.kind === 'fault') {
    note(
      context,
      run,
      `the simulated Node.js has failed. This is a gap in Swarmscope, not an error in your code.\n${outcome.text}`,
      'skipped',
    );
    return 1;
  }
  if (outcome.kind === 'too-deep') {
    note(context, run, 'this program has nested its calls or data so deeply that it cannot catch the error here.');
    context.write('stderr', 'RangeError: Maximum call stack size exceeded\n');
    return 1;
  }
  if (outcome.kind === 'endless')
    note(
      context,
      run,
      'this program has computed for too long without a pause. The simulator takes that for an endless loop, so it hangs from now on. Your code may be right: real Node.js is much faster and has no such limit.',
    );
  if (outcome.kind !== 'out-of-memory') return null;
  note(
    context,
    run,
    `this program needs more than the ${outcome.limitBytes / 2 ** 20} MiB of heap that the simulator gives it.`,
  );
  if (context.config.memoryBytes > 0 && !context.allocate(Number.POSITIVE_INFINITY)) return 137;
  context.write('stderr', 'FATAL ERROR: Reached heap limit Allocation failed - JavaScript heap out of memory\n');
  return 134;
}

function release(run: Run): void {
  if (run.memory) machines().discard(run.memory);
  run.memory = null;
}

function end(context: ProgramContext, state: NodeState, code: number): void {
  const { run } = state;
  state.run = null;
  if (run) {
    release(run);
    closeAll(context, run);
  }
  if (code === 0 && state.steps.length > 0) context.schedule(STARTUP, NEXT_STEP);
  else context.exit(code);
}
