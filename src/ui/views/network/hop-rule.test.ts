import { expect, it } from 'vitest';
import type { FlowOrigin } from '../../../protocol/network-view.ts';
import { NetworkWorld, outside } from '../../../testing/network-world.ts';
import { hopRule, isKnownRule } from '../../narration/hop-rule.ts';
import { withoutIds } from './names.ts';

/** The rules of every hop of requests that end well and of some that do not. */
function rulesSeen(): string[] {
  const world = new NetworkWorld(3);
  const seen = new Set<string>();
  const ask = (origin: FlowOrigin, host: string, port = 80): void => {
    world.ask(origin, host, port);
    for (const { rule } of world.last.hops) seen.add(withoutIds(rule));
  };
  const host: FlowOrigin = { kind: 'host', machine: 'node1' };
  world.network('shop');
  world.network('vault', { Internal: true, Options: { encrypted: '' } });
  world.service('web', { replicas: 3, publish: ['8080:80'], networks: ['shop'] });
  world.service('safe', { networks: ['vault'], constraints: ['node.hostname==node2'] });
  world.service('direct', { networks: ['shop'], mode: 'dnsrr', replicas: 2 });
  world.service('near', { publish: ['9000:80:host'], constraints: ['node.hostname==node1'] });
  world.service('thief', { networks: ['vault'], constraints: ['node.hostname==node1'] });
  for (const name of ['web', 'direct', 'nobody', '10.0.9.9', '127.0.0.1']) ask(world.within('web'), name);
  ask(world.within('web'), 'direct', 81);
  ask(world.within('thief'), 'safe');
  ask(world.within('thief'), '192.168.99.102');
  for (const port of [8080, 9000, 81]) ask(host, 'localhost', port);
  ask(outside, 'node2', 8080);
  ask(host, '10.0.1.2');
  world.cluster.fault({ kind: 'port-close', machine: 'node2', port: 4789, protocol: 'udp' });
  for (let i = 0; i < 3; i++) ask(outside, 'node2', 8080);
  return [...seen];
}

it('every rule that a hop gives has words, and in English they are the engine’s', () => {
  const rules = rulesSeen();
  expect(rules.length).toBeGreaterThan(40);
  expect(rules.filter((rule) => !isKnownRule(rule))).toEqual([]);
  expect(rules.map(hopRule)).toEqual(rules);
});
