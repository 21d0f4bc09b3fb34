/** Measures what visitors cost in the worker's code: beside plain clients, and over ten hours in which the data grows. */
import { ambientOrder, DEFAULT_CLIENT_RATE } from '../../protocol/network-call.ts';
import { INSTALL_DRUPAL } from '../fixtures/visited.ts';
import { connect } from '../saved-work/page-calls.ts';
import { heapMegabytes } from './heap.ts';
import { type Measurement, median, type Section } from './measurement.ts';
import { targets } from './reference-figures.ts';
import { replaySeconds } from './reopening.ts';

const PAIRS = 7;

export const visitors: Section = {
  name: 'visitors',
  title: `Visitors at ${DEFAULT_CLIENT_RATE} requests a second, in Node.js`,
  async *run() {
    for (const start of ['voting-app', 'blog', 'microservices', 'drupal']) yield* measure(start);
  },
};

async function* measure(start: string): AsyncGenerator<Measurement> {
  const plain = await record(start, false, 1);
  const hour = await record(start, true, 1);
  const seconds: number[] = [];
  const ratios: number[] = [];
  for (let pair = 0; pair < PAIRS; pair++) {
    seconds.push(await replaySeconds(hour));
    ratios.push(seconds[pair]! / (await replaySeconds(plain)));
  }
  const row = (what: string, values: number[], aim: number, beside: string): Measurement => ({
    what: `${start}: ${what}`,
    unit: 'x',
    values,
    better: 'less',
    aim,
    beside,
  });
  const { visitorsReopeningRatio, visitorsTenHoursRatio } = targets;
  yield row('reopening an hour, to one without', ratios, visitorsReopeningRatio, `${median(seconds).toFixed(1)} s`);
  const long = await record(start, true, 10);
  const took = await replaySeconds(long);
  yield row('reopening ten hours, to one', [took / median(seconds)], visitorsTenHoursRatio, `${took.toFixed(0)} s`);
  const growth = [long.megabytes / hour.megabytes];
  yield row('heap after ten hours, to one', growth, visitorsTenHoursRatio, `${long.megabytes.toFixed(0)} MB`);
}

/** Returns the session's link, and the heap that it holds with its checkpoints. */
async function record(start: string, visitors: boolean, hours: number): Promise<{ link: string; megabytes: number }> {
  const call = connect(() => performance.now());
  await call({ call: 'load', start, paused: true });
  const bare = heapMegabytes();
  if (start === 'drupal') await call({ call: 'run', host: 'node1', command: INSTALL_DRUPAL });
  await call({ call: 'load-start', order: { ...ambientOrder(DEFAULT_CLIENT_RATE), visitors } });
  await call({ call: 'advance', seconds: hours * 3600 });
  const megabytes = heapMegabytes() - bare;
  const { link } = await call({ call: 'share', view: 'cluster' });
  return { link, megabytes };
}
