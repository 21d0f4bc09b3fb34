/** From lens to lens each thing keeps its identity: it moves from where it was to where it is, and a switch can be interrupted. */
import { expect, type Page } from '@playwright/test';
import { test } from './swarm-page.ts';

/** The canvas over the stage, which is there while things move. */
const over = (page: Page) => page.locator('#stage > canvas');
const width = (page: Page) => over(page).evaluate((canvas) => (canvas as HTMLCanvasElement).width);

test('things move from lens to lens, and no longer than a switch lasts', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.openWhole();
  await swarm.leaveText();
  const cluster = await swarm.pixels();
  for (const key of ['2', '3', '4', '1']) {
    // Frame by frame: the keys of several switches may come while one is under way.
    const moved = await page.evaluate(async (pressed) => {
      document.body.dispatchEvent(new KeyboardEvent('keydown', { key: pressed, bubbles: true }));
      const canvas = document.querySelector<HTMLCanvasElement>('#stage > canvas')!;
      const content = document.querySelector<HTMLElement>('#stage > div')!;
      const hidden = content.style.opacity === '0' && canvas.width > 0;
      const begun = performance.now();
      while (canvas.width > 0 && performance.now() - begun < 5000) await new Promise(requestAnimationFrame);
      return { hidden, opacity: content.style.opacity };
    }, key);
    expect(moved, `lens ${key}`).toEqual({ hidden: true, opacity: '' });
    // The next switch begins with the things of this lens: they must be there.
    await swarm.painted();
    await expect(
      page.locator('#stage > div').getByRole('img').or(page.locator('#stage > div canvas')).first(),
    ).toBeVisible();
  }
  await swarm.painted();
  expect(await swarm.pixels()).toBe(cluster);

  // Interrupted: the second switch begins where the first one is, and the last one wins.
  await page.keyboard.press('2');
  await page.keyboard.press('1');
  await page.keyboard.press('2');
  await expect(swarm.view('Raft')).toHaveAttribute('aria-selected', 'true');
  await expect.poll(() => width(page)).toBe(0);
});

test('whoever wishes for less motion sees the other lens at once', async ({ swarm }) => {
  const { page } = swarm;
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await swarm.open();
  await swarm.leaveText();
  await page.keyboard.press('2');
  expect(await width(page)).toBe(0);
  expect(await page.locator('#stage > div').evaluate((content) => content.style.opacity)).toBe('');
});
