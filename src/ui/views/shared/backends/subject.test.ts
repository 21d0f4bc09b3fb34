import { expect, it } from 'vitest';
import { NetworkWorld, outside } from '../../../../testing/fixtures/network-world.ts';
import { findBalancer } from './subject.ts';

const world = new NetworkWorld();
world.service('web', { publish: ['80:80'] });
world.service('api', { publish: ['81:80'] });
world.service('job', {});
world.ask(outside, 'node3', 81);

it.each([
  ['', 'api node3'],
  ['api', 'api node3'],
  ['web', 'web node1'],
  ['api node2', 'api node2'],
  ['job', null],
  ['nothing', null],
  ['web nowhere', null],
])('the subject "%s" means %s', (subject, expected) => {
  const list = findBalancer(world.cluster.snapshot(), subject);
  expect(list && `${list.name} ${list.machine}`).toBe(expected);
});
