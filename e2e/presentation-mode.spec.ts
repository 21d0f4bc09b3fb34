/** Presentation mode: large text, high contrast, controls on demand, and a terminal that covers no node. */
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

test('presentation mode takes clicks where they land, shows the last command, and ends with Alt+V @long', async ({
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

  await page.keyboard.press('Alt+v');
  await expect.poll(() => stage.boundingBox()).toEqual(desktop);
});

test('a lecture is typed without controls in sight, and a listing takes height from the nodes', async ({
  swarm,
  page,
}) => {
  const presenter = new PresenterBar(page);
  const terminal = page.getByRole('region', { name: 'Terminals' });
  const boxes = async () => ({
    node: (await swarm.card('node5').boundingBox())!,
    dock: (await terminal.boundingBox())!,
  });
  await swarm.open();
  await page.keyboard.press('Alt+v');
  await swarm.terminal('node1').waitForPrompt();
  const resting = await boxes();
  await page.keyboard.type('docker service ps web\n');
  await expect(presenter.command).toContainText('node1 $ docker service ps web');
  for (const row of [/^ID\s+NAME/, 'web.6']) await presenter.expectOutput(row);
  await expect.poll(() => presenter.shownControls()).toEqual([]);
  const { node, dock } = await boxes();
  expect(node).toMatchObject({ x: resting.node.x, width: resting.node.width });
  expect(node.height).toBeLessThan(resting.node.height);
  expect(node.y + node.height).toBeLessThan(dock.y);

  await swarm.card('node4').hover({ position: { x: 200, y: 250 } });
  await expect.poll(() => presenter.shownControls()).toEqual(expect.arrayContaining(['Undo', 'Volumes', 'Kill node4']));
  expect(await presenter.shownControls()).not.toContain('Kill node5');
  await page.keyboard.press('Escape');
  await expect.poll(boxes).toEqual(resting);

  // Time runs without a further key, and a progress display is cut.
  await page.keyboard.type('docker service scale web=12\n');
  await page.evaluate(() => window.swarmscope.time.speed(100));
  await page.evaluate(() => window.swarmscope.time.play());
  await presenter.expectOutput('converged');
  await expect(presenter.command).toContainText('docker service scale web=12');
  await expect.poll(async () => (await boxes()).dock).toEqual(resting.dock);
});

test('an automatic layer comes and goes with its story, and a switch overrules it', async ({ swarm, page }) => {
  const raft = page.locator('[data-raft-title]');
  const managers = page.getByRole('group', { name: 'Layers' }).getByRole('button', { name: 'Managers' });
  await swarm.open();
  await page.keyboard.press('Alt+v');
  await swarm.terminal('node1').waitForPrompt();
  await expect(swarm.stage.locator('[data-marks], [data-network-line], .node-timer')).toHaveCount(0);
  await page.keyboard.type('docker-machine kill node1\n');
  await expect(new PresenterBar(page).command).toContainText('docker-machine kill node1');
  await swarm.advance(3);
  await expect(raft).toBeVisible();
  await expect(new PresenterBar(page).command).toContainText('node1 $ docker-machine kill node1');
  await swarm.advance(90);
  await expect(raft).toBeHidden();
  await page.keyboard.press('Alt+Shift+Digit2');
  await expect(managers).toHaveAttribute('aria-pressed', 'true');
  await expect(raft).toBeVisible();
  await managers.click();
  await expect(managers).toHaveAttribute('aria-pressed', 'false');

  const { address } = await page.evaluate(() => window.swarmscope.share());
  await page.keyboard.press('Alt+v');
  await expect(raft).toBeVisible();
  await page.goto('about:blank');
  await swarm.openRunning(address);
  await expect(swarm.stage.getByText('ingress', { exact: true })).toBeVisible();
  await expect(raft).toBeHidden();
  await page.getByRole('button', { name: 'Tools' }).click();
  await page.getByRole('menuitem', { name: 'Layers…' }).click();
  await expect(managers).toHaveAttribute('aria-pressed', 'false');
});

test("an automatic layer draws only the story's network, and a document is shown from its top @long", async ({
  swarm,
  page,
}) => {
  const presenter = new PresenterBar(page);
  const lanes = swarm.stage.locator('[data-network-line]');
  await swarm.open();
  await page.keyboard.press('Alt+v');
  await swarm.terminal('node1').waitForPrompt();
  await page.keyboard.type('docker network create -d overlay backend\n');
  await expect(presenter.command).toContainText('backend');
  await swarm.advance(2);
  await expect(lanes).toHaveAttribute('data-network-line', 'backend');
  await page.keyboard.press('Alt+Shift+Digit3');
  await expect(lanes).toHaveCount(2);

  await page.keyboard.type('docker service inspect web\n');
  await presenter.expectOutput('"Version"');
  await expect(page.getByText(/^\d+ more lines$/)).toBeVisible();
  await page.keyboard.type('pwd');
  await presenter.expectOutput('$ pwd');
});

test('a wide table is shortened until it is clicked, a remote daemon is named, and added tasks are new @long', async ({
  swarm,
  page,
}) => {
  const presenter = new PresenterBar(page);
  const table = page.locator('[data-shortened-table]');
  await swarm.open();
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

test('a click below the prompt focuses the terminal @long', async ({ swarm, page }) => {
  await swarm.open();
  await swarm.blur();
  await page.keyboard.press('Alt+v');
  await expect(page.getByRole('button', { name: 'Exit presentation mode' })).toBeVisible();
  await swarm.terminal('node1').expectText('docker@node1');
  const terminal = page.locator('#terminal');
  await terminal.click({ position: { x: 600, y: (await terminal.boundingBox()).height - 5 } });
  await expect(terminal.locator('textarea')).toBeFocused({ timeout: 5000 });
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

test.describe('at 1280x720', () => {
  test.use({ viewport: { width: 1280, height: 720 } });

  test('the Application view shows all nine services above the terminal @long', async ({ swarm, page }) => {
    const boxes = swarm.stage.locator('[data-ref^="service:"]');
    const hidden = (): Promise<number> =>
      boxes.evaluateAll((all) => {
        const { bottom, right } = document.getElementById('stage')!.getBoundingClientRect();
        return all.map((box) => box.getBoundingClientRect()).filter((box) => box.bottom > bottom || box.right > right)
          .length;
      });
    await swarm.open('./?start=microservices&clients=visitors');
    await swarm.run('node1', 'docker service scale -d demo_customers=10 demo_webapp=10');
    await swarm.advance(30);
    await page.keyboard.press('Alt+v');
    await swarm.terminal('node1').waitForPrompt();
    await page.getByRole('tab', { name: /Application/ }).click();
    await expect.poll(() => boxes.count()).toBeGreaterThanOrEqual(9);
    for (const [width, height] of [
      [1280, 720],
      [1024, 768],
    ] as const) {
      await page.setViewportSize({ width, height });
      await swarm.painted();
      await expect.poll(hidden).toBe(0);
    }
  });

  test("the time bar's tooltip closes while the teacher types, and stays closed @long", async ({ swarm, page }) => {
    await page.clock.install();
    await swarm.open();
    await page.keyboard.press('Alt+v');
    await swarm.terminal('node1').waitForPrompt();
    await page.keyboard.type('docker-machine kill node4\n');
    await expect(swarm.card('node4')).toContainText('Powered off');
    await swarm.advance(5);
    const outage = page.locator('[data-outage]').last();
    await outage.hover();
    await expect(page.getByRole('tooltip')).toBeVisible();
    await page.keyboard.type('docker node');
    await expect(page.getByRole('tooltip')).toBeHidden();
    // The outage ends, and another mark takes its place under the resting pointer.
    await swarm.advance(20);
    for (let frame = 0; frame < 3; frame++) {
      await page.clock.runFor(1000);
      await swarm.painted();
    }
    expect(await page.getByRole('tooltip').count()).toBe(0);
  });
});
