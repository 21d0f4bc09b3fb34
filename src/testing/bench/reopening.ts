/// <reference lib="dom" />
/** Measures how long the link of a 90-minute class takes to open: in the worker's code alone, and on the built page. */
import type { Browser } from '@playwright/test';
import { type History, type HistorySample, recordHistory } from '../saved-work/histories.ts';
import { connect } from '../saved-work/page-calls.ts';
import { VIEWPORT, withBuiltPage } from './browser.ts';
import type { Section } from './measurement.ts';
import { targets } from './reference-figures.ts';

const RUNS = 5;
const MINUTES = 90;

const STACK = `services:
  front:
    image: traefik/whoami
    ports: ["8080:80"]
    deploy: {replicas: 3}
  cache:
    image: redis:7`;

const LOOK_AROUND = ['node2: docker node ls', 'node2: docker service ls', 'node2: docker service ps web'];

/** The exercises of the class. Each is followed by the same share of the time, and by a look at the result. */
const EXERCISES: readonly History['steps'][] = [
  ['docker service inspect --pretty web', 'curl -s localhost'],
  ['docker service scale web=10'],
  [{ crashTaskOf: 'web' }],
  [{ kind: 'power-off', machine: 'node4' }],
  [{ kind: 'power-on', machine: 'node4' }, 30, 'docker service update --force web'],
  ['docker service update --update-delay 5s --image nginx:1.27 web'],
  ['docker service rollback web', 'docker service logs --tail 20 web'],
  ['docker node update --availability drain node5'],
  ['docker node update --availability active node5'],
  [{ kind: 'power-off', machine: 'node1' }],
  [{ kind: 'power-on', machine: 'node1' }],
  [{ kind: 'partition', machines: ['node3', 'node5'] }],
  [{ kind: 'links-mend', machines: ['node3', 'node5'] }],
  [`echo '${STACK}' > stack.yml`, 'docker stack deploy -c stack.yml shop'],
  ['curl -s localhost:8080', 'docker service scale shop_front=5'],
  [{ kind: 'daemon-restart', machine: 'node3' }],
  ['docker stack rm shop'],
  ['docker service scale web=6'],
];

export const classSession: History = {
  name: 'class',
  start: 'first-swarm',
  clients: true,
  steps: EXERCISES.flatMap((steps) => [...steps, (MINUTES * 60) / EXERCISES.length, ...LOOK_AROUND]),
};

export const reopening: Section = {
  name: 'reopening',
  title: `Reopening a class of ${MINUTES} minutes on the default cluster, with its clients`,
  async *run() {
    const sample = await recordHistory(connect(), classSession);
    const row = { unit: 's', better: 'less', aim: targets.reopeningSeconds } as const;
    yield {
      ...row,
      what: 'the replay alone, in Node.js, already compiled',
      values: await timesOf(() => replaySeconds(sample)),
      beside: `${Math.round(sample.visible.now / 60e6)} virtual minutes`,
    };
    yield* await withBuiltPage(async (chrome, address) => [
      {
        ...row,
        what: 'from the link to its picture, in Chromium with an empty cache',
        values: await timesOf(() => visitSeconds(chrome, `${address}#s=${sample.link}`, sample.visible.now / 1e6)),
      },
    ]);
  },
};

async function timesOf(measure: () => Promise<number>): Promise<number[]> {
  const values: number[] = [];
  for (let run = 0; run < RUNS; run++) values.push(await measure());
  return values;
}

export async function replaySeconds({ link }: Pick<HistorySample, 'link'>): Promise<number> {
  const call = connect(() => performance.now());
  const begin = performance.now();
  const { failure, replay } = await call({ call: 'open', moment: { link } });
  if (replay?.match !== 'exact') throw new Error(`The session did not open exactly: ${failure ?? replay?.match}`);
  return (performance.now() - begin) / 1000;
}

/** Opens an address with an empty cache, and waits for the picture of this virtual second or a later one. */
export async function visitSeconds(chrome: Browser, address: string, second: number): Promise<number> {
  const page = await chrome.newPage({ viewport: VIEWPORT, serviceWorkers: 'block' });
  page.setDefaultTimeout(180_000);
  await page.goto(address, { waitUntil: 'commit' });
  await page.waitForFunction((saved) => window.swarmscope?.time.now() >= saved, Math.floor(second), { polling: 20 });
  const milliseconds = await page.evaluate(() => window.swarmscope.painted().then(() => performance.now()));
  await page.context().close();
  return milliseconds / 1000;
}
