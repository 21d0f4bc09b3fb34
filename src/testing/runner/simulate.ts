/**
 * `npm run simulate "--" [--seeds N] [--from SEED] [--minutes M] [--managers K] [--workers W] [--profile NAME] [--out
 * DIR] [--whole]` runs seeds under faults and checkers. It cycles through the profiles unless a profile or size is
 * given. A failing seed prints the violation, its time and the command that reproduces it. Unless `--whole` is given,
 * the run is then shrunk to a short script, printed, and saved as a session that the page opens. Exits with 1 if any
 * seed failed.
 *
 * `npm run simulate "--" --planted [--only TEXT]` runs each hand-written mutant and prints the seed, event and time at
 * which it was caught.
 *
 * `npm run simulate "--" --mutate PATH [--only TEXT] [--seeds N]` applies each possible mutation to a file or folder in
 * turn and prints the mutants that survive.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { setFlagsFromString } from 'node:v8';
import { bundleSimulation } from '../mutants/bundle.ts';
import { checkMutants } from '../mutants/check-mutants.ts';
import { findSurvivors } from '../mutants/find-survivors.ts';
import { DEFAULT_LIMITS, type WatchedThread, withWatchdog } from '../mutants/watchdog.ts';
import {
  type FaultProfile,
  optionsOfSeed,
  PROFILES,
  ROTATING_PROFILES,
  replayCommand,
  type SimulationOptions,
  type SimulationResult,
} from '../simulation/simulation.ts';
import { describeStep } from '../simulation/step.ts';
import { supportedV8Flags } from '../v8-flags.ts';
import { canBeOpened, linkOf, sessionOf } from './session-export.ts';
import { shrink } from './shrink.ts';

const V8_FLAGS = [
  // All of the engine runs, but no part for long, and V8 spent half of the CPU time optimising heavily inlined functions.
  // Less inlining is faster overall.
  '--max-inlined-bytecode-size-cumulative=250',
  '--interrupt-budget=120000',
  '--no-turbo-loop-peeling',
  // Nearly all objects die with their seed and should stay in the young generation, which `package.json` enlarges. The
  // bytecode of rare probes is needed again a few seeds later.
  '--no-allocation-site-pretenuring',
  '--no-flush-bytecode',
];
for (const flag of supportedV8Flags(V8_FLAGS)) setFlagsFromString(flag);

const USAGE = `usage: npm run simulate "--" [--seeds N] [--from SEED] [--minutes M] [--managers K] [--workers W]
                           [--profile ${PROFILES.join('|')}] [--out DIR] [--whole]
       npm run simulate "--" --planted [--only TEXT]
       npm run simulate "--" --mutate PATH [--only TEXT] [--seeds N]`;

/** The wall time allowed for shrinking one failing seed. */
const SHRINK_MS = 60_000;

interface Flags {
  numbers: Partial<Record<'seeds' | 'from' | 'minutes' | 'managers' | 'workers', number>>;
  profile?: FaultProfile;
  out: string;
  whole: boolean;
  planted: boolean;
  mutate?: string;
  only: string;
}

function readFlags(args: readonly string[]): Flags | null {
  const flags: Flags = { numbers: {}, out: 'test-results/simulate', whole: false, planted: false, only: '' };
  for (let i = 0; i < args.length; i++) {
    const name = args[i]!;
    if (name === '--whole') flags.whole = true;
    else if (name === '--planted') flags.planted = true;
    else {
      const value = args[++i];
      if (value === undefined) return null;
      const key = /^--(seeds|from|minutes|managers|workers)$/.exec(name)?.[1] as keyof Flags['numbers'] | undefined;
      if (key && /^\d+(\.\d+)?$/.test(value)) flags.numbers[key] = Number(value);
      else if (name === '--profile' && (PROFILES as readonly string[]).includes(value))
        flags.profile = value as FaultProfile;
      else if (name === '--out') flags.out = value;
      else if (name === '--only') flags.only = value;
      else if (name === '--mutate') flags.mutate = value;
      else return null;
    }
  }
  return flags;
}

async function runSeeds(flags: Flags, thread: WatchedThread): Promise<boolean> {
  const { seeds = 200, from = 1, ...size } = flags.numbers;
  // In seconds, without the time spent shrinking.
  let [wall, busy] = [0, 0];
  const totals = {
    virtual: 0,
    events: 0,
    faults: 0,
    commands: 0,
    requests: 0,
    answers: 0,
    elections: 0,
    leaders: 0,
    overwrites: 0,
  };
  let failed = 0;
  for (let seed = from; seed < from + seeds; seed++) {
    const options = { ...optionsOfSeed(seed, flags.profile ?? profileOf(seed, size)), ...size };
    const [begin, started] = [performance.now(), process.cpuUsage()];
    const { result, violation } = await thread.run(options);
    const { user, system } = process.cpuUsage(started);
    wall += (performance.now() - begin) / 1000;
    busy += (user + system) / 1e6;
    totals.virtual += result?.virtualSeconds ?? 0;
    for (const key of [
      'events',
      'faults',
      'commands',
      'requests',
      'answers',
      'elections',
      'leaders',
      'overwrites',
    ] as const)
      totals[key] += result?.[key] ?? 0;
    if (!violation) continue;
    failed++;
    const { message, at, event } = violation;
    console.log(
      `seed ${seed}: ${message}\n  at ${at.toFixed(6)} s, event ${event}\n  again: ${replayCommand(options)}`,
    );
    // A run that hangs cannot be shrunk.
    if (result) await explain(options, result, flags);
  }
  const { virtual, events, faults, commands, requests, answers, elections, leaders, overwrites } = totals;
  console.log(
    `${seeds} seeds, ${Math.round(virtual)} virtual seconds, ${events} events, ${faults} faults, ${commands} commands, ` +
      `${requests} requests (${answers} answered), ${elections} elections (${leaders} won), ${overwrites} overwritten logs`,
  );
  console.log(
    `in ${wall.toFixed(1)} s: ${Math.round(virtual / wall)} virtual seconds per second, ${Math.round(virtual / busy)} per second of processor time`,
  );
  console.log(`${seeds - failed} passed, ${failed} failed`);
  return failed === 0;
}

/**
 * Cycles through the profiles, because a situation that is rare in one is common in another. Each profile has its own
 * swarm sizes, so an explicit size selects `mixed`.
 */
function profileOf(seed: number, { managers, workers }: Flags['numbers']): FaultProfile {
  return managers === undefined && workers === undefined
    ? ROTATING_PROFILES[(seed - 1) % ROTATING_PROFILES.length]!
    : 'mixed';
}

/** Shrinks a failure and writes the result as a test script and as a session for the page. */
async function explain(options: SimulationOptions, result: SimulationResult, { out, whole }: Flags): Promise<void> {
  const shrunk = whole ? null : shrink(options, result, SHRINK_MS);
  if (shrunk) {
    const { violation } = shrunk.result;
    console.log(
      `  ${result.steps.length} steps cut down to ${shrunk.steps.length} in ${shrunk.runs} runs; then it breaks at ${violation!.at.toFixed(6)} s:`,
    );
    for (const step of shrunk.steps) console.log(`    ${describeStep(step)}`);
    console.log(`  ${violation!.message}`);
  }
  const folder = resolve(out);
  mkdirSync(folder, { recursive: true });
  const name = `${options.profile ?? 'mixed'}-${options.seed}`;
  const script = join(folder, `${name}.steps.json`);
  const { minutes } = shrunk ?? options;
  writeFileSync(script, JSON.stringify({ options: { ...options, minutes }, steps: (shrunk ?? result).steps }, null, 1));
  console.log(
    `  to keep it as a test, put this into src/testing/testdata/failing-seeds: ${relative(process.cwd(), script)}`,
  );
  const session = sessionOf(shrunk?.result ?? result);
  if (!canBeOpened(session)) {
    console.log(`  the page cannot show it: profile ${options.profile} changes what no input changes`);
    return;
  }
  const file = join(folder, `${name}.json`);
  writeFileSync(file, JSON.stringify(session));
  console.log(`  for the page, under Share > Open: ${relative(process.cwd(), file)}`);
  const link = await linkOf(session);
  if (link) console.log(`  or behind its address: ${link}`);
}

async function run(flags: Flags): Promise<boolean> {
  const { mutate: path, only, numbers } = flags;
  const root = resolve(dirname(process.argv[1]!), '../../..');
  if (path !== undefined) return findSurvivors({ path, only, seeds: numbers.seeds ?? 2 }, root);
  if (flags.planted) return checkMutants(only, root);
  return withWatchdog(await bundleSimulation(root), DEFAULT_LIMITS, (thread) => runSeeds(flags, thread));
}

const flags = readFlags(process.argv.slice(2));
if (!flags) {
  console.error(USAGE);
  process.exitCode = 2;
} else {
  const passed = await run(flags);
  // Not `process.exit`, because the launcher still has to clean up.
  process.exitCode = passed ? 0 : 1;
}
