// Busy tasks, their queues and the waiting time, in the pictures, the inspector and the time bar.
import { expect } from '@playwright/test';
import { seriousFindings } from './support/axe.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const setCost = (swarm: SwarmPage, cost: string) =>
  swarm.run('node1', `docker service update -d --label-add swarmscope.cpu=${cost} web`);

async function overload(swarm: SwarmPage): Promise<void> {
  await setCost(swarm, '200ms');
  await swarm.page.evaluate(() => window.swarmscope.traffic(36, 'node1:80'));
  await swarm.advance(15);
}

test('requests queue before full tasks, until the cost is gone', async ({ swarm, page }) => {
  await swarm.open();
  await swarm.advance(3);
  const clients = page.getByRole('region', { name: 'Clients' });
  const curve = clients.getByRole('img', { name: /^Waiting time/ });
  await expect(curve).toBeHidden();
  await overload(swarm);
  await expect(page.locator('[data-queue]')).toHaveText(Array(6).fill(/^\d\d waiting$/));
  await expect(page.locator('[data-busy="full"]')).toHaveCount(6);
  await expect(page.getByText('All CPUs busy')).toHaveCount(1);
  await expect(curve).toBeVisible();
  await expect(clients).toContainText(/Requests wait [2-4] s/);

  await setCost(swarm, '0');
  await swarm.advance(5);
  await expect(page.locator('[data-queue], [data-busy]')).toHaveCount(0);
  await expect(clients).not.toContainText('wait');
});

test('the inspector and the Application view have the figures @long', async ({ swarm, page }) => {
  await swarm.open();
  await overload(swarm);
  await swarm.run('node1', 'docker service scale -d web=7');
  await swarm.advance(10);
  await page.getByRole('button', { name: 'web.3, Running' }).click();
  await expect(page.getByText('200 ms per request (assumed)')).toBeVisible();
  expect(await seriousFindings(swarm)).toEqual([]);
  await page.getByText('Application', { exact: true }).click();
  await expect(page.locator('[data-queue]').first()).toHaveAccessibleName(/^\d+ waiting$/);
});
