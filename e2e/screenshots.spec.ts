/** The main states of the page, compared with the images in `screenshots/`. */
import { expect } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test.skip(process.platform !== 'linux', 'needs Linux, whose fonts and text rendering the images show');

async function advanceTo(swarm, seconds) {
  await swarm.advance(seconds - (await swarm.snapshot()).now / 1e6);
}

async function expectScreenshot({ page }, name) {
  await page.addStyleTag({ content: '.xterm-cursor { display: none !important; }' });
  await page.mouse.move(0, 0);
  // The comparison accepts the first picture that stands still, although a part of it may not have loaded yet.
  await expect(() => expect(page).toHaveScreenshot(`${name}.png`)).toPass({ timeout: 20_000 });
}

async function open(swarm, query) {
  await swarm.open(`./?paused&${query}`);
  await expect(swarm.page.getByRole('group', { name: 'Suggested commands' })).toBeAttached();
}

test.describe('on a laptop', () => {
  test.use({ viewport: { width: 1366, height: 650 }, colorScheme: 'light' });

  test('the first screen, an election and its recap', async ({ swarm }) => {
    await open(swarm, '');
    await advanceTo(swarm, 40);
    await expectScreenshot(swarm, 'first-screen');
    await swarm.page.getByRole('button', { name: 'Kill the leader' }).click();
    await expect(swarm.hostButton).toHaveText('node2');
    await advanceTo(swarm, 48);
    await expectScreenshot(swarm, 'timers-running');
    await swarm.nextUntilDrawn(swarm.stage.locator('[data-flight=vote]', { hasText: 'Vote granted' }));
    await expectScreenshot(swarm, 'vote');
    await swarm.nextUntilDrawn(swarm.drawn('assignment', '[data-flight]'));
    await expectScreenshot(swarm, 'assignment');
    await advanceTo(swarm, 110);
    await expect(swarm.page.getByRole('button', { name: 'Replay' })).toBeVisible();
    await expectScreenshot(swarm, 'recap');
  });

  test('the comparison rejects a first screen that lacks a part', async ({ swarm }, { config }) => {
    test.skip(['all', 'changed'].includes(config.updateSnapshots), 'compares nothing while the images are updated');
    await open(swarm, '');
    await advanceTo(swarm, 40);
    for (const [part, selector] of [
      ['the caption', '[data-caption] [role=status]'],
      ['the Raft arcs', '[data-raft-link]'],
      ['the Kill buttons', '#stage button[aria-label^="Kill node"]'],
      ['one Raft arc', '[data-raft-link]:first-child'],
      ['one Kill button', '#stage button[aria-label="Kill node5"]'],
    ]) {
      await expectScreenshot(swarm, 'first-screen');
      const style = await swarm.page.addStyleTag({ content: `${selector} { visibility: hidden !important; }` });
      await expect.soft(swarm.page, `without ${part}`).not.toHaveScreenshot('first-screen.png');
      await style.evaluate((element: Element) => element.remove());
    }
  });

  test('the voting app in every view', async ({ swarm }) => {
    await open(swarm, 'start=voting-app');
    await advanceTo(swarm, 60);
    await swarm.run('node1', 'curl -s -d vote=a localhost');
    await advanceTo(swarm, 64);
    for (const view of ['Overview', 'Application', 'Raft', 'Network', 'Scheduler']) {
      await swarm.view(view).click();
      await swarm.painted();
      await expectScreenshot(swarm, `voting-app-${view.toLowerCase()}`);
    }
  });
});

for (const [name, query, width, height] of [
  ['forty-tasks', 'start=10x40', 1280, 600],
  ['seven-managers', 'start=7+0', 1920, 950],
  ['phone', '', 390, 844],
]) {
  test.describe(() => {
    test.use({ viewport: { width, height }, colorScheme: 'dark' });

    test(`${name} at ${width}x${height}${name === 'phone' ? '' : ' @long'}`, async ({ swarm }) => {
      await swarm.open(`./?paused&${query}`);
      await advanceTo(swarm, 40);
      await expectScreenshot(swarm, name);
    });
  });
}
