/** The Application and Network views follow the story, and draw no path that has become impossible. */

import { expect, test } from 'vitest';
import { routeOf } from '../../../diagnosis/requests/route.ts';
import { workloadsOf } from '../../../ui/views/application/workloads.ts';
import { blaming } from '../../../ui/views/canvas/failing-services.ts';
import { publishedPorts } from '../../../ui/views/canvas/request/published-ports.ts';
import { storyTasks } from '../../../ui/views/canvas/story-tasks.ts';
import { isOvertaken } from '../../../ui/views/network/overtaken.ts';
import { layoutRoute, overlayParts, riftOf } from '../../../ui/views/network/route-layout.ts';
import { routeModel } from '../../../ui/views/network/route-model.ts';
import { NetworkWorld, outside } from '../../fixtures/network-world.ts';
import { connect } from '../../saved-work/page-calls.ts';

async function after(fault, seconds: number, start = 'first-swarm') {
  const call = connect();
  await call({ call: 'load', start, paused: true });
  await call({ call: 'fault', fault });
  await call({ call: 'advance', seconds });
  const { snapshot } = await call({ call: 'snapshot' });
  const [service] = snapshot.services;
  const layout = layoutRoute(routeModel(snapshot, snapshot.machines, null, { service }), null, 1300, 300);
  const tiles = workloadsOf(snapshot, new Map())[0]?.tiles.filter(({ isPlain }) => !isPlain);
  return { snapshot, layout, news: tiles?.map(({ host, states }) => `${host}: ${states[0]}`) };
}

const kill = { kind: 'power-off', machine: 'node4' };

test('a dead node loses its task, and the overlay network bypasses it', async () => {
  const { layout, news } = await after(kill, 3);
  expect(news).toEqual(['node4: Stopped']);
  expect(overlayParts(layout)).toMatchObject({ gaps: [], bypasses: [expect.anything()] });
});

test('the views return to rest after the recap', async () => {
  expect(storyTasks((await after(kill, 120)).snapshot)).toEqual([]);
});

test('the sides of a partition stand apart, and both are alive', async () => {
  const { layout, news } = await after({ kind: 'partition', machine: 'node2', machines: ['node2', 'node4'] }, 3);
  expect(new Set(news)).toEqual(new Set(['node2: Running, cut off', 'node4: Running, cut off']));
  const [{ x }] = riftOf(layout)!;
  expect(layout.nodes.filter(({ box }) => box.x > x).map(({ node }) => node.name)).toEqual(['node2', 'node4']);
  expect(layout.nodes.some(({ node }) => node.isDead)).toBe(false);
});

test('only a failure on its path overtakes a request', () => {
  const world = new NetworkWorld(3);
  world.service('web', { publish: ['8080:80'], constraints: ['node.hostname==node3'] });
  world.ask(outside, 'node1', 8080);
  const snapshot = world.cluster.snapshot();
  const overtakes = (changes) => isOvertaken({ ...snapshot, ...changes }, routeOf(snapshot, world.last));
  const off = (name) => ({ machines: snapshot.machines.map((one) => ({ ...one, power: one.name !== name })) });
  const cut = (to) => ({ links: [{ from: 'node1', to, cut: true }] });
  expect([off('node1'), off('node3'), cut('node3')].map(overtakes)).toEqual([true, true, true]);
  expect([{}, off('node2'), cut('node2')].map(overtakes)).toEqual([false, false, false]);
});

test('the routing mesh outlives the last manager', async () => {
  const { snapshot } = await after({ kind: 'power-off', machine: 'node1' }, 5, 'blog');
  const { network, nodes } = routeModel(snapshot, snapshot.machines, null, publishedPorts(snapshot, [])[0]!);
  expect(network?.isMesh).toBe(true);
  expect(nodes.map(({ port }) => port)).toEqual(['closed', 'open', 'open']);
  expect(nodes.flatMap(({ tasks }) => tasks)).toHaveLength(1);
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
  expect(blaming([cause, failing] as never)).toEqual(isBlamed ? [failing] : []);
});
