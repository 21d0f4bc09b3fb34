// @module-tag slow
import { expect, test } from 'vitest';
import { scenarioNamed } from '../../../content/scenarios/scenarios.ts';
import { createCluster } from '../../../images/clusters.ts';

test('the voting app opens with every service running and no failed task', () => {
  const { services, tasks, machines } = createCluster(scenarioNamed('voting-app')!).snapshot();
  expect(services.map(({ name, running, desired }) => `${name} ${running}/${desired}`)).toEqual([
    'vote 2/2',
    'redis 1/1',
    'db 1/1',
    'worker 1/1',
    'result 1/1',
  ]);
  expect(tasks.map(({ state }) => state)).toEqual(Array(6).fill('running'));
  expect(machines.flatMap(({ volumes = [] }) => volumes.map(({ name }) => name))).toContain('db-data');
});

test('the title of a scenario does not reach the event hash', () => {
  const start = scenarioNamed('first-swarm')!;
  expect(createCluster({ ...start, title: 'Another title' }).eventHash).toBe(createCluster(start).eventHash);
});
