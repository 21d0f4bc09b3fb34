import { expect, it } from 'vitest';
import { routeOf, routeUpTo } from '../../../diagnosis/requests/route.ts';
import type { Fault } from '../../../protocol/faults.ts';
import { NetworkWorld } from '../../../testing/fixtures/network-world.ts';
import { packetModel } from './packet-model.ts';

function call(host: string, fault?: Fault) {
  const world = new NetworkWorld(2);
  world.network('back');
  world.service('job', { networks: ['back'], constraints: ['node.hostname==node1'] });
  world.service('api', { networks: ['back'], constraints: [`node.hostname==${host}`] });
  if (fault) world.cluster.fault(fault);
  world.ask(world.within('job'), 'api', 80);
  const snapshot = world.cluster.snapshot();
  const route = routeOf(snapshot, world.last);
  return { snapshot, route, ...packetModel(route, null) };
}

it("wraps a packet in the nodes' addresses", () => {
  const { snapshot, mechanisms, crossing } = call('node2');
  expect(mechanisms.map(({ id }) => id)).toEqual(['dns', 'entry', 'balancer', 'wrap', 'wire', 'unwrap', 'task']);
  expect([crossing!.outer.outerSrc, crossing!.outer.outerDst]).toEqual(snapshot.machines.map(({ address }) => address));
});

it('wraps nothing on one host', () => {
  const { mechanisms, crossing } = call('node1');
  expect(crossing).toBeNull();
  expect(mechanisms.map(({ id }) => id)).toEqual(['dns', 'entry', 'balancer', 'bridge', 'task']);
});

it.each<[string, Fault, string]>([
  ['blocked', { kind: 'port-close', machine: 'node2', port: 4789, protocol: 'udp' }, 'wire'],
  ['reply', { kind: 'port-close', machine: 'node1', port: 4789, protocol: 'udp' }, 'task'],
  ['lost', { kind: 'cable-cut', machine: 'node2' }, 'wire'],
])('blames the wire for the loss "%s"', (loss, fault, last) => {
  const { route, snapshot } = call('node2', fault);
  const then = routeUpTo(snapshot, route.flow, route.flow.hops.find(({ result }) => result === 'dropped')!);
  const { crossing, failed, mechanisms } = packetModel(then, null);
  expect([crossing?.loss, failed, mechanisms.at(-1)?.id]).toEqual([loss, 'wire', last]);
});
