/** The figures behind an answer: the scheduler's decision with its tested remedy, an election's votes, and a rolling update. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test('a Pending task lists the rejected nodes, and a remedy is tested before it is applied @long', async ({
  swarm,
}) => {
  const { page, inspector } = swarm;
  await swarm.open();
  await swarm.run('node1', 'docker service create -d --name big --constraint node.labels.zone==b nginx:1.26');
  await swarm.advance(3);
  const findTask = async () => (await swarm.snapshot()).tasks.find(({ serviceName }) => serviceName === 'big');
  await swarm.clickOn(`task:${(await findTask()).id}`);
  await expect(inspector).toContainText('no suitable node (scheduling constraints not satisfied on 5 nodes)');
  await inspector.getByRole('tab', { name: 'Why' }).click();
  const decision = inspector.getByRole('region', { name: "The scheduler's decision" });
  await expect(decision).toContainText('Eligible nodes: 0 of 5.');
  await expect(decision.getByRole('row', { name: /node3/ })).toContainText(
    'The task requires node.labels.zone==b, but the node has no such value.',
  );

  const before = (await swarm.snapshot()).now;
  await decision.getByRole('button', { name: 'What would fix this?' }).click();
  await page.getByRole('menuitem', { name: 'Why not on node3?' }).click();
  await expect(decision).toContainText('Add the label zone=b to node3.');
  await expect(decision).toContainText('In a test, big.1 was assigned to node3');
  expect((await swarm.snapshot()).now).toBe(before);
  expect((await findTask()).machine).toBeNull();
  await page.evaluate(() => window.swarmscope.time.play());
  await decision.getByRole('button', { name: 'Apply' }).click();
  await expect.poll(async () => (await findTask()).machine, { timeout: 20_000 }).toBe('node3');
});

test('an election lists its votes, and an update its slots @long', async ({ swarm }) => {
  const { page, inspector } = swarm;
  await swarm.open();
  await swarm.clickOn('machine:node1');
  await inspector.getByRole('tab', { name: 'Why' }).click();
  // The first leader was elected before the other managers joined.
  await expect(inspector).toContainText('It is the only manager, so its own vote is a majority.');
  await expect(inspector).toContainText('A majority is 1 of 1 vote.');

  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advance(25);
  const leader = await swarm.leader();
  await swarm.clickOn(`machine:${leader}`);
  const votes = inspector.getByRole('region', { name: /^Election in term/ });
  await expect(votes.getByRole('row', { name: /^node1/ })).toContainText(
    'No reply. At that time: node1 is powered off.',
  );
  await expect(votes).toContainText(`A majority is 2 of 3 votes. ${leader} won.`);
  await expect(inspector.getByRole('link', { name: /^Source: / })).toHaveAttribute('href', /^https:/);

  await swarm.advance(40);
  await swarm.run(leader, 'docker service update -d --image nginx:1.27 --update-parallelism 2 web');
  await swarm.advance(60);
  await page.keyboard.press('Escape');
  await swarm.clickOn(`service:${(await swarm.snapshot()).services[0].id}`);
  const update = inspector.getByRole('region', { name: 'Last rolling update' });
  await expect(update.getByRole('row')).toHaveCount(7);
  await expect(update.getByRole('row', { name: /web\.1/ })).toContainText(/\d m?s/);
});
