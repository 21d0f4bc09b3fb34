/** Measures the wall time of a whole failure test, in a session in Node.js. */
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { openLocalSession } from '../../node/library/local-session.ts';
import type { ScriptingPort } from '../../scripting/scripting.ts';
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
