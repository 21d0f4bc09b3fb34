/** Presentation mode: large text, high contrast, and the same controls. */
import { AxeBuilder } from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { PresenterBar } from './support/presenter-bar.ts';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1920, height: 1080 } });

for (const theme of ['dark', 'light'] as const) {
  test(`presentation mode, ${theme}: nothing is below 24 px or 7:1 @long`, async ({ swarm }) => {
    const { page } = swarm;
    await page.addInitScript((chosen) => localStorage.setItem('swarmscope.theme', chosen), theme);
    await swarm.open();
    await swarm.blur();
    await page.keyboard.press('Alt+v');
    await expect(page.getByRole('button', { name: 'Exit presentation mode' })).toBeVisible();
    await swarm.painted();
    const small = await page.evaluate(() => {
      const found: string[] = [];
      const walker = document.createTreeWalker(document.getElementById('root')!, NodeFilter.SHOW_TEXT);
      for (let node = walker.nextNode(); node; node = walker.nextNode()) {
        const element = node.parentElement!;
        const box = element.getBoundingClientRect();
        // Text for screen readers only is one pixel in size.
        if (!node.textContent?.trim() || box.width < 3 || element.closest('.sr-only')) continue;
        const scale = element.offsetWidth > 0 ? box.width / element.offsetWidth : 2;
        const size = Number.parseFloat(getComputedStyle(element).fontSize) * scale;
        if (size < 23.9) found.push(`${node.textContent} ${size}`);
      }
      return found;
    });
    expect(small).toEqual([]);
    const { violations } = await new AxeBuilder({ page }).withRules(['color-contrast-enhanced']).analyze();
    expect(violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target).join(', ')}`)).toEqual([]);
  });
}

test('presentation mode takes clicks where they land, shows the last command, and ends with V @long', async ({
  swarm,
}) => {
  const { page, stage } = swarm;
  await swarm.open();
  const desktop = await stage.boundingBox();
  await swarm.more('Presentation mode');
  await expect(page.getByRole('button', { name: 'Exit presentation mode' })).toBeVisible();
  const { spot } = await swarm.locate('machine:node2');
  await page.mouse.click(spot.x, spot.y, { button: 'right' });
  const menu = page.getByRole('menu', { name: 'node2' });
  await expect(menu).toBeInViewport();
  expect(Math.abs((await menu.boundingBox())!.x - spot.x)).toBeLessThan(40);
  expect((await menu.getByRole('menuitem').first().boundingBox())!.height).toBeGreaterThanOrEqual(56);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Kill node4' }).click();
  await new PresenterBar(page).expectOutput('docker-machine kill node4');
  await expect(swarm.card('node4')).toContainText('Powered off');

  await page.keyboard.press('v');
  await expect.poll(() => stage.boundingBox()).toEqual(desktop);
});

test('Alt+V works from the terminal, and a dialog is as large as the rest @long', async ({ swarm, page }) => {
  await swarm.open();
  await swarm.terminal('node1').enter('pwd');
  await page.keyboard.press('Alt+v');
  await expect(page.getByRole('button', { name: 'Exit presentation mode' })).toBeVisible();
  for (const [key, name] of [
    ['Alt+Shift+Slash', 'Help and shortcuts'],
    ['Control+k', 'Search'],
  ] as const) {
    await page.keyboard.press(key);
    const dialog = page.getByRole('dialog', { name });
    expect((await dialog.getByRole('heading', { name }).first().boundingBox())!.height).toBeGreaterThan(48);
    await expect(dialog).toBeInViewport({ ratio: 1 });
    expect(await dialog.evaluate((box) => box.scrollWidth - box.clientWidth)).toBe(0);
    await page.keyboard.press('Escape');
  }
});
