import { expect, it } from 'vitest';
import { milestonesOf, placeMilestones } from './milestones.ts';

const event = (id, kind, machine, data) => ({ id, at: id * 1e6, kind, cause: 0, machine, objects: [], data });
const milestone = (at) => ({ id: at, at, label: 'node1 powered off', isFailure: true });
const sides = (times, width) =>
  placeMilestones(times.map(milestone), ({ at }) => (at / 100) * width, width).map(({ at, side }) => [at, side]);

it('names the turning points of a failover and nothing else', () => {
  const events = [
    event(1, 'swarm.init', 'node1', {}),
    event(2, 'manager.leader.started', 'node1', {}),
    event(3, 'task.state', 'node1', { state: 'running' }),
    event(4, 'input.fault', 'node1', { kind: 'power-off', machine: 'node1' }),
    event(5, 'manager.leader.started', 'node2', {}),
    event(6, 'node.state', 'node2', { hostname: 'node3', state: 'ready' }),
    event(7, 'node.state', 'node2', { hostname: 'node1', state: 'down' }),
  ];
  expect(milestonesOf(events).map(({ label }) => label)).toEqual([
    'Swarm created',
    'kill node1',
    'node2 elected',
    'node1 marked Down',
  ]);
});

it('counts services that are created together', () => {
  const events = [1, 2, 3, 30].map((id) => event(id, 'service.created', 'node1', { name: `app${id}` }));
  expect(milestonesOf(events).map(({ label }) => label)).toEqual(['3 services created', 'app30 created']);
});

it('puts a label after its dot, or before it at the end of the track', () => {
  expect(sides([10, 99], 1000)).toEqual([
    [10, 'right'],
    [99, 'left'],
  ]);
});

it('drops labels, then dots, where they would overlap', () => {
  expect(sides([1, 4, 4.1, 8], 1000)).toEqual([
    [1, null],
    [4.1, null],
    [8, 'right'],
  ]);
});

it('marks the start of an update or rollback, which may still be under way', () => {
  const events = [
    event(1, 'service.updated', 'node1', { name: 'web', forced: true, newTemplate: true }),
    event(30, 'service.rolled-back', 'node1', { name: 'web' }),
  ];
  expect(milestonesOf(events).map(({ label }) => label)).toEqual(['web update started', 'web rollback started']);
});

it('says what an update changed, and who was elected on a watched swarm', () => {
  const events = [
    event(1, 'service.updated', 'node1', { name: 'web', replicas: { from: 4, to: 8 }, image: 'web:v1' }),
    event(10, 'service.updated', 'node1', { name: 'web', image: 'hub:5000/web:v2', previousImage: 'hub:5000/web:v1' }),
    event(20, 'service.updated', 'node1', { name: 'web', image: { from: 'nginx:1', to: 'httpd:2' } }),
    event(30, 'service.updated', 'node1', { name: 'web', settings: [{ setting: 'labels', added: ['team'] }] }),
    event(40, 'manager.leader.started', undefined, { hostname: 'm2' }),
    event(50, 'service.update-status', 'node1', { service: 'web', state: 'paused' }),
    event(60, 'service.updated', 'node1', { name: 'web', newTemplate: true, rollback: true }),
  ];
  expect(milestonesOf(events).map(({ label }) => label)).toEqual([
    'web: replicas 4 to 8',
    'web: image v1 to v2',
    'web: image nginx:1 to httpd:2',
    'web changed',
    'm2 elected',
    'web update paused',
    'web rollback started',
  ]);
});

it('claims no rolling update for a change that may replace no task, and no repair beyond the restored links', () => {
  const events = [
    event(1, 'service.updated', 'node1', { name: 'web' }),
    // A constraint that every task meets.
    event(10, 'service.updated', 'node1', { name: 'web', newTemplate: true }),
    event(20, 'input.fault', 'node2', { kind: 'links-mend', machines: ['node2'] }),
  ];
  expect(milestonesOf(events).map(({ label }) => label)).toEqual([
    'web changed',
    'web changed',
    'restore the links of node2',
  ]);
});
