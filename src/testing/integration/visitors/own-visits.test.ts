import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ambientOrder } from '../../../protocol/network-call.ts';
import { Visited } from '../../fixtures/visited.ts';

const STACK = /```yaml\r?\n(.*?)```/s.exec(readFileSync('docs/visitors.md', 'utf8'))[1];

async function deployed(text) {
  const user = new Visited('1+2');
  user.file('node1', 'stack.yml', text);
  const { screen } = await user.run('node1', 'docker stack deploy -c stack.yml own');
  await user.wait(30);
  return { user, screen };
}

it("makes the manual's visit", async () => {
  const { user } = await deployed(STACK);
  expect(user.applications).toMatchObject([
    { visits: [{ name: 'Ordering', state: 'works' }], answer: { text: 'Thank you', version: 'v1' } },
  ]);
  expect(await user.ok('node1', 'docker service logs --tail 1 own_shop')).toContain('POST /orders 200');
});

it('names the line of a mistake, and deploys nothing', async () => {
  const { user, screen } = await deployed(STACK.replace('expect:', 'expects:'));
  expect(screen).toContain('visits.0.expects (line 11) is not a key of a visit');
  expect(user.applications).toEqual([]);
});

it.each([
  ['expect: Goodbye', { status: 200, lacks: 'Goodbye' }],
  ['port: 81', { status: 'connection refused' }],
])('shows why a visit with "%s" fails', async (line, answer) => {
  const { user } = await deployed(STACK.replace('expect: Thank you', line));
  expect(user.applications[0]).toMatchObject({ visits: [{ state: 'fails' }], answer });
});

it('takes visits from a label, and refuses a wrong one', async () => {
  const user = new Visited('first-swarm');
  const update = (json) => `docker service update --label-add 'swarmscope.visits=${json}' web`;
  expect(await user.refused('node1', update('[{"request": 3}]'))).toContain('mistake in visit 1: request must be');
  await user.ok('node1', update('[{"request": "GET /none"}]'));
  await user.wait(5);
  expect(user.complaints()).toEqual(['GET /none fails']);
});

it('keeps the visitors through a change of rate, and only offers them once they are sent away', async () => {
  const user = new Visited('voting-app');
  user.world.startLoad(ambientOrder(5));
  await user.wait(10);
  expect(user.tally.acknowledged).toBeGreaterThan(10);
  user.world.startLoad({ ...ambientOrder(5), visitors: false });
  await user.wait(1);
  const rows = user.held('db');
  await user.wait(10);
  expect(user.held('db')).toBe(rows);
  expect(user.world.snapshot().visitors.mode).toBe('available');
});

it('changes a visit without restarting the tasks', async () => {
  const { user } = await deployed(STACK);
  const { id } = user.containerOf('own_shop');
  user.file('node1', 'stack.yml', STACK.replace('Ordering', 'Buying'));
  await user.ok('node1', 'docker stack deploy -c stack.yml own');
  await user.wait(30);
  expect([user.containerOf('own_shop').id, user.applications[0].visits[0].name]).toEqual([id, 'Buying']);
});

it('warns of items that are added, while others are counted', async () => {
  const lines = ['adds: order', 'counts: orders', 'count: v{}'].join('\n          ');
  const { screen } = await deployed(STACK.replace('expect: Thank you', lines));
  expect(screen).toMatch(/adds order, but the visits count only orders/);
});
