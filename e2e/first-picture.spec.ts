/** The page shows a recorded picture of the default cluster before the engine has loaded, and already accepts input. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test('the page draws the cluster before it has the engine, which continues from that picture', async ({ swarm }) => {
  const { page } = swarm;
  const release = await swarm.holdBack(/\/worker-(?!client)[^/]*\.js$/);
  await swarm.openRunning();
  await expect(page.getByText('Loading the simulator')).toBeVisible();
  await expect(swarm.clock).toHaveText(/^0:04/);

  // Actions taken meanwhile are carried out as soon as the engine runs.
  await swarm.selectButton('node1, Leader').click();
  await expect(swarm.selected).toHaveText('node1');
  await page.getByRole('button', { name: 'Kill node1', exact: true }).click();
  release();
  await expect(swarm.card('node1')).toContainText('Powered off');
  // Loading the cluster anew would have cleared the selection.
  await expect(swarm.selected).toHaveText('node1');
  await expect(page.getByText('Loading the simulator')).toHaveCount(0);
  await expect(swarm.clock).not.toHaveText(/^0:04/);
});

test('the Overview is laid out again when its font arrives late @long', async ({ swarm }) => {
  const { page } = swarm;
  const release = await swarm.holdBack(/\.woff2$/);
  const requested = page.waitForRequest(/\.woff2$/);
  await swarm.open();
  await requested;
  release();
  await page.evaluate(() => document.fonts.ready);
  await swarm.painted();
  const boxes = () =>
    swarm.stage.locator('[data-node]').evaluateAll((cards) => cards.map((card) => card.getAttribute('style')));
  const first = await boxes();
  // Returning from another view builds the Overview from scratch.
  for (const name of ['Network', 'Overview'] as const) {
    await swarm.view(name).click();
    await swarm.painted();
  }
  expect(first).toHaveLength(5);
  expect(await boxes()).toEqual(first);
});
