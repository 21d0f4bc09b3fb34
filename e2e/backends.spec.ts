/** The lists of backends agree with each node's load balancer. */
import { expect } from '@playwright/test';
import { expectCleanLayout, laptopSizes, phoneSize } from './support/layout-checks.ts';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const list = (swarm) => swarm.stage.locator('[data-drawing="backends"]');
const listed = (swarm) =>
  list(swarm).getByRole('list', { name: 'Backends in round-robin order' }).locator('[data-task]');
const outside = (swarm) => list(swarm).getByRole('list', { name: 'Tasks that are not in the list' });
const port = (swarm, node) => swarm.stage.locator(`[data-ports="${node}"]`);
const fault = (swarm, ...words) => swarm.page.evaluate((all) => window.swarmscope.fault(...all), words);
const balancerOn = ({ network }, node) => network.balancers.find(({ machine }) => machine === node);
const boxes = (locator) => locator.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

async function expectEnginesList(swarm, node) {
  const snapshot = await swarm.snapshot();
  const { key, destinations } = balancerOn(snapshot, node);
  const { sent, failed, last } = snapshot.network.pointers.find(({ balancer }) => balancer === key);
  await expect(listed(swarm)).toHaveCount(destinations.length);
  for (const [at, { task, endpoint }] of destinations.entries()) {
    const row = listed(swarm).nth(at);
    await expect(row).toHaveAttribute('data-task', task);
    await expect(
      row.getByRole('img', { name: new RegExp(`^${sent[at]} connections?, ${failed?.[at] ?? 0} failed`) }),
    ).toBeVisible();
    if (endpoint === last) await expect(listed(swarm).nth((at + 1) % destinations.length)).toHaveAttribute('data-next');
  }
}

async function openWithoutClients(swarm) {
  await swarm.open('./?paused');
  await swarm.page.evaluate(() => window.swarmscope.load('first-swarm'));
  await swarm.page.evaluate(() => window.swarmscope.time.pause());
  await swarm.advance(6);
}

test('a port opens into its list, which keeps a dead task until gossip removes it @long', async ({ swarm }) => {
  await swarm.open('./?paused');
  await swarm.advance(10);
  await expect(list(swarm)).toHaveCount(0);
  await port(swarm, 'node2').press('Enter');
  await expectEnginesList(swarm, 'node2');

  const { id } = (await swarm.desiredTasks()).find(({ machine }) => machine === 'node5');
  await fault(swarm, 'power-off', 'node5');
  await swarm.advance(1);
  const before = (await swarm.snapshot()).now / 1e6;
  await expect(list(swarm).locator('[data-state="dead"]')).toHaveAttribute('data-task', id);
  await swarm.advanceUntil('node2 drops it', (snapshot) => balancerOn(snapshot, 'node2').destinations.length === 5);
  await expect(outside(swarm).locator('[data-drawing="gossip"]')).toHaveText('gossip: node5 failed');
  await expectEnginesList(swarm, 'node2');

  await swarm.page.evaluate((seconds) => window.swarmscope.time.look(seconds), before);
  await expect(list(swarm).locator('[data-drawing="gossip"]')).toHaveCount(0);
  await expectEnginesList(swarm, 'node2');
  await list(swarm).getByRole('button', { name: 'Close' }).press('Enter');
  await expect(list(swarm)).toHaveCount(0);
  await expect(port(swarm, 'node2')).toBeFocused();
});

test('a task waits outside the list until it is healthy, and gossip adds and removes it @long', async ({ swarm }) => {
  await openWithoutClients(swarm);
  await swarm.run(
    'node1',
    'docker service create -d --name api -p 70:80 --constraint node.hostname==node4 --health-cmd true --health-interval 10s nginx:1.26',
  );
  await swarm.advance(5);
  await port(swarm, 'node2').getByText('70').click();
  await expect(outside(swarm)).toHaveText('api.1not healthy yet');
  await expect(listed(swarm)).toHaveCount(0);
  await swarm.advance(8);
  await expect(listed(swarm).locator('[data-drawing="gossip"]')).toHaveAttribute('data-from', 'node4');
  await swarm.run('node1', 'docker service scale -d api=0');
  await swarm.advance(5);
  await expect(outside(swarm).locator('[data-drawing="gossip"]')).toHaveAttribute('data-from', 'node4');
});

test('with the terminal raised, repeated requests open the list, and then no Kill button moves by itself @long', async ({
  swarm,
}) => {
  await openWithoutClients(swarm);
  await swarm.raiseTerminal();
  const buttons = swarm.stage.getByRole('button', { name: /^Kill/ });
  await swarm.run('node3', 'for i in 1 2 3; do curl -s localhost; done');
  await expect(list(swarm)).toHaveAttribute('data-of', 'node3');
  await expect(listed(swarm)).toContainText(['#1', '#2', '#3']);
  const before = await boxes(buttons);
  await swarm.advance(90);
  expect(await boxes(buttons)).toEqual(before);
  await list(swarm).getByRole('button', { name: 'Close' }).press('Enter');
  await swarm.advance(1);
  await expect(list(swarm)).toHaveCount(0);
});

test('a VIP opens into a list that covers nothing at any size @long', async ({ swarm }) => {
  await swarm.open('./?start=voting-app&paused');
  await swarm.stage.getByRole('button', { name: 'VIPs' }).click();
  await swarm.page.getByRole('menuitem', { name: /redis/ }).click();
  await expect(list(swarm)).toContainText(/VIP 10\..*redis\.1/);
  for (const size of [...laptopSizes, phoneSize]) {
    await swarm.page.setViewportSize(size);
    await expectCleanLayout(swarm.stage, `${size.width} px`, { mayScroll: true });
    await expect(list(swarm)).toBeInViewport();
  }
});

test('the Network view leaves a trace of each call, and lets a failure be read @long', async ({ swarm }) => {
  await openWithoutClients(swarm);
  await swarm.view('Network').click();
  await expect(swarm.stage.getByRole('button', { name: 'node1, Leader' })).toBeVisible();
  const snapshot = await swarm.snapshot();
  const [first, ...others] = balancerOn(snapshot, 'node2').destinations.map(({ task }) =>
    snapshot.tasks.find(({ id }) => id === task),
  );
  await swarm.run(first.machine, `docker pause ${first.containerId}`);
  await swarm.run('node2', 'for i in 1 2 3; do curl -s -m 1 localhost; done');
  const outcome = swarm.stage.getByTestId('shown-request');
  await expect(outcome).toContainText('failed');
  for (const [at, { id }] of [first, ...others.slice(0, 2)].entries())
    await expect(swarm.stage.locator(`[data-ref="task:${id}"]`)).toContainText(`#${at + 1}`);
  const rows = swarm.stage.getByRole('region', { name: 'Load balancer for web on node2' }).getByRole('listitem');
  await expect(rows.first()).toHaveAccessibleName(`web.${first.slot}, 1 connection, 1 failed`);
  await expect(rows.nth(3)).toHaveAccessibleName(
    `web.${others[2].slot}, 0 connections, 0 failed, gets the next connection`,
  );
  await swarm.advance(4);
  await expect(outcome).toContainText('answered');
  await expect(swarm.stage.getByRole('img', { name: 'Your request 1 failed' })).toBeVisible();
});

test('a talk on a small projector keeps the slots in sight @long', async ({ swarm }) => {
  await swarm.page.setViewportSize({ width: 1024, height: 768 });
  await swarm.page.goto('./?scene=worker-dies');
  await expect(swarm.page.getByRole('img', { name: 'Filled slots: 5 of 5' })).toBeInViewport({ ratio: 0.99 });
});
