/**
 * Measures bursts of work through the library, in turns with an earlier commit: a large stack, and going back over the
 * start of many tasks. Each run has a process of its own, and counts processor time.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { createSwarm } from '../../node/library/index.ts';
import { projectRoot } from './browser.ts';
import { buildEarlier } from './first-screen/earlier-page.ts';
import { type Measurement, median, type Section } from './measurement.ts';
import { targets } from './reference-figures.ts';

const EARLIER = '565d00de';
const PAIRS = 3;

/** Prepares a swarm, and returns the work to measure. Its source text runs in the other process, so it may use only its argument. */
type Workload = (create: typeof createSwarm) => Promise<() => Promise<void>>;

const deployAndRemove: Workload = async (create) => {
  const services = Object.fromEntries(Array.from({ length: 100 }, (_, index) => [`s${index}`, { image: 'nginx' }]));
  const swarm = await create({ start: '3+2', files: { 'stack.yml': JSON.stringify({ services }) } });
  return async () => {
    await swarm.run('node1', 'docker stack deploy -d -c stack.yml big');
    await swarm.waitFor(({ services }) => services.filter(({ running }) => running === 1).length === 100);
    await swarm.run('node1', 'docker stack rm big');
    await swarm.waitFor(({ tasks }) => tasks.length === 0);
  };
};

const goBack: Workload = async (create) => {
  const swarm = await create({ start: '3+2' });
  await swarm.run('node1', 'docker service create -d --name web --replicas 1000 nginx');
  await swarm.time.advance(20);
  return async () => void (await swarm.time.look('back'));
};

export const deploying: Section = {
  name: 'deploying',
  title: `Processor time through the library, relative to ${EARLIER}`,
  async *run() {
    const root = projectRoot();
    const earlier = buildEarlier(root, EARLIER, 'library', bundling);
    if (earlier === null) return;
    const today = mkdtempSync(join(tmpdir(), 'swarmscope-'));
    try {
      execFileSync(process.execPath, bundling(today), { cwd: root });
      const [stack, back] = ['Deploying and removing 100 services', 'Going back one event with 1,000 replicas'];
      yield { what: stack, aim: targets.largeStackRatio, ...compare(deployAndRemove, today, earlier) };
      yield { what: back, ...compare(goBack, today, earlier) };
    } finally {
      rmSync(today, { recursive: true, force: true });
    }
  },
};

export const evaluating = (source: string): string[] => ['--input-type=module', '--eval', source];

export const bundling = (folder: string): string[] =>
  evaluating(`await (await import('./src/tooling/bundle-for-node.mjs')).bundleForNode(${JSON.stringify(folder)})`);

function compare(workload: Workload, today: string, earlier: string): Omit<Measurement, 'what'> {
  const [now, before]: [number[], number[]] = [[], []];
  for (let pair = 0; pair < PAIRS; pair++) {
    now.push(processorSeconds(workload, today));
    before.push(processorSeconds(workload, earlier));
  }
  return {
    unit: 'times',
    values: now.map((seconds, pair) => seconds / before[pair]!),
    better: 'less',
    beside: `${median(now).toFixed(1)} against ${median(before).toFixed(1)} s`,
  };
}

function processorSeconds(workload: Workload, folder: string): number {
  const source = `
    const { createSwarm } = await import(${JSON.stringify(pathToFileURL(join(folder, 'library.mjs')).href)});
    const work = await (${workload})(createSwarm);
    const begin = process.cpuUsage();
    await work();
    const { user, system } = process.cpuUsage(begin);
    process.stdout.write(String((user + system) / 1e6));`;
  return Number(execFileSync(process.execPath, evaluating(source), { encoding: 'utf8' }));
}
