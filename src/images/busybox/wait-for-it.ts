/**
 * `wait-for-it.sh HOST:PORT [-t SECONDS] [-s] [-q] [-- COMMAND]` polls the port once a second and then execs the
 * command. Many images run it before a program that needs a database. Source: `vishnubob/wait-for-it: wait-for-it.sh`.
 * Simplified: it is recognized by its name, whatever the file contains.
 */

import type { Image } from '../../engine/runtime/container.ts';
import { chosenProgram, deliverInput, type Program, type ProgramContext } from '../../engine/runtime/program.ts';
import { imitationOf } from '../imitation.ts';
import { derived, type Step } from '../servers/derived-context.ts';

/** Returns true if the path has this script's name. */
export function isWaitForIt(path: string): boolean {
  return /(^|\/)wait-for(-it)?(\.sh)?$/.test(path);
}

interface WaitState {
  /** The running program: first the polling loop, then the command. */
  inner: { name: string; state: unknown };
  target: string;
  startedAt: number;
  /** 0 means no limit. */
  timeout: number;
  isQuiet: boolean;
  /** The command is not run if the port was never open. */
  isStrict: boolean;
  command: readonly string[];
  isOver: boolean;
}

/** Program lookups, passed in by the catalogue. */
interface Catalogue {
  named(name: string): Program;
  forImage(image: Image): { program: Program; argv: readonly string[] };
}

const TIMED_OUT = 124;

/** Creates the program. It looks up its command in `catalogue`. */
export function waitingProgram(catalogue: Catalogue): Program<WaitState> {
  /** Runs a step of the inner program, and starts the command when the loop exits. */
  const within = (context: ProgramContext, state: WaitState, act: Step): void => {
    let ended: number | null = null;
    const exit = state.isOver ? context.exit : (code: number) => void (ended ??= code);
    act(catalogue.named(state.inner.name), derived(context, { exit }), state.inner.state);
    if (ended !== null) goOn(context, state, ended);
  };

  const goOn = (context: ProgramContext, state: WaitState, code: number): void => {
    const seconds = Math.floor((context.now - state.startedAt) / 1e6);
    const isOpen = code === 0;
    if (!state.isQuiet)
      context.log(
        'stderr',
        isOpen
          ? `wait-for-it.sh: ${state.target} is available after ${seconds} seconds`
          : `wait-for-it.sh: timeout occurred after waiting ${state.timeout} seconds for ${state.target}`,
      );
    state.isOver = true;
    if (state.command.length === 0) return context.exit(code);
    if (!isOpen && state.isStrict) {
      context.log('stderr', 'wait-for-it.sh: strict mode, refusing to execute subprocess');
      return context.exit(code);
    }
    const image = { ...context.image!, entrypoint: [...state.command], command: [] };
    const { program: usual, argv } = catalogue.forImage(image);
    const isEarlier = context.earlier.includes('standInCode');
    const program = isEarlier ? usual : chosenProgram(usual, context, argv, catalogue.named);
    context.executes?.(imitationOf(context.image, 'server'));
    state.inner = { name: program.name, state: program.start(context, argv) };
  };

  return {
    name: 'wait-for-it',
    start(context, argv) {
      const state = read(argv, context.now);
      if (!state.isQuiet)
        context.log(
          'stderr',
          state.timeout > 0
            ? `wait-for-it.sh: waiting ${state.timeout} seconds for ${state.target}`
            : `wait-for-it.sh: waiting for ${state.target} without a timeout`,
        );
      const loop = loopFor(state);
      state.inner = { name: 'script', state: catalogue.named('script').start(context, ['sh', '-c', loop]) };
      return state;
    },
    timer: (context, state, kind) => within(context, state, (inner, own, its) => inner.timer?.(own, its, kind)),
    accept(context, state, incoming) {
      let isAccepted = false;
      within(context, state, (inner, own, its) => {
        isAccepted = inner.accept?.(own, its, incoming) ?? false;
      });
      return isAccepted;
    },
    request: (context, state, incoming) =>
      within(context, state, (inner, own, its) => inner.request?.(own, its, incoming)),
    answer: (context, state, token, result) =>
      within(context, state, (inner, own, its) => inner.answer?.(own, its, token, result)),
    resolved: (context, state, token, answer) =>
      within(context, state, (inner, own, its) => inner.resolved?.(own, its, token, answer)),
    chunk: (context, state, token, body) =>
      within(context, state, (inner, own, its) => inner.chunk?.(own, its, token, body)),
    closed: (context, state, token) => within(context, state, (inner, own, its) => inner.closed?.(own, its, token)),
    input: (context, state, text) => within(context, state, (inner, own, its) => deliverInput(inner, own, its, text)),
    isBacklogFull: ({ inner }) => catalogue.named(inner.name).isBacklogFull?.(inner.state) ?? false,
    release: ({ inner }) => catalogue.named(inner.name).release?.(inner.state),
    addressed: (context, state) => within(context, state, (inner, own, its) => inner.addressed?.(own, its)),
    hungUp: (context, state, connection) =>
      within(context, state, (inner, own, its) => inner.hungUp?.(own, its, connection)),
    signal(context, state, signal, target) {
      let isTaken = false;
      within(context, state, (inner, own, its) => {
        isTaken = inner.signal(own, its, signal, target);
      });
      return isTaken;
    },
  };
}

function loopFor({ target, timeout }: WaitState): string {
  const colon = target.lastIndexOf(':');
  const limit = timeout > 0 ? `n=$((n+1)); if [ $n -ge ${timeout} ]; then exit ${TIMED_OUT}; fi; ` : '';
  return `n=0; until nc -z -w 1 ${target.slice(0, colon)} ${target.slice(colon + 1)} >/dev/null 2>&1; do ${limit}sleep 1; done`;
}

function read(argv: readonly string[], now: number): WaitState {
  const end = argv.indexOf('--');
  const words = argv.slice(1, end < 0 ? undefined : end);
  const after = (...names: string[]): string | undefined => {
    const at = words.findIndex((word) => names.includes(word));
    const long = words.find((word) => names.some((name) => word.startsWith(`${name}=`)));
    return at >= 0 ? words[at + 1] : long?.slice(long.indexOf('=') + 1);
  };
  const [host, port] = [after('-h', '--host'), after('-p', '--port')];
  return {
    inner: { name: '', state: null },
    target:
      host !== undefined && port !== undefined
        ? `${host}:${port}`
        : (words.find((word) => /^[\w.-]+:\d+$/.test(word)) ?? ':'),
    startedAt: now,
    timeout: Number(after('-t', '--timeout') ?? 15),
    isQuiet: words.includes('-q') || words.includes('--quiet'),
    isStrict: words.includes('-s') || words.includes('--strict'),
    command: end < 0 ? [] : argv.slice(end + 1),
    isOver: false,
  };
}
