/** What is there before the engine is: a picture of the usual world, which takes hands and keys already. */
import { expect } from '@playwright/test';
import { test } from './swarm-page.ts';

test('the page draws its world before it has the engine, which then goes on from that very picture', async ({
  swarm,
}) => {
  const { page } = swarm;
  const letCome = await swarm.holdBack(/\/worker-(?!client)[^/]*\.js$/);
  await swarm.openRunning();
  await expect(swarm.narrator).toHaveText(/Kill the leader\./);
  await expect(page.getByText('recorded picture: the engine is still being fetched')).toBeVisible();
  await expect(swarm.clock).toHaveText('0:04.95');

  // What is done meanwhile is done as soon as there is an engine.
  await page
    .getByRole('treeitem', { name: /^node1/ })
    .first()
    .focus();
  await page.keyboard.press('Enter');
  await expect(swarm.selected).toHaveText(/^node1/);
  await page.keyboard.press('k');
  letCome();
  await expect.poll(async () => (await swarm.machine('node1')).power).toBe(false);
  // Another world, or another picture of it, would have begun without a selection.
  await expect(swarm.selected).toHaveText(/^node1/);
  await expect(page.getByText('recorded picture')).toHaveCount(0);
  await expect(swarm.clock).not.toHaveText('0:04.95');
});

test('the stage is laid out again when its typeface comes late', async ({ swarm }) => {
  const { page } = swarm;
  const letCome = await swarm.holdBack(/\.woff2$/);
  const asked = page.waitForRequest(/\.woff2$/);
  await swarm.open();
  await asked;
  letCome();
  await page.evaluate(() => document.fonts.ready);
  await swarm.painted();
  const first = await swarm.pixels();
  // After another lens the stage is made anew.
  for (const name of ['Network', 'Overview'] as const) {
    await swarm.view(name).click();
    await swarm.painted();
  }
  expect(await swarm.pixels()).toBe(first);
});
