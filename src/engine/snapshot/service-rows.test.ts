import { expect, test } from 'vitest';
import { scenarioOfSize } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import { seconds } from '../kernel/time.ts';

test('services named blue and green get those hues, and no two services share one', () => {
  const cluster = createCluster({ ...scenarioOfSize(3, 1), services: [] });
  const names = ['green', 'proxy', 'blue', 'db', 'evergreen', 'shop_blue'];
  const hues = names.map((Name) => {
    const body = { Name, TaskTemplate: { ContainerSpec: { Image: 'nginx:1.26' } } };
    cluster.request('node1', { method: 'POST', path: '/services/create', body });
    cluster.advance(cluster.now + seconds(1));
    return cluster.snapshot().services.find(({ name }) => name === Name)?.hueIndex;
  });
  expect(hues).toEqual([3, 0, 1, 2, 4, 7]);
});
