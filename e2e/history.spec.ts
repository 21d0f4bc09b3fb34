/** The History: actions, their steps and their events, in each layout. */
import { expect } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

async function reviewTwoKills(swarm: SwarmPage): Promise<void> {
  const { page, inspector } = swarm;
  const button = (name: RegExp) => inspector.getByRole('button', { name });
  for (const host of ['node1', 'node5']) {
    await page.evaluate((name) => window.swarmscope.fault('power-off', name), host);
    await swarm.advance(60);
  }
  await swarm.openHistory();
  const mark = inspector.locator('[aria-current="time"]');
  await expect(mark).toHaveText('You are here: now');
  await button(/^Go to before: .*node5/).click();
  await expect
    .poll(async () => (await swarm.snapshot()).machines.map(({ power }) => power))
    .toEqual([false, true, true, true, true]);
  await expect(mark.locator('+ li')).toContainText('node5');

  await button(/^\d.*node1/).click();
  await button(/^Election/).click();
  await button(/voted for/)
    .first()
    .click();
  await expect(inspector.getByRole('tabpanel', { name: 'Why' })).toContainText('You powered off node1');
  await button(/^Back to the history/).click();
  await expect(button(/voted for/).first()).toBeInViewport();
}

test('an action leads to just before it, and through a step to an event and its causes', async ({ swarm }) => {
  await swarm.open();
  await reviewTwoKills(swarm);
  await swarm.inspector.getByRole('searchbox').fill('kill node5');
  await expect(swarm.inspector.getByRole('button', { name: /^Go to before/ })).toHaveCount(1);
});

test('a phone has the History @long', async ({ swarm, page }) => {
  await page.setViewportSize(phoneSize);
  await swarm.open();
  await reviewTwoKills(swarm);
});

test('presentation mode has the History @long', async ({ swarm, page }) => {
  await swarm.open();
  await page.keyboard.press('Alt+v');
  await expect(page.getByRole('button', { name: 'Exit presentation mode' })).toBeVisible();
  const { width } = (await swarm.stage.boundingBox())!;
  await reviewTwoKills(swarm);
  expect((await swarm.stage.boundingBox())!.width).toBe(width);
});

test('an embedded page has the History @long', async ({ swarm }) => {
  await swarm.open('./?start=first-swarm&embed=time');
  await reviewTwoKills(swarm);
});

test('the search finds the History by its former names @long', async ({ swarm, page }) => {
  await swarm.open();
  for (const name of ['Timeline', 'Events']) {
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog', { name: 'Search' }).getByRole('combobox').fill(name);
    await page
      .getByRole('option', { name: /History/ })
      .first()
      .click();
    await swarm.inspector.getByRole('button', { name: 'Close the history' }).click();
    await expect(swarm.timeBar.getByRole('button', { name: 'History' })).toBeFocused();
  }
});
