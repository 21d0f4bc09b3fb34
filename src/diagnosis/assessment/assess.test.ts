import { expect, it } from 'vitest';
import type { Snapshot } from '../../protocol/snapshot.ts';
import { steadySwarm, withMachine, withNode, withTaskContainers } from '../../testing/fixtures/ui/snapshots.ts';
import { countsOf } from './assess.ts';

const steady = withTaskContainers(steadySwarm({ managers: 1, workers: 2, services: [{ name: 'web', replicas: 6 }] }));
const count = (snapshot: Snapshot): number => countsOf(snapshot, steady.services[0]!).count;

it('follows changes of power, tasks and nodes in any order', () => {
  const off = withMachine(steady, 'node2', { power: false });
  const stopping: Snapshot = {
    ...steady,
    tasks: steady.tasks.map((task) => (task.machine === 'node3' ? { ...task, desiredState: 'shutdown' } : task)),
  };
  const cutOff = withNode(stopping, 'node3', { state: 'down' });
  const removed = { ...steady, tasks: steady.tasks.slice(1) };
  const sequence = [steady, off, stopping, cutOff, stopping, removed, off, steady];
  expect(sequence.map(count)).toEqual([6, 4, 4, 4, 4, 5, 4, 6]);
  expect(sequence.map((one) => countsOf(one, one.services[0]).old)).toEqual([0, 0, 0, 2, 0, 0, 0, 0]);
});

it("follows the managers' records in any order", () => {
  const [web] = steady.services;
  const { id: node3 } = steady.nodes[2];
  const onNode3 = (change) => ({
    ...steady,
    services: [{ ...web, left: 2 }],
    tasks: steady.tasks.map((task) => (task.nodeId === node3 ? { ...task, ...change } : task)),
  });
  const figures = (snapshot) => {
    const { listed, finished, withoutContainer } = countsOf(snapshot, web);
    return [listed, finished, withoutContainer.get(node3) ?? 0];
  };
  const started = onNode3({ containerId: 'abc' });
  expect(figures(started)).toEqual([6, 0, 0]);
  expect(figures(withNode(started, 'node3', { state: 'down' }))).toEqual([6, 0, 0]);
  expect(figures(onNode3({ state: 'assigned', containerId: null }))).toEqual([4, 0, 2]);
  expect(figures(withMachine(started, 'node2', { power: false }))).toEqual([6, 0, 0]);
  expect(figures(onNode3({ state: 'complete', desiredState: 'shutdown', containerId: 'abc' }))).toEqual([4, 2, 0]);
  expect(figures(started)).toEqual([6, 0, 0]);
});
