/**
 * Runs `node`, `tsc` or a script of npm, to its end within a step of a build.
 * Simplified: it takes no time, and has no internet. A program that calls out is assumed to succeed.
 */
import { seconds } from '../../engine/kernel/time.ts';
import type { ProgramContext } from '../../engine/runtime/program.ts';
import { baseName } from '../catalogue/image-tools.ts';
import { derived } from '../servers/derived-context.ts';
import type { GuestEvent } from './bridge.ts';
import { carryOut } from './connections.ts';
import { deliver, node } from './node-program.ts';
import { manifestIn } from './packages.ts';
import { whyStandIn } from './plan.ts';

/** A program that outlasts these is taken to run for ever. */
const MOST = { timers: 500, time: seconds(600) };
/** Files that a real image has, and the simulated one lacks. */
const UNKNOWN_FILE =
  /\/node_modules\/(@[^/]+\/)?[^/@]+\/(?!package\.json$)|^\/(bin|dev|etc|proc|sys|usr\/(bin|lib|local|share))\//;

export interface BuildRun {
  readonly output: readonly { readonly stream: 'stdout' | 'stderr'; readonly text: string }[];
  /** Null if it never ends. */
  readonly code: number | null;
}

/** Returns null if the command is another, or needs something that is not simulated. */
export function runInBuild(outer: ProgramContext, words: readonly string[]): BuildRun | null {
  const tool = baseName(words[0] ?? '');
  const isScript = /^(npm|yarn)$/.test(tool) && manifestIn(outer.files, outer.files.resolve('.'));
  if (!(isScript || /^(node|npx|tsc)$/.test(tool)) || whyStandIn(outer, words)) return null;
  const output: BuildRun['output'][number][] = [];
  const timers: { at: number; kind: string }[] = [];
  const calls: { host: string; port: number; id: number }[] = [];
  const seen = { now: outer.now, code: null as number | null, isGuess: false, hasCalled: false };
  const guess = (): void => {
    seen.isGuess = true;
  };
  const context = derived(outer, {
    isChild: true,
    get now() {
      return seen.now;
    },
    // An observer stays on its view of the files, so each call gets its own.
    get files() {
      return (Object.create(outer.files) as typeof outer.files).onAccess((path, isChange) => {
        seen.isGuess ||= !isChange && UNKNOWN_FILE.test(path);
      });
    },
    capacity: () => ({ cpus: 2, memoryBytes: 2 ** 31 }),
    write: (stream, text) => void output.push({ stream, text }),
    log: guess,
    exit(code) {
      seen.code = code;
    },
    schedule: (delay, kind) => void timers.push({ at: seen.now + delay, kind }),
    sockets: {
      ...outer.sockets,
      resolve: guess,
      connect: (token, { host, port }) => calls.push({ host, port, id: Number(token.split('/')[1]) }),
    },
  });
  const state = node.start(context, words);
  for (let left = MOST.timers; left > 0 && seen.code === null && !seen.isGuess; left--) {
    const call = calls.shift();
    if (call && state.run) {
      const failure = failureOf(call, state.run.ports);
      if (!failure) return null;
      seen.hasCalled = true;
      carryOut(context, state.run, ['close', call.id]);
      deliver(context, state, failure);
      continue;
    }
    const timer = timers.sort((a, b) => a.at - b.at).shift();
    if (!timer || timer.at > outer.now + MOST.time) break;
    seen.now = timer.at;
    node.timer!(context, state, timer.kind);
    if (state.run?.listens.includes('stdin')) guess();
  }
  const staysAlive = seen.hasCalled || Boolean(state.run?.ports.length);
  node.release!(state);
  return seen.isGuess || (seen.code === null && !staysAlive) ? null : { output, code: seen.code };
}

/** A build is in none of the application's networks. Returns null for a call that may work. */
function failureOf(
  { host, port, id }: { host: string; port: number; id: number },
  ownPorts: readonly number[],
): GuestEvent | null {
  if (!/^(localhost|127\.0\.0\.1)$/.test(host))
    return /[.:]/.test(host) ? null : { kind: 'failure', id, reason: 'name not found', remote: null };
  const remote = { address: '127.0.0.1', port };
  return ownPorts.includes(port) ? null : { kind: 'failure', id, reason: 'connection refused', remote };
}
