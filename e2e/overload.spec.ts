/** From an overload to recovery, with the caption's button. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

test('the caption adds nodes to a full cluster, and then gives them tasks', async ({ swarm }) => {
  const { page, caption } = swarm;
  await swarm.open();
  await swarm.run('node1', 'docker service update -d --label-add swarmscope.cpu=6s web');
  await swarm.advance(30);
  await expect(caption).toContainText('More replicas cannot fix that');
  await page.getByRole('button', { name: /^Add \d nodes and scale$/ }).click();
  await swarm.advanceUntil('the nodes have joined', ({ nodes }) => nodes.length >= 10);
  await swarm.advance(20);
  await expect(caption).toContainText('tasks of web now keep up');
});
