/**
 * Measures task placement like SwarmKit's own benchmark: the scheduler, its transaction and applying it, on an
 * in-memory store.
 */
import { benchPlacement } from '../../engine/manager/scheduler/scheduler.bench.ts';
import { type Measurement, repeat, type Section } from './measurement.ts';
import { largeClusterTargets, references, targets } from './reference-figures.ts';

const RUNS = 5;

export const placement: Section = {
  name: 'placement',
  title: 'Placing tasks, scheduler and store together',
  run: () => [
    {
      ...place('10,000 tasks of one service on 1,000 machines', 1000, 10_000, false),
      aim: targets.placementMilliseconds,
    },
    {
      ...place('10,000 tasks on 1,000 machines, one by one', 1000, 10_000, true),
      aim: largeClusterTargets.placementMilliseconds,
      beside: references.placement,
    },
    { ...place('1,000 tasks on 1,000 machines, one by one', 1000, 1000, true), beside: 'SwarmKit 95-131 ms' },
    { ...place('1,000 tasks of one service on 50 machines', 50, 1000, false) },
  ],
};

function place(what: string, machines: number, tasks: number, oneByOne: boolean): Measurement {
  const values = repeat(RUNS, () => benchPlacement(machines, tasks, oneByOne).milliseconds);
  return { what, unit: 'ms', values, better: 'less' };
}
