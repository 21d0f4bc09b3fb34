/** The terminal in front of a class, the keys of slide programs, and a recorded demo. */
import { expect, type Locator } from '@playwright/test';
import { KeepPage } from './support/keep-page.ts';
import { PresenterBar } from './support/presenter-bar.ts';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1024, height: 768 } });

for (const [place, address] of [
  ['a scene', './?scene=worker-dies'],
  ['an embedded scene @long', './?scene=worker-dies&embed=stage'],
])
  test(`a step's table is whole, and a command can be typed, in ${place}`, async ({ swarm, page }) => {
    const presenter = new PresenterBar(page);
    await swarm.openRunning(address);
    await presenter.expectAt(1);
    await page.keyboard.press('Space');
    await presenter.expectAt(2);
    await presenter.skipToNext();
    await presenter.expectAt(3);
    for (const row of ['kill node5', 'not part of Swarm', /^ID.*VERSION/, /node5\s+Ready/])
      await presenter.expectOutput(row);
    await page.keyboard.press('ArrowDown');
    await presenter.expectAt(4);
    await expect(presenter.terminalRows.filter({ hasText: /node5\s+Ready/ })).not.toBeInViewport();
    await page.keyboard.type('docker service ls\n');
    await presenter.expectOutput(/^ID.*PORTS/);
    await page.keyboard.press('Escape');
    await page.keyboard.press('Space');
    await expect(presenter.band).toContainText('What becomes of its task?');
    await presenter.expectAt(4);
    await page.keyboard.press('Shift+Space');
    await presenter.expectAt(3);
    await presenter.expectOutput(/^ID.*VERSION/);
    await page.keyboard.press('ArrowUp');
    await presenter.expectAt(2);
  });

test('Space presses a button that Tab has reached, but not one that was clicked @long', async ({ swarm, page }) => {
  const presenter = new PresenterBar(page);
  await swarm.openRunning('./?scene=scale-up');
  await presenter.expectAt(1);
  await presenter.toggleControls();
  await page.keyboard.press('Space');
  await presenter.expectAt(2);
  await expect(swarm.timeBar).toBeVisible();
  await page.keyboard.press('Tab');
  await expect(page.getByRole('button', { name: 'Previous step' })).toBeFocused();
  await page.keyboard.press('Space');
  await presenter.expectAt(1);
});

test('the text size is remembered, for the desk and the projector separately @long', async ({ swarm, page }) => {
  const rows = page.locator('.xterm-rows');
  await swarm.open();
  await swarm.more('Terminal text size');
  await page.getByRole('slider', { name: 'Terminal text size' }).press('ArrowRight');
  await expect(rows).toHaveCSS('font-size', '16px');
  await page.keyboard.press('Escape');
  await swarm.more('Presentation mode');
  await expect(rows).toHaveCSS('font-size', '18px');
  await swarm.more('Terminal text size');
  await page.getByRole('slider', { name: 'Terminal text size' }).press('ArrowRight');
  await expect(rows).toHaveCSS('font-size', '23px');
  await page.reload();
  await expect(rows).toHaveCSS('font-size', '23px');
  await page.getByRole('button', { name: 'Exit presentation mode' }).click();
  await expect(rows).toHaveCSS('font-size', '16px');
});

test('Present plays a kept lecture, with one press for each chapter @long', async ({ swarm, page }) => {
  const presenter = new PresenterBar(page);
  const button = (name: string): Locator => page.getByRole('button', { name, exact: true });
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  for (const command of [
    'docker service scale web=8',
    'docker node update --availability pause node5',
    'docker service ls',
  ]) {
    await terminal.enter(command);
    await swarm.advance(15);
    await terminal.waitForPrompt();
  }
  await new KeepPage(swarm).open();
  await button('Present').click();
  await presenter.expectAt(1);
  expect(await swarm.desiredTasks()).toHaveLength(6);
  await presenter.skipToNext();
  await presenter.expectAt(2);
  await presenter.expectOutput('overall progress: 8 out of 8 tasks');
  await page.reload();
  await presenter.expectAt(2);
  await presenter.expectOutput('converged');
  await presenter.skipToNext();
  await presenter.expectOutput(/replicated\s+8\/8/);
  await button('End').click();
  await swarm.more('Teach');
  await button('Present').click();
  await presenter.expectAt(1);
});

test('the columns of a table are aligned with reduced motion too @long', async ({ swarm, page }) => {
  await page.setViewportSize({ width: 1400, height: 850 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await swarm.openRunning('./?scene=scale-up');
  const presenter = new PresenterBar(page);
  await presenter.expectAt(1);
  await page.keyboard.type('docker service ls\n');
  await presenter.expectOutput(/ replicated /);
  const leftOf = (word: string): Promise<number> =>
    presenter.terminalRows
      .filter({ hasText: word })
      .last()
      .evaluate((row, text) => {
        const node = [...row.children].find((span) => span.textContent.includes(text))!.firstChild!;
        const range = new Range();
        range.selectNodeContents(node);
        range.setStart(node, node.textContent!.indexOf(text));
        return range.getBoundingClientRect().left;
      }, word);
  expect(Math.abs((await leftOf('MODE')) - (await leftOf('replicated')))).toBeLessThan(2);
});
