import { expect, it } from 'vitest';
import { routeOf, routeUpTo } from '../../../diagnosis/requests/route.ts';
import type { Fault } from '../../../protocol/faults.ts';
import { NetworkWorld } from '../../../testing/fixtures/network-world.ts';
import { crossingOf } from './crossing.ts';
import { failedStep, framedStep, routeSteps, shownStep } from './route-steps.ts';

function call(host: string, fault?: Fault, options: Record<string, string> = {}) {
  const world = new NetworkWorld(2);
  world.network('back', { Options: options });
  world.service('job', { networks: ['back'], constraints: ['node.hostname==node1'] });
  world.service('api', { networks: ['back'], constraints: [`node.hostname==${host}`] });
  if (fault) world.cluster.fault(fault);
  world.ask(world.within('job'), 'api', 80);
  const snapshot = world.cluster.snapshot();
  const route = routeOf(snapshot, world.last);
  return { snapshot, route, steps: routeSteps(snapshot, route), crossing: crossingOf(route) };
}

it('moves the outer frame from the sender over the wire to the receiver, hop by hop', () => {
  const { snapshot, route, steps, crossing } = call('node2');
  const places = route.attempt.map((hop) => {
    const then = routeUpTo(snapshot, route.flow, hop);
    const crossed = crossingOf(then);
    return crossed && framedStep(crossed, shownStep(routeSteps(snapshot, then), then).id);
  });
  expect(places.filter((place, index) => place !== places[index - 1])).toEqual([null, 'wrap', 'wire', 'unwrap', null]);
  expect(shownStep(steps, route).id).toBe('wire');
  expect(shownStep(steps, route, route.tunnel).id).toBe('wrap');
  expect([crossing!.outer.outerSrc, crossing!.outer.outerDst]).toEqual(snapshot.machines.map(({ address }) => address));
  expect(crossing!.unwrap[0]!.after).toEqual(crossing!.wrap[0]!.after);
});

it('wraps nothing on one host', () => {
  const { steps, crossing } = call('node1');
  expect(crossing).toBeNull();
  expect(steps.map(({ id }) => id)).toEqual(['dns', 'entry', 'balancer', 'bridge', 'task']);
});

it('says that an encrypted overlay encrypts', () => {
  expect(call('node2', undefined, { encrypted: '' }).steps.find(({ id }) => id === 'wrap')?.text).toContain('IPsec');
});

it.each<[string, Fault, string]>([
  ['blocked', { kind: 'port-close', machine: 'node2', port: 4789, protocol: 'udp' }, 'wire'],
  ['reply', { kind: 'port-close', machine: 'node1', port: 4789, protocol: 'udp' }, 'task'],
  ['lost', { kind: 'cable-cut', machine: 'node2' }, 'wire'],
])('blames the wire for the loss "%s"', (loss, fault, last) => {
  const { route, snapshot } = call('node2', fault);
  const then = routeUpTo(snapshot, route.flow, route.flow.hops.find(({ result }) => result === 'dropped')!);
  const steps = routeSteps(snapshot, then);
  expect([crossingOf(then)?.loss, failedStep(steps, then)?.id, steps.at(-1)?.id]).toEqual([loss, 'wire', last]);
});
