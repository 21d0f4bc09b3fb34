/** Measures the wall time of a whole failure test, in a session in Node.js. */
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { openLocalSession } from '../../node/library/local-session.ts';
import type { ScriptingPort } from '../../scripting/scripting.ts';
import { BUILD_NOTES, CheckedStack, DEPLOY_NOTES } from '../fixtures/checked-stack.ts';
import { openStack } from '../fixtures/tested-stack.ts';
import { type Measurement, median, type Section } from './measurement.ts';

const RUNS = 3;

/** Each application has a network, and a published front with two replicas that calls an API, which calls Redis. */
export function applications(count: number): string {
  const numbers = Array.from({ length: count }, (_, index) => index + 1);
  const services = numbers.map(
    (n) => `  front${n}:
    image: acme/front:1
    ports: ["${8080 + n}:3000"]
    environment: { API_URL: "http://api${n}:4000" }
    networks: [app${n}]
    deploy: { replicas: 2 }
  api${n}:
    image: acme/api:1
    environment: { REDIS_URL: "redis://cache${n}:6379" }
    networks: [app${n}]
  cache${n}:
    image: redis:7
    networks: [app${n}]
`,
  );
  return `services:\n${services.join('')}networks:\n${numbers.map((n) => `  app${n}:\n`).join('')}`;
}

async function measure(what: string, aim: number, open: () => Promise<ScriptingPort>): Promise<Measurement> {
  const values: number[] = [];
  let beside = '';
  for (let run = 0; run < RUNS; run++) {
    const port = await open();
    const begin = performance.now();
    const { report } = await port.call<'failure-test'>({ call: 'failure-test' });
    values.push((performance.now() - begin) / 1000);
    beside = `${report!.experiments.length} experiments, ${report!.problems.filter(({ fix }) => fix).length} tried remedies`;
  }
  return { what, unit: 's', values, better: 'less', aim, beside };
}

/** Times the starter's checklist from the moment at which its tasks run, by the clock and by processor time. */
async function* measureChecklist(): AsyncGenerator<Measurement> {
  const times: Record<'first' | 'all', { wall: number; cpu: number }[]> = { first: [], all: [] };
  for (let run = 0; run < RUNS; run++) {
    let [begin, used] = [0, process.cpuUsage()];
    const note = (which: keyof typeof times): void => {
      const { user, system } = process.cpuUsage(used);
      times[which][run] ??= { wall: (performance.now() - begin) / 1000, cpu: (user + system) / 1e6 };
    };
    const stack = await CheckedStack.open('my-app', {}, BUILD_NOTES, DEPLOY_NOTES, ({ verdicts }) => {
      if (verdicts[0]!.state !== 'waiting') note('first');
    });
    await stack.swarm.waitFor('converged');
    [begin, used] = [performance.now(), process.cpuUsage()];
    await stack.check();
    note('all');
  }
  const row = (what: string, aim: number, runs: typeof times.all): Measurement => {
    const beside = `${median(runs.map(({ cpu }) => cpu)).toFixed(1)} s of processor time`;
    return { what, unit: 's', values: runs.map(({ wall }) => wall), better: 'less', aim, beside };
  };
  yield row("The starter's first promise", 2, times.first);
  yield row("The starter's five promises", 10, times.all);
}

export const checklist: Section = { name: 'checklist', title: 'The checklist', run: measureChecklist };

export const failureTest: Section = {
  name: 'failure-test',
  title: 'The failure test',
  async *run() {
    yield await measure('The voting app', 5, () => openLocalSession(scenarioNamed('voting-app')!));
    const small = await measure('15 services on 3+2 nodes', 20, async () => (await openStack(applications(5))).port);
    yield small;
    const aim = Math.floor(15 * median(small.values));
    yield await measure('150 services on 3+2 nodes', aim, async () => (await openStack(applications(50))).port);
  },
};
