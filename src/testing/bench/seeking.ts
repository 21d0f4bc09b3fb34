/** Measures how long it takes to seek to any time in the last hour, and in the last day. */

import { defaultScenario, scenarioNamed } from '../../content/scenarios/scenarios.ts';
import type { Cluster } from '../../engine/cluster.ts';
import { Random, seedStream } from '../../engine/kernel/random.ts';
import { createCluster } from '../../images/clusters.ts';
import { TimeTravel } from '../../sandbox/history/time-travel.ts';
import { type Measurement, milliseconds, type Section } from './measurement.ts';

const SECOND = 1_000_000;
const HOUR = 3600 * SECOND;
const LOOKS = 40;

export const seeking: Section = {
  name: 'moments',
  title: 'Moments of a world of 5 machines',
  run: () => [
    ...seeks('the last hour, with a failure every minute', HOUR, 1, 100),
    ...seeks('the last day, with one every half hour', 24 * HOUR, 30, 1000),
  ],
};

function seeks(what: string, length: number, everyMinutes: number, aim: number): Measurement[] {
  const { travel, world } = runFor(length, everyMinutes);
  const dice = new Random(seedStream(41, 'moments'));
  const found: number[] = [];
  for (let look = 0; look < LOOKS; look++) {
    const at = world.now - dice.int(length);
    travel.lookNow();
    found.push(
      milliseconds(() => {
        travel.look({ at });
        travel.shown.snapshot();
      }),
    );
  }
  const kept = [travel.branch.checkpoints.size];
  return [
    { what: `a moment of ${what}`, unit: 'ms', values: found, better: 'less', aim },
    { what: `moments kept of ${what}`, unit: '', values: kept, better: 'none' },
  ];
}

/** Runs a cluster for `length`, with an occasional container crash or power cut. */
function runFor(length: number, everyMinutes: number): { travel: TimeTravel; world: Cluster } {
  const start = scenarioNamed(defaultScenario)!;
  const world = createCluster(start);
  const travel = new TimeTravel(start, world);
  const { recording } = travel.branch;
  const fault = (given: Parameters<Cluster['fault']>[0]): void => {
    if (world.fault(given).ok) recording.note(world, { kind: 'fault', fault: given });
  };
  const machines = start.hosts.map(({ name }) => name);
  for (let minute = 0; minute * 60 * SECOND < length; minute++) {
    const turn = minute / everyMinutes;
    const machine = machines[turn % machines.length]!;
    if (turn % 10 === 4) fault({ kind: 'power-off', machine });
    else if (turn % 10 === 5) for (const name of machines) fault({ kind: 'power-on', machine: name });
    else if (Number.isInteger(turn)) {
      const containers = [...(world.machine(machine)?.containers() ?? [])];
      const container = containers.find(({ state }) => state === 'running')?.id;
      if (container) fault({ kind: 'container-crash', machine, container, exitCode: 1 });
    }
    for (let step = 0; step < 12; step++) {
      world.advance(world.now + 5 * SECOND);
      world.takeReplies();
      travel.saveCheckpoint(() => 0);
    }
  }
  return { travel, world };
}
