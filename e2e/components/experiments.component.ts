/** The report of the failure test. Its results are tested in Node.js. */
import type { Locator } from '@playwright/test';
import { expect, test, type WarmPage } from './warm-page.ts';

/** Returns the test's panel. */
async function startTest({ page }: WarmPage): Promise<Locator> {
  await page.getByRole('button', { name: 'Failure test' }).click();
  return page.getByRole('region', { name: 'Failure test' });
}

test('a long stack name fits the caption beside the report, and a huge reservation is in TiB', async ({ swarm }) => {
  const name = 'customer_portal_production_europe_west_blue_deploy_2026';
  const stack = 'services: { api: { image: nginx, deploy: { resources: { reservations: { memory: 9216G } } } } }';
  await swarm.show({ start: '3+2', size: { width: 1024, height: 768 } });
  await swarm.run('node1', `echo '${stack}' | docker stack deploy -d -c - ${name}`);
  await swarm.advance(30);
  await swarm.view('Application').click();
  await swarm.enlargeTerminal();
  const panel = await startTest(swarm);
  await expect(panel).toContainText(`${name} found 1 error`);
  await expect(swarm.caption).toContainText(`${name}_api.1 stays Pending`);
  const overflow = (): Promise<number[]> =>
    swarm.caption.evaluate((box) => [box.scrollWidth - box.clientWidth, box.scrollHeight - box.clientHeight]);
  await expect.poll(overflow).toEqual([0, 0]);
  await expect(swarm.caption).toContainText('Reserved per task: 9 TiB');
  await swarm.resize({ width: 390, height: 844 });
  await expect.poll(overflow).toEqual([0, 0]);
});
