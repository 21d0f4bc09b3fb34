/** Measures ten replicas of a small Express application that really runs, in the library. */
import { createSwarm, type Swarm } from '../../node/library/index.ts';
import { heapMegabytes } from './heap.ts';
import { median, processorMs, type Section } from './measurement.ts';
import { targets } from './reference-figures.ts';

const PER_SECOND = 50;
const ROUNDS = 3;
const RUNS = 20;

export const files = {
  'app/package.json': '{ "dependencies": { "express": "^5.1.0" } }',
  'app/app.js': `const os = require('node:os');
const app = require('express')();
let visits = 0;
app.get('/', (request, response) => response.json({ visits: ++visits, host: os.hostname() }));
app.listen(3000);`,
  'app/Dockerfile':
    'FROM node:26-alpine\nWORKDIR /app\nCOPY . .\nRUN npm install\nEXPOSE 3000\nCMD ["node", "app.js"]\n',
};

export const deployCommand = (options = ''): string =>
  `docker build -q -t me/app app && echo pw | docker login -u me --password-stdin && docker push me/app &&
   docker service create --name app --replicas 10 -p 8080:3000 ${options} me/app && curl -s node1:8080`;

async function deployed(options = ''): Promise<Swarm> {
  const swarm = await createSwarm({ start: '3+2', files });
  const { exit, screen } = await swarm.run('node1', deployCommand(options));
  if (exit !== 0 || screen.includes('{"visits":1,') !== (options === '')) throw new Error(screen);
  return swarm;
}

/** Returns the time of What if for the loss of a worker, with the usual background clients. */
async function whatIfTimer(options?: string): Promise<() => Promise<number>> {
  const swarm = await deployed(options);
  await swarm.visitors(true);
  await swarm.time.advance(30);
  await swarm.fault('power-off', 'node5');
  return () => processorMs(() => swarm.whatIf({ runs: RUNS }));
}

/** WebAssembly's memories and the saved pages are outside the heap. */
const megabytes = (): number => heapMegabytes() + process.memoryUsage().external / 1e6;

export const ownCode: Section = {
  name: 'own-code',
  title: `Ten replicas of an Express application at ${PER_SECOND} requests a second, in Node.js`,
  async *run() {
    const bare = megabytes();
    const swarm = await deployed();
    await swarm.traffic(PER_SECOND, 'node1:8080');
    const speeds: number[] = [];
    for (let part = 0; part < 6; part++) speeds.push(600_000 / (await processorMs(() => swarm.time.advance(600))));
    yield { what: 'faster than real time', unit: 'x', values: speeds, better: 'more', aim: targets.ownCodeSpeed };
    const held = [megabytes() - bare];
    yield { what: 'memory after an hour', unit: 'MB', values: held, better: 'less', aim: targets.ownCodeHourMegabytes };
    const seeking = [(await processorMs(() => swarm.time.look(1800))) / 1000];
    yield { what: 'rewinding by half an hour', unit: 's', values: seeking, better: 'none' };

    const [withCode, withStandIn] = [
      await whatIfTimer(),
      await whatIfTimer('--container-label swarmscope.stand_in=true'),
    ];
    const rounds: [number, number][] = [];
    // The first round warms up.
    for (let round = 0; round <= ROUNDS; round++) rounds.push([await withCode(), await withStandIn()]);
    rounds.shift();
    yield {
      what: 'What if, to that with a stand-in',
      unit: 'x',
      values: rounds.map(([code, standIn]) => code / standIn),
      better: 'less',
      aim: targets.ownCodeWhatIfRatio,
      beside: `${(median(rounds.map(([code]) => code)) / RUNS).toFixed(0)} ms for a run`,
    };
  },
};
