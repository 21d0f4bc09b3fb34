/** Controlling virtual time: pause, play, step, speed and auto speed. */
import { expect } from '@playwright/test';
import { type SwarmPage, test } from './support/swarm-page.ts';

const now = (swarm: SwarmPage) => swarm.page.evaluate(() => window.swarmscope.time.now());

/** The clock's text in whole seconds. */
async function clockSeconds(swarm: SwarmPage): Promise<number> {
  const [minutes, seconds] = (await swarm.clock.innerText()).split(':').map(Number);
  return Math.floor(minutes! * 60 + seconds!);
}

test('pause and play, by mouse and by keyboard', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.openRunning();
  await expect(swarm.clock).toBeInViewport({ ratio: 1 });
  const from = await now(swarm);
  await expect.poll(() => now(swarm)).toBeGreaterThan(from);
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
  await swarm.painted();
  const stopped = (await swarm.snapshot()).now;
  await expect.poll(() => clockSeconds(swarm)).toBe(Math.floor(stopped / 1e6));
  await swarm.painted();
  expect((await swarm.snapshot()).now).toBe(stopped);

  await swarm.advance(12.5);
  expect((await swarm.snapshot()).now).toBe(stopped + 12.5e6);
  await expect.poll(() => clockSeconds(swarm)).toBe(Math.floor(stopped / 1e6 + 12.5));

  await swarm.blur();
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  await expect.poll(() => now(swarm)).toBeGreaterThan(stopped / 1e6 + 12.5);
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
});

test('step goes to the next event and no further @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  const before = await swarm.snapshot();
  const step = async () => {
    await page.keyboard.press('Control+k');
    await page.getByRole('dialog', { name: 'Search' }).getByRole('combobox').fill('Step to the next event');
    await page
      .getByRole('option', { name: /Step to the next event/ })
      .first()
      .click();
  };
  await step();
  await expect.poll(async () => (await swarm.snapshot()).eventCount).toBeGreaterThan(before.eventCount);
  await swarm.painted();
  const first = await swarm.snapshot();
  expect(first.now).toBeGreaterThan(before.now);
  await swarm.blur();
  await page.keyboard.press('Alt+.');
  await expect.poll(async () => (await swarm.snapshot()).eventCount).toBeGreaterThan(first.eventCount);
  expect((await swarm.snapshot()).now).toBeGreaterThanOrEqual(first.now);

  // Stepping pauses a running simulation first.
  await page.getByRole('button', { name: 'Play' }).click();
  await expect(page.getByRole('button', { name: 'Pause' })).toBeVisible();
  await step();
  await expect(page.getByRole('button', { name: 'Play' })).toBeVisible();
});

async function toggleAutoSpeed(swarm: SwarmPage): Promise<void> {
  await swarm.speedButton.click();
  await swarm.page.getByRole('menuitemcheckbox', { name: 'Auto speed' }).click();
  if (await swarm.page.getByRole('menu').isVisible()) await swarm.page.keyboard.press('Escape');
}

test('speed is set by menu and by keyboard, and the menu shows an unlisted one @long', async ({ swarm }) => {
  const { page, speedButton } = swarm;
  await swarm.open();
  await expect(speedButton).toHaveText('×1');
  await page.keyboard.press('Alt+]');
  await expect(speedButton).toHaveText('×2');
  await page.keyboard.press('Alt+[');
  await page.keyboard.press('Alt+[');
  await expect(speedButton).toHaveText('×0.5');
  for (const speed of [100, 0.1]) {
    await swarm.chooseSpeed(speed);
    await expect(speedButton).toHaveText(`×${speed}`);
  }

  await page.evaluate(() => window.swarmscope.time.speed(500));
  await expect(speedButton).toHaveText('×500');
  await speedButton.click();
  await expect(page.getByRole('menuitemradio')).toHaveCount(7);
  await expect(page.getByRole('menuitemradio', { checked: true })).toHaveText('×500');
  await page.keyboard.press('Escape');
  const from = (await swarm.snapshot()).now;
  await page.evaluate(() => window.swarmscope.time.play());
  await expect
    .poll(async () => (await swarm.snapshot()).now - from, 'a minute passes in moments')
    .toBeGreaterThan(60e6);
  await page.evaluate(() => window.swarmscope.time.pause());
});

test('scheduling is slowed and waits are skipped; that can be turned off, and stays off @long', async ({ swarm }) => {
  const { page, speedButton, caption } = swarm;
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=7');
  await expect(speedButton).toHaveAccessibleName(/Slow motion: scheduling$/);
  await toggleAutoSpeed(swarm);
  await expect(speedButton).toHaveAccessibleName('Speed: ×1');
  await toggleAutoSpeed(swarm);
  await swarm.advance(5);

  await page.evaluate(() => window.swarmscope.fault('power-off', 'node5'));
  await swarm.advance(7);
  // Time is paused, so neither the button nor the caption claims to skip.
  await expect(speedButton).toHaveAccessibleName(/Will skip a wait$/);
  await expect(caption).toContainText(/^The leader waits before it gives up on node5\./);
  await toggleAutoSpeed(swarm);
  await expect(speedButton).toHaveAccessibleName('Speed: ×1');

  await swarm.open('./?start=first-swarm');
  await swarm.run('node1', 'docker service scale -d web=7');
  await expect(caption).toContainText('web should have 7 replicas.');
  await expect(speedButton).toHaveAccessibleName('Speed: ×1');
});

test('a stored choice that turns off one part of Auto speed still applies @long', async ({ swarm, page }) => {
  await page.addInitScript(() => localStorage.setItem('swarmscope.pace-off', 'scheduling'));
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=7');
  await expect(swarm.caption).toContainText('web should have 7 replicas.');
  await expect(swarm.speedButton).toHaveAccessibleName('Speed: ×1');
  await swarm.advance(5);
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node5'));
  await swarm.advance(7);
  await expect(swarm.speedButton).toHaveAccessibleName(/Will skip a wait$/);
});

test('switching Step by step off at one of its pauses plays on @long', async ({ swarm, page }) => {
  const toggle = async () => {
    await swarm.speedButton.click();
    await page.getByRole('menuitemcheckbox', { name: 'Step by step' }).click();
    if (await page.getByRole('menu').isVisible()) await page.keyboard.press('Escape');
  };
  await swarm.openRunning();
  await toggle();
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await expect(swarm.timeBar.getByText('paused')).toBeVisible();
  await toggle();
  await expect(swarm.timeBar.getByRole('button', { name: 'Pause' })).toBeVisible();
});
