import { expect, test } from 'vitest';
import { scenarioOfSize } from '../../content/scenarios/scenarios.ts';
import { createCluster } from '../../images/clusters.ts';
import { seconds } from '../kernel/time.ts';

test('each manager reports the services in its own store, which lags while it is cut off', () => {
  const cluster = createCluster(scenarioOfSize(4, 1, 3));
  cluster.advance(cluster.now + seconds(5));
  const { machines, quorum } = cluster.snapshot();
  const leader = quorum!.leader!;
  const [cut, follower] = machines
    .filter(({ role, isLeader }) => role === 'manager' && !isLeader)
    .map(({ name }) => name);
  const storedOn = (host: string) => cluster.snapshot().machines.find(({ name }) => name === host)!.storedServices;
  cluster.fault({ kind: 'cable-cut', machine: cut });
  const body = {
    Name: 'api',
    Mode: { Replicated: { Replicas: 2 } },
    TaskTemplate: { ContainerSpec: { Image: 'nginx:1.26' } },
  };
  cluster.request(leader, { method: 'POST', path: '/services/create', body });
  cluster.advance(cluster.now + seconds(3));
  const web = { name: 'web', replicas: 1 };
  const stored = [web, { name: 'api', replicas: 2 }];
  expect([leader, follower, cut, 'node4'].map(storedOn)).toEqual([stored, stored, [web], undefined]);
  cluster.fault({ kind: 'cable-mend', machine: cut });
  cluster.advance(cluster.now + seconds(30));
  expect(storedOn(cut)).toEqual(stored);
});
