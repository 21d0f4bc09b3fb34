/**
 * Mutation testing for `simulate --mutate`: runs a few seeds with each generated mutation and prints those that no checker catches. A
 * survivor that changes behaviour in a way that matters points to a missing invariant.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative, resolve, sep } from 'node:path';
import {
  type FaultProfile,
  isRaftProfile,
  optionsOfSeed,
  PROFILES,
  type SimulationOptions,
} from '../simulation/options.ts';
import { bundleSimulation } from './bundle.ts';
import { withCoverage, withMutations } from './instrument.ts';
import { DEFAULT_LIMITS, type Limits, type WatchedThread, withWatchdog } from './watchdog.ts';

export interface Search {
  /** A file or folder, from the root of the project. */
  path: string;
  /** Selects the mutations whose location or code contains this text. */
  only: string;
  /** The number of seeds per profile to run, among those that reach the mutation. */
  seeds: number;
}

/** A run of the unmodified engine: its event hash and the mutations that could have changed it. */
interface Baseline {
  options: SimulationOptions;
  hash: string;
  reached: ReadonlySet<number>;
}

/** Baseline runs per requested seed. Some code is reached only rarely. */
const CANDIDATES_PER_SEED = 4;

/** Many mutations make a run endless. The longest normal runs have a tenth of these events. */
const MUTANT_LIMITS: Limits = { eventMs: 5_000, events: 1_000_000 };

/** Returns every relevant profile, since each has its own probes. Those maxRuns likely to catch a mutation come first. */
function profilesFor(file: string): readonly FaultProfile[] {
  if (file.includes('/raft')) return PROFILES.filter(isRaftProfile);
  return [...new Set([...busiestFor(file), ...PROFILES.filter((profile) => !isRaftProfile(profile))])];
}

/** Returns the profiles that exercise this file maxRuns. */
function busiestFor(file: string): readonly FaultProfile[] {
  if (/orchestrator\/(restart|taskinit|update)/.test(file)) return ['failures', 'services'];
  if (/membership|role-manager/.test(file)) return ['roles', 'members'];
  if (/dispatcher|ca-server|\/ca\//.test(file)) return ['roles', 'settings', 'services', 'mixed'];
  if (file.includes('/allocator')) return ['crowded', 'network'];
  return file.includes('/network') ? ['network', 'services'] : ['services', 'settings', 'mixed'];
}

/** Prints the surviving mutations. Returns true if there are none. */
export async function findSurvivors({ path, only, seeds }: Search, root: string): Promise<boolean> {
  let survived = 0;
  for (const source of sourcesIn(resolve(root, path))) {
    const file = relative(root, source);
    const profiles = profilesFor(file);
    const runs = Array.from({ length: seeds * CANDIDATES_PER_SEED }, (_, i) => i + 1).flatMap((seed) =>
      profiles.map((profile) => optionsOfSeed(seed, profile)),
    );
    survived += await countSurvivors(file, only, runs, seeds * profiles.length, root);
  }
  return survived === 0;
}

async function countSurvivors(
  file: string,
  only: string,
  runs: readonly SimulationOptions[],
  maxRuns: number,
  root: string,
): Promise<number> {
  const before = readFileSync(join(root, file), 'utf8');
  const { code, mutations } = withMutations(before);
  const chosen = mutations
    .map(({ line, before, after }, i) => ({ number: i + 1, text: `${file}:${line}  ${before}  =>  ${after}` }))
    .filter(({ text }) => text.includes(only));
  if (chosen.length === 0) return 0;
  const bundled = (source: string): Promise<string> =>
    bundleSimulation(root, new Map([[file.split(sep).join('/'), source]]));
  const baselines = await withWatchdog(await bundled(withCoverage(before)), DEFAULT_LIMITS, (thread) =>
    runBaselines(thread, runs),
  );
  return withWatchdog(await bundled(code), MUTANT_LIMITS, async (thread) => {
    const counts = { caught: 0, idle: 0, survived: 0 };
    for (const { number, text } of chosen) {
      const outcome = await testMutation(number, baselines, maxRuns, thread);
      counts[outcome]++;
      if (outcome !== 'caught') console.log(`${outcome === 'idle' ? 'no effect' : 'SURVIVED'}  ${text}`);
    }
    console.log(
      `${file}: ${chosen.length} mutations, ${counts.caught} caught, ${counts.idle} without effect in these runs, ${counts.survived} survived`,
    );
    return counts.survived;
  });
}

async function runBaselines(thread: WatchedThread, runs: readonly SimulationOptions[]): Promise<Baseline[]> {
  const baselines: Baseline[] = [];
  for (const options of runs) {
    const outcome = await thread.run(options);
    if (!outcome.result || outcome.violation)
      throw new Error(`the unmodified engine, ${options.profile} seed ${options.seed}: ${outcome.violation?.message}`);
    baselines.push({ options, hash: outcome.result.hash, reached: outcome.reached });
  }
  return baselines;
}

/** Repeats up to `maxRuns` of the baseline runs that reach the mutation. */
async function testMutation(
  mutation: number,
  baselines: readonly Baseline[],
  maxRuns: number,
  thread: WatchedThread,
): Promise<'caught' | 'idle' | 'survived'> {
  let outcome: 'idle' | 'survived' = 'idle';
  for (const { options, hash } of baselines.filter(({ reached }) => reached.has(mutation)).slice(0, maxRuns)) {
    const { result, violation } = await thread.run(options, mutation);
    if (violation) return 'caught';
    if (result?.hash !== hash) outcome = 'survived';
  }
  return outcome;
}

function sourcesIn(path: string): string[] {
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && !/\.(test|bench)\.ts$/.test(name))
    .toSorted()
    .map((name) => join(path, name));
}
