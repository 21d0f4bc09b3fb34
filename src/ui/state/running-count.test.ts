import { expect, it } from 'vitest';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { steadySwarm, withMachine, withNode, withTaskContainers } from '../../testing/fixtures/ui/snapshots.ts';
import { taskCounts } from './running-count.ts';

const steady = withTaskContainers(steadySwarm({ managers: 1, workers: 2, services: [{ name: 'web', replicas: 6 }] }));
const count = (snapshot: Snapshot): number => taskCounts(snapshot, steady.services[0]!).running;

it('follows changes of power, tasks and nodes in any order', () => {
  const off = withMachine(steady, 'node2', { power: false });
  const stopping: Snapshot = {
    ...steady,
    tasks: steady.tasks.map((task) => (task.machine === 'node3' ? { ...task, desiredState: 'shutdown' } : task)),
  };
  const cutOff = withNode(stopping, 'node3', { state: 'down' });
  const removed = { ...steady, tasks: steady.tasks.slice(1) };
  const sequence = [steady, off, stopping, cutOff, stopping, removed, off, steady];
  expect(sequence.map(count)).toEqual([6, 4, 4, 6, 4, 5, 4, 6]);
});
