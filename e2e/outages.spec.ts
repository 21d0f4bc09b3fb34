/** Problems in the tab's title and icon, and outages on the time bar. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test('a tab in the background counts the problems, and the time bar leads to an outage', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open('./?paused');
  await swarm.advance(10);
  const [title, icon] = [await page.title(), page.locator('link[rel="icon"]')];

  await test.step('the tab gets no more frames, while it waits for one', async () => {
    await page.evaluate(() => {
      const { requestAnimationFrame } = window;
      Object.assign(window, {
        requestAnimationFrame: () => 0,
        show: () => Object.assign(window, { requestAnimationFrame }),
      });
    });
    await page.evaluate(async () => {
      await window.swarmscope.fault('power-off', 'node1');
      await window.swarmscope.time.advance(120);
    });
    await expect.poll(() => page.title()).toBe('1 problem · Swarmscope');
    expect(await icon.getAttribute('href')).toMatch(/^data:image\/svg.*%3E1%3C/);
    await page.evaluate('show()');
    await expect(swarm.stage).toContainText('Marked Down');
  });

  const marks = swarm.timeBar.getByRole('list', { name: 'Outages' }).getByRole('listitem');
  const election = marks.filter({ hasText: 'No leader' });
  await expect(marks.filter({ hasText: 'Marked Down: node1' })).toHaveText(/^Since \d:\d\d/);
  // The marks move when the track catches up with the clock, so the pointer may end up on a neighbor.
  await expect(async () => {
    await election.hover();
    const hint = /^\d:\d\d to \d:\d\d · No leader.*Not responding: node1/s;
    await expect(page.getByRole('tooltip')).toContainText(hint, { timeout: 3_000 });
  }).toPass({ timeout: 30_000 });
  // Failed requests lie on top of an outage, but none is sent during the votes.
  const votes = await swarm.timeBar.getByTitle(/^Election/).boundingBox();
  const mark = await election.boundingBox();
  await election.click({ position: { x: votes.x + votes.width / 4 - mark.x, y: 3 } });
  await expect(page).toHaveTitle(title);
  await expect(icon).toHaveAttribute('href', /favicon\.svg$/);
  expect((await swarm.snapshot()).findings).toContainEqual(expect.objectContaining({ code: 'no-leader' }));
  await expect(marks.filter({ hasText: 'Marked Down: node1' })).toBeVisible();

  await page.getByRole('slider', { name: 'Playhead' }).press('Home');
  await expect.poll(async () => (await swarm.snapshot()).findings).toEqual([]);
  await page.keyboard.press('Shift+PageUp');
  await expect
    .poll(async () => (await swarm.snapshot()).findings)
    .toContainEqual(expect.objectContaining({ code: 'no-leader' }));
});
