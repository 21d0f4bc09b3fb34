/**
 * The page embedded in another, as on a slide: it shows only the panels that its URL asks for, and the shared cluster.
 */
import { expect } from '@playwright/test';
import { chooseFormat } from './support/other-format.ts';
import { test } from './support/swarm-page.ts';

test('a frame shows the shared moment in its view, with its bookmarks, and leads to the whole page', async ({
  swarm,
}) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.blur();
  await page.keyboard.press('Alt+m');
  await page.getByRole('tab', { name: 'Raft' }).click();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  await chooseFormat(page, 'Embed in a slide or web page');
  const code = await page.getByRole('textbox', { name: 'Embed code' }).inputValue();
  const at = (await swarm.snapshot()).now;

  await page.goto('about:blank');
  await page.goto(/src="([^"]+)"/.exec(code)![1]!.replaceAll('&amp;', '&'));
  await page.waitForFunction(() => window.swarmscope !== undefined);
  await page.evaluate(() => window.swarmscope.ready);
  await expect.poll(async () => (await swarm.snapshot()).now).toBe(at);
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
  await expect(page.getByRole('tablist', { name: 'View' })).toHaveCount(0);
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toHaveCount(0);
  const whole = page.getByRole('link', { name: 'Open in Swarmscope' });
  expect(await whole.getAttribute('href')).not.toContain('embed');

  await page.goto(`${await whole.getAttribute('href')}`);
  await expect(page.getByRole('tab', { name: 'Raft' })).toHaveAttribute('aria-selected', 'true');
  await swarm.openTimeline();
  await expect(page.getByRole('button', { name: 'Bookmarks: 1' })).toBeVisible();
});

test('the embed code of a playing cluster plays @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.openRunning();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  await chooseFormat(page, 'Embed in a slide or web page');
  const code = await page.getByRole('textbox', { name: 'Embed code' }).inputValue();
  await page.goto('about:blank');
  await swarm.openRunning(/src="([^"]+)"/.exec(code)![1]!.replaceAll('&amp;', '&'));
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
});

test('the URL chooses the panels and the view, and pauses time @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.goto('./?embed=lenses,inspector,terminal&start=1%2B2&lens=network&paused');
  await page.waitForFunction(() => window.swarmscope !== undefined);
  await page.evaluate(() => window.swarmscope.ready);
  await expect(page.getByRole('tab', { name: 'Network' })).toHaveAttribute('aria-selected', 'true');
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toBeVisible();
  await expect(swarm.hostButton).toHaveText('node1');
  await expect(page.getByRole('button', { name: 'Play' })).toHaveCount(0);
  await expect.poll(() => page.evaluate(() => window.swarmscope.time.now())).toBeGreaterThan(0);
  const now = (await swarm.snapshot()).now;
  await page.getByRole('tab', { name: 'Overview' }).click();
  expect((await swarm.snapshot()).now).toBe(now);
  expect(swarm.errors).toEqual([]);
});
