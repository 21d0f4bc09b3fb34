/**
 * Measures memory over time. A simulation keeps a bounded history, so hours of running must not grow the heap. Each
 * sample follows a garbage collection, which a V8 flag set at run time exposes.
 */

import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { defaultScenario, scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Cluster } from '../../engine/cluster.ts';
import { retainedCount, TRACE_CAPACITY } from '../../engine/kernel/trace.ts';
import { createCluster } from '../../images/clusters.ts';
import type { Start } from '../../protocol/start.ts';
import { applyInput, type TimedInput } from '../fixtures/timed-inputs.ts';
import type { Measurement, Section } from './measurement.ts';
import { references } from './reference-figures.ts';

const SECOND = 1_000_000;
const HOUR = 3600 * SECOND;
const HOURS = 4;
/** How often the busy cluster's service is scaled. Six tasks come or go each time, about 2,700 per hour. */
const TURN = 8 * SECOND;
/** Swarm's defaults: a snapshot every 10,000 entries, with 500 entries retained. */
const LOG_CAPACITY = 10_500;

export const heap: Section = {
  name: 'heap',
  title: `Heap of a world of 5 machines (kept at most: ${count(TRACE_CAPACITY)} events, ${count(LOG_CAPACITY)} log entries per manager)`,
  run: () => {
    const start = scenarioNamed(defaultScenario)!;
    return [...grow('left alone', start, false), ...grow('scaled every 8 s', start, true)];
  },
};

/** Measures the heap in megabytes at the start, after one virtual hour, and over the following hours. */
function grow(what: string, start: Start, busy: boolean): Measurement[] {
  const bare = heapMegabytes();
  const cluster = createCluster(start);
  const fresh = heapMegabytes() - bare;
  const hours = Array.from({ length: HOURS }, () => {
    passHour(cluster, busy);
    return heapMegabytes() - bare;
  });
  const { trace } = cluster.kernel.state;
  const fact = (name: string, value: number, unit = 'MB'): Measurement => ({
    what: `${what}: ${name}`,
    unit,
    values: [value],
    better: 'none',
  });
  return [
    fact('at the start', fresh),
    { ...fact('after a virtual hour', hours[0]!), beside: references.heap },
    fact(`highest at the end of an hour, of ${HOURS}`, Math.max(...hours)),
    fact(`after ${HOURS} virtual hours`, hours.at(-1)!),
    fact('events remembered of all there were', retainedCount(trace), `of ${count(trace.lastId)}`),
  ];
}

function passHour(cluster: Cluster, busy: boolean): void {
  const end = cluster.now + HOUR;
  for (let turn = 0; cluster.now < end; turn++) {
    cluster.advance(Math.min(end, cluster.now + TURN));
    cluster.takeReplies();
    cluster.takeEvents();
    const scale: TimedInput = {
      at: cluster.now,
      kind: 'scale',
      host: cluster.machines[0]!.name,
      service: 'web',
      replicas: turn % 2 === 0 ? 2 : 8,
    };
    if (busy) applyInput(cluster, scale);
  }
}

function count(number: number): string {
  return number.toLocaleString('en-US');
}

export function heapMegabytes(): number {
  setFlagsFromString('--expose-gc');
  (runInNewContext('gc') as () => void)();
  return process.memoryUsage().heapUsed / 1e6;
}
