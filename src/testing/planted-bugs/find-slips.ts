/**
 * Makes small slips mechanically, one after the other, and runs a few seeds with each: which ones does no checker notice? Those that
 * change what happens, and are no matter of taste, show a rule that is missing.
 */
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import {
  type FaultProfile,
  isRaftProfile,
  optionsOfSeed,
  PROFILES,
  type SimulationOptions,
} from '../simulation/options.ts';
import { bundleWith } from './plant-bug.ts';
import { lookingForSlips, withSlips } from './slips.ts';
import { PATIENCE, type Patience, type WatchedThread, watching } from './watched.ts';

export interface Search {
  /** A file or a folder of the project. */
  path: string;
  /** Only slips with this text in their place or their code. */
  only: string;
  /** Seeds of each profile in which the slip would make a difference. */
  seeds: number;
}

/** A run of the true engine: a hash of all that happened, and the slips that would have changed it. */
interface Truth {
  options: SimulationOptions;
  hash: string;
  differences: ReadonlySet<number>;
}

/** Seeds that are looked at for each one that is asked for: some cases are rare. */
const LOOKED_AT = 4;

/** Many slips keep a run from ending; the longest true ones have a tenth of these events. */
const SHORT_PATIENCE: Patience = { eventMs: 5_000, events: 1_000_000 };

/** Each profile has scenes of its own, so all that can matter are tried: those that are likeliest to tell come first. */
function profilesFor(file: string): readonly FaultProfile[] {
  if (file.includes('/raft')) return PROFILES.filter(isRaftProfile);
  return [...new Set([...busiestFor(file), ...PROFILES.filter((profile) => !isRaftProfile(profile))])];
}

/** Under which what is in a folder has most to do. */
function busiestFor(file: string): readonly FaultProfile[] {
  if (/orchestrator\/(restart|taskinit|update)/.test(file)) return ['failures', 'services'];
  if (/membership|role-manager/.test(file)) return ['roles', 'members'];
  if (/dispatcher|ca-server|\/ca\//.test(file)) return ['roles', 'settings', 'services', 'mixed'];
  if (file.includes('/allocator')) return ['crowded', 'network'];
  return file.includes('/network') ? ['network', 'services'] : ['services', 'settings', 'mixed'];
}

/** Prints the slips that nothing notices. Returns whether all were noticed. */
export async function findSlips({ path, only, seeds }: Search, root: string): Promise<boolean> {
  let unnoticed = 0;
  for (const source of sourcesIn(resolve(root, path))) {
    const file = relative(root, source);
    const profiles = profilesFor(file);
    const runs = Array.from({ length: seeds * LOOKED_AT }, (_, i) => i + 1).flatMap((seed) =>
      profiles.map((profile) => optionsOfSeed(seed, profile)),
    );
    unnoticed += await findIn(file, only, runs, seeds * profiles.length, root);
  }
  return unnoticed === 0;
}

async function findIn(
  file: string,
  only: string,
  runs: readonly SimulationOptions[],
  most: number,
  root: string,
): Promise<number> {
  const before = readFileSync(join(root, file), 'utf8');
  const { code, slips } = withSlips(before);
  const chosen = slips
    .map(({ line, before, after }, i) => ({ number: i + 1, text: `${file}:${line}  ${before}  =>  ${after}` }))
    .filter(({ text }) => text.includes(only));
  if (chosen.length === 0) return 0;
  const bundled = (replace: string): Promise<string> => bundleWith({ file, find: before, replace }, root);
  const truths = await watching(await bundled(lookingForSlips(before)), PATIENCE, (thread) => runTruly(thread, runs));
  return watching(await bundled(code), SHORT_PATIENCE, async (thread) => {
    const counts = { noticed: 0, idle: 0, unnoticed: 0 };
    for (const { number, text } of chosen) {
      const fate = await fateOf(number, truths, most, thread);
      counts[fate]++;
      if (fate !== 'noticed') console.log(`${fate === 'idle' ? 'no effect' : 'UNNOTICED'}  ${text}`);
    }
    console.log(
      `${file}: ${chosen.length} slips, ${counts.noticed} noticed, ${counts.idle} without effect in these runs, ${counts.unnoticed} unnoticed`,
    );
    return counts.unnoticed;
  });
}

async function runTruly(thread: WatchedThread, runs: readonly SimulationOptions[]): Promise<Truth[]> {
  const truths: Truth[] = [];
  for (const options of runs) {
    const outcome = await thread.run(options);
    if (!outcome.result || outcome.violation)
      throw new Error(`the true engine, ${options.profile} seed ${options.seed}: ${outcome.violation?.message}`);
    truths.push({ options, hash: outcome.result.hash, differences: outcome.differences });
  }
  return truths;
}

/** Of the runs in which the slip may change something, `most` are tried. */
async function fateOf(
  slip: number,
  truths: readonly Truth[],
  most: number,
  thread: WatchedThread,
): Promise<'noticed' | 'idle' | 'unnoticed'> {
  let fate: 'idle' | 'unnoticed' = 'idle';
  for (const { options, hash } of truths.filter(({ differences }) => differences.has(slip)).slice(0, most)) {
    const { result, violation } = await thread.run(options, slip);
    if (violation) return 'noticed';
    if (result?.hash !== hash) fate = 'unnoticed';
  }
  return fate;
}

function sourcesIn(path: string): string[] {
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && !/\.(test|bench)\.ts$/.test(name))
    .toSorted()
    .map((name) => join(path, name));
}
