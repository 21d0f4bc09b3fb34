/** Measures the wall time of a whole failure test, in a session in Node.js. */
import { scenarioNamed } from '../../content/scenarios/scenarios.ts';
import { openLocalSession } from '../../node/library/local-session.ts';
import type { ScriptingPort } from '../../scripting/scripting.ts';
import { openStack } from '../fixtures/tested-stack.ts';
import type { Measurement, Section } from './measurement.ts';

const RUNS = 3;

/** Five applications, each a published front with two replicas that calls an API, which calls Redis. */
const FIFTEEN_SERVICES = `services:\n${[1, 2, 3, 4, 5]
  .map(
    (n) => `  front${n}:
    image: acme/front:1
    ports: ["808${n}:3000"]
    environment: { API_URL: "http://api${n}:4000" }
    deploy: { replicas: 2 }
  api${n}:
    image: acme/api:1
    environment: { REDIS_URL: "redis://cache${n}:6379" }
  cache${n}:
    image: redis:7
`,
  )
  .join('')}`;

async function measure(what: string, aim: number, open: () => Promise<ScriptingPort>): Promise<Measurement> {
  const values: number[] = [];
  let beside = '';
  for (let run = 0; run < RUNS; run++) {
    const port = await open();
    const begin = performance.now();
    const { report } = await port.call<'failure-test'>({ call: 'failure-test' });
    values.push((performance.now() - begin) / 1000);
    beside = `${report!.experiments.length} experiments`;
  }
  return { what, unit: 's', values, better: 'less', aim, beside };
}

export const failureTest: Section = {
  name: 'failure-test',
  title: 'The failure test',
  async *run() {
    yield await measure('The voting app', 5, () => openLocalSession(scenarioNamed('voting-app')!));
    yield await measure('15 services on 3+2 nodes', 20, async () => (await openStack(FIFTEEN_SERVICES)).port);
  },
};
