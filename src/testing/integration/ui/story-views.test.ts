// @module-tag slow
/** The Application and Network views follow the story, and draw no path that has become impossible. */

import { expect, test } from 'vitest';
import { routeOf } from '../../../diagnosis/requests/route.ts';
import { workloadsOf } from '../../../ui/views/application/workloads.ts';
import { hasPathFailedSince } from '../../../ui/views/network/failed-path.ts';
import { findingsAgainstSubject } from '../../../ui/views/shared/failing-services.ts';
import { NetworkWorld, outside } from '../../fixtures/network-world.ts';
import { networkOf } from '../../fixtures/ui/network.ts';
import { connect } from '../../saved-work/page-calls.ts';

async function after(fault, seconds: number, start = 'first-swarm') {
  const call = connect();
  await call({ call: 'load', start, paused: true });
  await call({ call: 'fault', fault });
  await call({ call: 'advance', seconds });
  const { snapshot } = await call({ call: 'snapshot' });
  const { nodes } = networkOf(snapshot);
  const tiles = workloadsOf(snapshot, new Map())[0]?.tiles.filter(({ isPlain }) => !isPlain);
  return { snapshot, nodes, news: tiles?.map(({ host, states }) => `${host}: ${states[0]}`) };
}

const kill = { kind: 'power-off', machine: 'node4' };

test('a dead node loses its task, and the overlay network bypasses it', async () => {
  const { nodes, news } = await after(kill, 3);
  expect(news).toEqual(['node4: Stopped']);
  expect(nodes.map(({ networks, balancer }) => networks.length > 0 && balancer !== undefined)).toEqual([
    true,
    true,
    true,
    false,
    true,
  ]);
});

test('the sides of a partition stand apart, and both are alive', async () => {
  const { nodes, news } = await after({ kind: 'partition', machine: 'node2', machines: ['node2', 'node4'] }, 3);
  expect(new Set(news)).toEqual(new Set(['node2: Running, cut off', 'node4: Running, cut off']));
  expect(nodes.slice(3).map(({ name, island }) => `${name} ${island}`)).toEqual(['node2 1', 'node4 1']);
  expect(nodes.every(({ balancer }) => balancer)).toBe(true);
});

test('only a failure on its path overtakes a request', () => {
  const world = new NetworkWorld(3);
  world.service('web', { publish: ['8080:80'], constraints: ['node.hostname==node3'] });
  world.ask(outside, 'node1', 8080);
  const snapshot = world.cluster.snapshot();
  const overtakes = (changes) => hasPathFailedSince({ ...snapshot, ...changes }, routeOf(snapshot, world.last));
  const off = (name) => ({ machines: snapshot.machines.map((one) => ({ ...one, power: one.name !== name })) });
  const cut = (to) => ({ links: [{ from: 'node1', to, cut: true }] });
  expect([off('node1'), off('node3'), cut('node3')].map(overtakes)).toEqual([true, true, true]);
  expect([{}, off('node2'), cut('node2')].map(overtakes)).toEqual([false, false, false]);
});

test('the routing mesh outlives the last manager', async () => {
  const { snapshot } = await after({ kind: 'power-off', machine: 'node1' }, 5, 'blog');
  const { subject, nodes } = networkOf(snapshot);
  expect(subject.network).toBe('ingress');
  expect(nodes.map(({ balancer }) => balancer?.destinations.length)).toEqual([
    undefined,
    expect.any(Number),
    expect.any(Number),
  ]);
  expect(nodes.flatMap(({ tiles }) => tiles.filter(({ look }) => look === 'running'))).not.toEqual([]);
});

test('a task that is cut off and given up is not counted, and its replacement says that no node suits it', async () => {
  const { snapshot } = await after({ kind: 'partition', machine: 'node2', machines: ['node2'] }, 19, 'blog');
  const db = workloadsOf(snapshot, new Map()).find(({ name }) => name.endsWith('db'))!;
  expect(db).toMatchObject({ running: 1, replicas: { count: 0, isFailing: true } });
  expect(db.tiles.map(({ states }) => states[0])).toEqual(['Still running', 'No suitable node']);
});

test.each([
  ['node', false],
  ['service', true],
])('requests that fail because of a %s mark their service as failing: %s', (kind, isBlamed) => {
  const cause = { id: 'cause', severity: 'note', subject: { kind }, cause: null };
  const failing = {
    code: 'requests-failing',
    severity: 'problem',
    subject: { kind: 'service' },
    figures: { from: null },
    cause: { finding: 'cause' },
  };
  expect(findingsAgainstSubject([cause, failing] as never)).toEqual(isBlamed ? [failing] : []);
});
