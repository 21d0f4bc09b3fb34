import { expect, it } from 'vitest';
import { steadySwarm, withMachine, withNode, withTaskContainers } from '../../../testing/fixtures/ui/snapshots.ts';
import { zonesOf } from './zones.ts';

const steady = withTaskContainers(steadySwarm({ managers: 1, workers: 2, services: [{ name: 'web', replicas: 6 }] }));
const labelled = withNode(steady, 'node2', { labels: { rack: 'a' } });

it('does not count a paused container as running', () => {
  const [first, second] = labelled.machines[1].containers;
  const paused = withMachine(labelled, 'node2', { containers: [{ ...first, state: 'paused' }, second] });
  expect(zonesOf(labelled, 'rack')[0].totals[1]).toBe('2 tasks');
  expect(zonesOf(paused, 'rack')[0].totals[1]).toBe('1 task');
  expect(zonesOf(paused, 'rack web')[0].totals[1]).toBe('1 × web');
});
