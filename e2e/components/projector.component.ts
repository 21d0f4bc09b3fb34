/** Presentation mode: large text, high contrast, and tables that fit. */
import axe from 'axe-core';
import { PresenterBar } from '../support/presenter-bar.ts';
import { expect, test } from './warm-page.ts';

test.use({ viewport: { width: 1920, height: 1080 } });

test('nothing is below 24 px or 7:1', async ({ swarm }) => {
  const { page } = swarm;

  await swarm.show();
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
  await page.evaluate(axe.source);
  for (const theme of ['dark', 'light'] as const) {
    await swarm.setTheme(theme);
    const { violations } = await page.evaluate(() => window.axe.run({ runOnly: ['color-contrast-enhanced'] }));
    expect(
      violations.flatMap(({ nodes }) => nodes.map(({ html }) => html)),
      theme,
    ).toEqual([]);
  }
});

test('presentation mode takes clicks where they land, shows the last command, and ends with Alt+V', async ({
  swarm,
}) => {
  const { page, stage } = swarm;
  await swarm.show();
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

  await page.keyboard.press('Alt+v');
  await expect.poll(() => stage.boundingBox()).toEqual(desktop);
});

test('a wide table is shortened until it is clicked, a remote daemon is named, and added tasks are new', async ({
  swarm,
  page,
}) => {
  const presenter = new PresenterBar(page);
  const table = page.locator('[data-shortened-table]');
  await swarm.show();
  await page.keyboard.press('Alt+v');
  await swarm.terminal('node1').waitForPrompt();
  await page.keyboard.type('export DOCKER_HOST=ssh://node2\ndocker ps --no-trunc\n');
  await expect(presenter.command).toContainText('node1 → node2 $ docker ps');
  await expect(table).toContainText(/… +nginx.*80\/tcp +web\.\d\.\w{6}…/);
  await page.mouse.click(400, (await table.boundingBox())!.y + 20);
  await expect(table).toBeEmpty();
  await page.keyboard.type('docker service scale -d web=8\n');
  await expect(presenter.command).toContainText('web=8');
  await expect(page.getByText('This command is waiting')).toBeVisible();
  await swarm.advance(10);
  await expect(swarm.stage.getByText(/^(· )?new$/)).toHaveCount(2);
});

test('a click below the prompt focuses the terminal', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.blur();
  await page.keyboard.press('Alt+v');
  await expect(page.getByRole('button', { name: 'Exit presentation mode' })).toBeVisible();
  await swarm.terminal('node1').expectText('docker@node1');
  const terminal = page.locator('#terminal');
  await terminal.click({ position: { x: 600, y: (await terminal.boundingBox()).height - 5 } });
  await expect(terminal.locator('textarea')).toBeFocused({ timeout: 5000 });
});
