/** The Application, Raft and Network views show the story that the caption tells. */
import { expect, type Page } from '@playwright/test';
import { test } from './support/swarm-page.ts';

const show = (page: Page, name: string): Promise<void> => page.getByRole('tab', { name, exact: true }).click();

test('three views show a lost node and its tasks', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('?start=voting-app&paused');
  await swarm.advance(20);
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node3'));
  await swarm.advance(3);

  await show(page, 'Application');
  const box = page.locator('[data-workload=db]');
  await expect(box.getByRole('button', { name: 'db.1, Stopped' })).toContainText('node3');

  await show(page, 'Network');
  await expect(page.getByRole('group', { name: 'node3' }).getByRole('button', { name: 'db.1, Stopped' })).toBeVisible();

  await show(page, 'Raft');
  await expect(page.getByRole('button', { name: 'node3, Powered off' })).toBeVisible();
  await show(page, 'Replicated log');
  await page.evaluate(() => window.swarmscope.waitFor('node node3 down'));
  await expect(page.getByRole('region', { name: 'Replicated log' })).toContainText('node3 down');
});
