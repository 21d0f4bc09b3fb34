/** Measures a very large swarm: the time to form it, to take a full snapshot, and to send the changes. */

import { scenarioOfSize } from '../../content/scenarios/scenarios.ts';
import { Cluster } from '../../engine/cluster.ts';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { milliseconds, repeat, type Section } from './measurement.ts';
import { references } from './reference-figures.ts';

const MACHINES = 1000;
const TASKS = 30_000;
const FRAMES = 20;
/** The virtual time between two snapshots: one display frame at speed 1. */
const FRAME = 16_667;

export const largeSwarm: Section = {
  name: 'large',
  title: `${MACHINES} machines and ${TASKS} tasks`,
  run: () => {
    const made: Cluster[] = [];
    const form = milliseconds(() => made.push(Cluster.create(scenarioOfSize(MACHINES, TASKS))));
    const cluster = made[0]!;
    const pictures: Snapshot[] = [];
    const first = milliseconds(() => pictures.push(cluster.snapshot()));
    const passedOn = milliseconds(() => structuredClone(pictures[0]));
    const running = repeat(FRAMES, () => milliseconds(() => cluster.advance(cluster.now + FRAME)));
    const frames = repeat(FRAMES, () => {
      cluster.advance(cluster.now + FRAME);
      return milliseconds(() => cluster.snapshot());
    });
    return [
      { what: 'to form the world', unit: 'ms', values: [form], better: 'less' },
      { what: 'events that takes', unit: '', values: [cluster.executed], better: 'none' },
      {
        what: 'first whole picture',
        unit: 'ms',
        values: [first],
        better: 'less',
        aim: 1000,
        beside: references.snapshot,
      },
      { what: 'to copy it to another thread', unit: 'ms', values: [passedOn], better: 'less' },
      { what: 'to run a frame of 16.7 ms', unit: 'ms', values: running, better: 'less' },
      { what: 'picture of a frame later', unit: 'ms', values: frames, better: 'less' },
    ];
  },
};
