/**
 * Makes small slips mechanically, one after the other, and runs a few seeds with each: which ones does no checker notice? Those that
 * change what happens, and are no matter of taste, show a rule that is missing.
 */
import { readdirSync, readFileSync, rmSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Worker } from 'node:worker_threads';
import {
  type FaultProfile,
  isRaftProfile,
  optionsOfSeed,
  PROFILES,
  type SimulationOptions,
} from '../simulation/options.ts';
import { bundleWith } from './plant-bug.ts';
import { DIFFERENCES, lookingForSlips, SWITCH, withSlips } from './slips.ts';

export interface Search {
  /** A file or a folder of the project. */
  path: string;
  /** Only slips with this text in their place or their code. */
  only: string;
  /** Seeds of each profile in which the slip would make a difference. */
  seeds: number;
}

/** What a run led to: the invariant that was broken, if any, a hash of all that happened, and the slips that would have changed it. */
interface Outcome {
  invariant: string | null;
  hash: string;
  differences: ReadonlySet<number>;
}

/** A run of the true engine. */
interface Truth extends Outcome {
  options: SimulationOptions;
}

/** Seeds that are looked at for each one that is asked for: some cases are rare. */
const LOOKED_AT = 4;

/** Wall time for one event: the longest take milliseconds. */
const LONGEST_EVENT_MS = 10_000;
/** Events of one run: the longest have a tenth. */
const MOST_EVENTS = 1_000_000;

/** Runs what it is asked for, with a slip or none. */
const IN_THREAD = `
const { parentPort, workerData: { file, progress } } = require('node:worker_threads');
const made = globalThis.${SWITCH} = new Int32Array(1);
const differences = globalThis.${DIFFERENCES} = new Set();
const simulation = import(file);
parentPort.on('message', async ({ slip, options }) => {
  const { simulate } = await simulation;
  made[0] = slip;
  differences.clear();
  const { violation, hash } = simulate({ ...options, progress });
  parentPort.postMessage({ invariant: violation && violation.invariant, hash, differences });
});
`;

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
export async function findSlips({ path, only, seeds }: Search): Promise<boolean> {
  const root = resolve(dirname(process.argv[1]!), '../..');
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
  const truths = await inThread(file, before, lookingForSlips(before), root, (thread) => runTruly(thread, runs));
  return inThread(file, before, code, root, async (thread) => {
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

async function runTruly(thread: Thread, runs: readonly SimulationOptions[]): Promise<Truth[]> {
  const truths: Truth[] = [];
  for (const options of runs) {
    const outcome = await thread.run(0, options);
    if (outcome.invariant !== null)
      throw new Error(`the true engine breaks a rule, ${options.profile} seed ${options.seed}: ${outcome.invariant}`);
    truths.push({ ...outcome, options });
  }
  return truths;
}

/** Of the runs in which the slip may change something, `most` are tried. */
async function fateOf(
  slip: number,
  truths: readonly Truth[],
  most: number,
  thread: Thread,
): Promise<'noticed' | 'idle' | 'unnoticed'> {
  let fate: 'idle' | 'unnoticed' = 'idle';
  for (const { options, hash } of truths.filter(({ differences }) => differences.has(slip)).slice(0, most)) {
    const outcome = await thread.run(slip, options);
    if (outcome.invariant !== null) return 'noticed';
    if (outcome.hash !== hash) fate = 'unnoticed';
  }
  return fate;
}

/** Does something with the engine in which the file is changed. */
async function inThread<T>(
  file: string,
  before: string,
  code: string,
  root: string,
  work: (thread: Thread) => Promise<T>,
): Promise<T> {
  const bundle = await bundleWith({ file, find: before, replace: code }, root);
  const thread = new Thread(bundle);
  try {
    return await work(thread);
  } finally {
    await thread.end();
    rmSync(bundle, { force: true });
  }
}

/** Where the runs happen: a slip may keep an event from ever ending, or fill the memory. */
class Thread {
  private worker: Worker | null = null;
  private readonly file: string;
  /** Virtual time, and the number of the event under way. */
  private readonly progress = new Float64Array(new SharedArrayBuffer(16));

  constructor(file: string) {
    this.file = pathToFileURL(file).href;
  }

  async run(slip: number, options: SimulationOptions): Promise<Outcome> {
    const { file, progress } = this;
    this.worker ??= new Worker(IN_THREAD, {
      eval: true,
      workerData: { file, progress },
      resourceLimits: { maxOldGenerationSizeMb: 1024 },
    });
    const { worker } = this;
    worker.removeAllListeners();
    let timer: ReturnType<typeof setInterval> | undefined;
    const outcome = await new Promise<Outcome | null>((done) => {
      worker.once('message', done);
      worker.once('error', () => done(null));
      let before = 0;
      timer = setInterval(() => {
        const event = progress[1]!;
        if ((event > 0 && event === before) || event > MOST_EVENTS) done(null);
        before = event;
      }, LONGEST_EVENT_MS);
      worker.postMessage({ slip, options });
    });
    clearInterval(timer);
    progress.fill(0);
    if (outcome === null) await this.end();
    return outcome ?? { invariant: 'S13 events end', hash: '', differences: new Set() };
  }

  async end(): Promise<void> {
    await this.worker?.terminate();
    this.worker = null;
  }
}

function sourcesIn(path: string): string[] {
  if (!statSync(path).isDirectory()) return [path];
  return readdirSync(path, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && !/\.(test|bench)\.ts$/.test(name))
    .toSorted()
    .map((name) => join(path, name));
}
