import { expect, it } from 'vitest';
import { steadySwarm } from '../../../../testing/fixtures/ui/snapshots.ts';
import { type GroupedTasks, groupTasks } from './grouped-tasks.ts';

const { tasks } = steadySwarm({ managers: 1, workers: 3, services: [{ name: 'web', replicas: 12 }] });
const contents = ({ on }: GroupedTasks) => new Map([...on].map(([machine, list]) => [machine, new Set(list)]));

it('regroups only the nodes whose tasks were moved, removed or added', () => {
  const before = groupTasks(tasks);
  const [moved, removed] = before.on.get('node1')!;
  const changed = [
    ...tasks.filter((task) => task !== removed).map((task) => (task === moved ? { ...task, machine: 'node2' } : task)),
    { ...moved!, id: 'new', machine: null },
  ];
  const after = groupTasks(changed, before);
  expect(contents(after)).toEqual(contents(groupTasks(changed)));
  expect(['node1', 'node2', 'node3', null].map((machine) => after.on.get(machine)?.length)).toEqual([1, 4, 3, 1]);
  expect(after.on.get('node3')).toBe(before.on.get('node3'));
});
