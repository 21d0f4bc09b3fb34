/**
 * Compares busy clusters with those of the latest release, through the bundled library. Each run is a new process, so it
 * includes the compiler's warm-up. The two take turns, so that noise hits both alike.
 */

import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { projectRoot } from './browser.ts';
import { buildEarlier, RELEASE } from './first-screen/earlier-page.ts';
import { type Measurement, median, type Section } from './measurement.ts';
import { targets } from './reference-figures.ts';

const PAIRS = 3;

type Figures = Record<'s' | 'MB', number>;

export interface Workload {
  readonly start: string;
  readonly cause: { command: string } | { perSecond: number; target: string };
  readonly seconds: number;
  readonly rows: readonly { what: string; unit: keyof Figures }[];
}

const WORKLOADS: readonly Workload[] = [
  {
    start: '1000x10000-mixed',
    cause: { command: 'docker service update -d --force --update-parallelism 10 web1' },
    seconds: 60,
    rows: [
      { what: 'a minute of a rolling update', unit: 's' },
      { what: 'the heap that it adds', unit: 'MB' },
    ],
  },
  {
    start: 'microservices',
    cause: { perSecond: 50, target: 'node1:80/' },
    seconds: 120,
    rows: [{ what: 'the first two minutes at 50 requests per second', unit: 's' }],
  },
];

export const busyClusters: Section = {
  name: 'busy-clusters',
  title: `Busy clusters relative to ${RELEASE} (the library, in new processes)`,
  async *run() {
    yield* compareLibraries({ commit: RELEASE, pairs: PAIRS, aim: targets.releaseRatio }, WORKLOADS);
  },
};

interface Comparison {
  readonly commit: string;
  readonly pairs: number;
  readonly aim: number;
}

export function* compareLibraries(comparison: Comparison, workloads: readonly Workload[]): Generator<Measurement> {
  const root = projectRoot();
  const earlier = buildEarlier(root, comparison.commit, 'library', bundler);
  if (earlier === null) return;
  const today = join(root, 'node_modules', '.cache', 'swarmscope', 'library');
  execFileSync(process.execPath, bundler(today), { cwd: root });
  for (const workload of workloads) yield* compare(today, earlier, workload, comparison);
}

function bundler(folder: string): string[] {
  return ['-e', "import('./src/tooling/bundle-for-node.mjs').then((it) => it.bundleForNode(process.argv[1]))", folder];
}

function compare(
  today: string,
  earlier: string,
  workload: Workload,
  { pairs: length, aim }: Comparison,
): Measurement[] {
  const pairs = Array.from({ length }, () => [today, earlier].map((folder) => inNewProcess(folder, workload)));
  return workload.rows.map(({ what, unit }) => ({
    what: `${workload.start}: ${what}`,
    unit: 'times',
    values: pairs.map(([now, before]) => now![unit] / before![unit]),
    better: 'less',
    aim,
    beside: `${[0, 1].map((side) => median(pairs.map((pair) => pair[side]![unit])).toFixed(1)).join(' against ')} ${unit}`,
  }));
}

function inNewProcess(folder: string, workload: Workload): Figures {
  const given = JSON.stringify([pathToFileURL(join(folder, 'library.mjs')), workload]);
  const program = `(${measure})(...${given}).then((figures) => console.log(JSON.stringify(figures)))`;
  return JSON.parse(execFileSync(process.execPath, ['--expose-gc', '-e', program], { encoding: 'utf8' }));
}

/** Runs as source text, so it can use nothing else from this file. */
async function measure(library: string, { start, cause, seconds }: Workload): Promise<Figures> {
  const { createSwarm }: typeof import('../../node/library/index.ts') = await import(library);
  const heap = (): number => {
    // The first collection frees the contents of typed arrays in the background.
    for (let i = 0; i < 2; i++) globalThis.gc!();
    const { heapUsed, arrayBuffers } = process.memoryUsage();
    return (heapUsed + arrayBuffers) / 1e6;
  };
  const swarm = await createSwarm({ start });
  const [heapBefore, begin] = [heap(), performance.now()];
  if ('command' in cause) {
    const { exit, stderr } = await swarm.run('node1', cause.command);
    if (exit !== 0) throw new Error(stderr);
  } else await swarm.traffic(cause.perSecond, cause.target);
  await swarm.time.advance(seconds);
  const figures = { s: (performance.now() - begin) / 1000, MB: heap() - heapBefore };
  // Keeps the swarm alive through the collection.
  swarm.time.now();
  return figures;
}
