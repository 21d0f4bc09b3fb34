import { expect, it } from 'vitest';
import { NetworkWorld, outside } from '../../../testing/fixtures/network-world.ts';
import { httpGet } from '../../runtime/sockets.ts';

function cluster(web = {}) {
  const world = new NetworkWorld(4);
  world.network('back');
  world.service('web', { publish: ['8080:80'], networks: ['back'], replicas: 4, ...web });
  world.service('job', { networks: ['back'], constraints: ['node.hostname==node1'] });
  return world;
}

function loadDuring(world, faults, { origin = outside, host = 'node1', port = 8080, timeout = 10e6 } = {}) {
  const targets = [{ host, port, protocol: 'tcp' }];
  world.cluster.fabric.startLoad({ origin, targets, payload: httpGet(host), perSecond: 5, timeout });
  for (const kind of faults) {
    world.cluster.fault({ kind, machine: 'node4' });
    world.run(1);
  }
  world.run(20);
  return world.cluster.fabric.loads()[0];
}

it.each([
  ['a published port', () => ({})],
  ['a virtual IP', (world) => ({ origin: world.within('job'), host: 'web', port: 80 })],
])('requests that %s sends to a dead task are answered late', (_name, client) => {
  const world = cluster();
  const { failed, slow, latency } = loadDuring(world, ['power-off'], client(world));
  expect(failed).toBe(0);
  expect(slow).toBeGreaterThan(3);
  expect(latency.most / 1e6).toBeCloseTo(7, 1);
});

it('a client with a short timeout gives up first', () => {
  expect(loadDuring(cluster(), ['power-off'], { timeout: 2e6 }).failed).toBeGreaterThan(0);
});

it('a SYN that a rebooted node discards is retransmitted too', () => {
  expect(loadDuring(cluster(), ['power-off', 'power-on'], { timeout: 20e6 })).toMatchObject({ failed: 0, inFlight: 1 });
});

it('the retransmission is the same connection, and IPVS chooses once more', () => {
  const world = cluster();
  world.cluster.fault({ kind: 'power-off', machine: 'node4' });
  expect([1, 2, 3, 4].some(() => world.ask(outside, 'node1', 8080, { timeout: 20 }).took > 1e6)).toBe(true);
  const choices = world.last.hops.filter(({ choice }) => choice);
  expect(choices.map(({ candidates }) => candidates.length)).toEqual([4, 3]);
  expect(choices[1].before).toEqual(choices[0].before);
});

it('with no other task, the retransmission is refused', () => {
  const world = cluster({ replicas: 1, constraints: ['node.hostname==node4'] });
  world.cluster.fault({ kind: 'power-off', machine: 'node4' });
  expect(world.ask(outside, 'node1', 8080, { timeout: 20 })).toMatchObject({ reason: 'connection refused' });
});

it('the time to connect includes the retransmissions', () => {
  const world = cluster();
  world.cluster.fault({ kind: 'power-off', machine: 'node4' });
  const slow = [1, 2, 3, 4]
    .map(() => world.ask(outside, 'node1', 8080, { timeout: 20 }))
    .find(({ took }) => took > 1e6);
  expect(slow.connectedAfter / slow.took).toBeCloseTo(1, 1);
});
