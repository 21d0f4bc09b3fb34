/** The page's frame at every window size, and the panels that open over the stage. */
import type { Locator, Page } from '@playwright/test';
import { expectCleanLayout, laptopSizes, phoneSize } from '../support/layout-checks.ts';
import { deployRealStacks } from '../support/real-stacks.ts';
import { viewNames } from '../support/swarm-page.ts';
import { button, expect, test, type WarmPage } from './warm-page.ts';

const mainButtons = ['Kill the leader', 'Kill node1', 'Kill node5', 'Kill web.3', 'Add'];

const pictureHeight = async (swarm: WarmPage) => (await swarm.stage.boundingBox())!.height;

/** Checks the top bar, the time bar and the terminal's header, and that the page itself does not scroll. */
async function expectCleanShell({ page, timeBar }: WarmPage, situation: string, smallestTarget = 24): Promise<void> {
  for (const region of [page.getByRole('banner'), timeBar, page.locator('#terminal-tabs')])
    await expectCleanLayout(region, situation, { smallestTarget, ignore: '.truncate' });
  const overflow = await page.evaluate(() => [
    document.documentElement.scrollWidth - innerWidth,
    document.documentElement.scrollHeight - innerHeight,
  ]);
  expect(overflow, situation).toEqual([0, 0]);
}

test('on the smallest laptop every view has 55 % of the window, and the buttons are in sight', async ({ swarm }) => {
  const { width, height } = laptopSizes[0];
  await swarm.show({ size: { width, height } });
  await swarm.terminal('node1').waitForPrompt();
  for (const name of [...mainButtons, 'Learn', 'Teach', 'Share this moment', 'More', 'History'])
    await expect(button(swarm.page, name), name).toBeInViewport({ ratio: 1 });
  await expect(swarm.inspector).toHaveCount(0);
  await expectCleanShell(swarm, 'first screen');

  await button(swarm.page, 'Kill the leader').click();
  await expect(swarm.hostButton).toHaveText('node2');
  await swarm.advance(60);
  await expect(swarm.timeBar).toContainText('node1 marked Down');
  await expectCleanShell(swarm, 'after a failover');
  for (const view of viewNames) {
    await swarm.view(view).click();
    await expect(swarm.stage).toBeInViewport({ ratio: 1 });
    const box = (await swarm.stage.boundingBox())!;
    expect((box.width * box.height) / (width * height), view).toBeGreaterThanOrEqual(0.55);
  }
  await swarm.openHistory();
  await expectCleanShell(swarm, 'history open');
  await expect(swarm.stage).toBeInViewport({ ratio: 1 });
  expect(await pictureHeight(swarm)).toBeGreaterThanOrEqual(240);
});

test('a tooltip appears on hover and on keyboard focus, and Escape hides it', async ({ swarm, page }) => {
  await swarm.show();
  await button(swarm.page, 'Play').hover();
  await expect(page.getByRole('tooltip')).toHaveText(/^Play/);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('tooltip')).toHaveCount(0);
  await button(swarm.page, 'Step forward').press('Shift+Tab');
  await expect(button(swarm.page, 'Play')).toHaveAccessibleDescription(/^Play/);
});

test('a window that becomes narrow keeps its caption, and leaves no menu behind', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.fault('power-off', 'node4');
  await expect(swarm.caption).toContainText('node4');
  await swarm.clickOn('machine:node4', 'right');
  await expect(page.getByRole('menu')).toBeVisible();
  await swarm.resize(phoneSize);
  await expect(page.getByRole('menu')).toBeHidden();
  await expect(swarm.caption).toContainText('node4');
});

const sizes = [{ width: 911, height: 433 }, { width: 1024, height: 700 }, phoneSize];

/** A phone opens its terminal, and a wider window takes rows from the stage. */
async function enlargeTerminal(swarm: WarmPage): Promise<void> {
  if (swarm.page.viewportSize()!.width > 720) await swarm.enlargeTerminal();
  else await swarm.page.getByRole('button', { name: 'Show the terminal' }).click();
}

test('14 services are laid out cleanly above a low and a tall terminal at every size', async ({ swarm, page }) => {
  await swarm.show();
  await deployRealStacks(swarm);
  for (const size of sizes) {
    await swarm.resize(size);
    await expect(swarm.dock).toHaveCount(size === phoneSize ? 0 : 1);
    if (size !== phoneSize) await page.getByRole('separator', { name: 'Height of the terminal' }).dblclick();
    for (const terminal of ['low', 'tall'] as const) {
      if (terminal === 'tall') await enlargeTerminal(swarm);
      const situation = `a ${terminal} terminal at ${size.width}x${size.height}`;
      await expect(swarm.stage, situation).toBeInViewport({ ratio: 1 });
      for (const bar of [page.getByRole('banner'), swarm.timeBar, page.locator('#terminal-tabs')])
        await expectCleanLayout(bar, situation, { ignore: '.truncate' });
      for (const view of ['Overview', 'Application'] as const) {
        await swarm.view(view).click();
        await expect(swarm.stage.locator('[data-ref]').first()).toBeAttached();
        await expectCleanLayout(page.getByRole('main'), `${view} in ${situation}`, { mayScroll: true });
      }
    }
  }
});

/** Returns a function that asserts that every node still has the box that it has now. */
async function rememberNodes(swarm: WarmPage): Promise<(what: string) => Promise<void>> {
  const boxes = async (): Promise<unknown[]> => {
    await swarm.painted();
    const nodes = swarm.stage.locator('[data-node]');
    return nodes.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
  };
  const before = await boxes();
  expect(before).toHaveLength(5);
  return async (what) => expect(await boxes(), what).toEqual(before);
}

test('nothing that opens moves a node', async ({ swarm, page }) => {
  await swarm.show();
  const terminal = swarm.terminal('node1');
  await terminal.waitForPrompt();
  const expectUnmoved = await rememberNodes(swarm);

  await terminal.enter('docker service ps web; docker node ls');
  await expect(swarm.dock).toHaveAttribute('data-dock', 'raised');
  await expectUnmoved('a table');
  await page.keyboard.press('Escape');
  for (const name of ['node5', 'node1']) {
    await swarm.clickOn(`machine:${name}`);
    await expect(swarm.selected).toHaveText(name);
    await expectUnmoved('a selection');
    const panel = (await swarm.inspector.boundingBox())!;
    const card = (await swarm.stage.getByRole('group', { name }).boundingBox())!;
    expect(panel.x + panel.width <= card.x || card.x + card.width <= panel.x, `beside ${name}`).toBe(true);
    await page.keyboard.press('Escape');
  }
  await swarm.openHistory();
  await expectUnmoved('History');
  await page.keyboard.press('Escape');
  await swarm.more('Problem list');
  await expect(page.getByText('No problems were found.')).toBeVisible();
  await expectUnmoved('the problems');
  await page.getByRole('button', { name: 'Close the problem list' }).click();
  await swarm.openBrowser();
  await expectUnmoved('the Browser');
  await swarm.hostButton.click();
  await terminal.enter('curl -s -o /dev/null node2');
  await page.getByRole('button', { name: 'Follow this request' }).click();
  await expect(page.getByRole('main').getByRole('button', { name: 'Back to now' })).toBeVisible();
  await expectUnmoved('a followed request');
});

test('on a phone, the terminal and the panels open over the stage', async ({ swarm, page }) => {
  await swarm.show({ size: { width: 390, height: 844 } });
  const stage = await swarm.stage.boundingBox();
  const expectUnmoved = await rememberNodes(swarm);
  await page.getByRole('button', { name: 'Show the terminal' }).click();
  await swarm.terminal('node1').enter('docker node ls');
  await swarm.terminal('node1').expectText('Reachable');
  await expectUnmoved('the terminal');
  await page.getByRole('button', { name: 'Hide the terminal' }).click();
  await swarm.clickOn('machine:node1');
  await expect(swarm.selected).toHaveText('node1');
  await expectUnmoved('a selection');
  await page.keyboard.press('ArrowUp');
  await expect(swarm.selected).toHaveText('node5');
  await expect
    .poll(async () => {
      const card = (await swarm.card('node5').boundingBox())!;
      return (await swarm.inspector.boundingBox())!.y - card.y - card.height;
    }, 'a selected node scrolls out from under the panel')
    .toBeGreaterThanOrEqual(-1);
  expect((await swarm.stage.boundingBox())!.height).toBe(stage!.height);
});

async function overlaps(one: Locator, other: Locator): Promise<boolean> {
  const [a, b] = [(await one.boundingBox())!, (await other.boundingBox())!];
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

test("a panel leaves every view's controls in reach", async ({ swarm, page }) => {
  await swarm.show();
  await swarm.openHistory();
  for (const [view, name] of [
    ['Overview', 'Tools'],
    ['Application', 'Filter'],
    ['Raft', 'Hold messages'],
    ['Network', 'Send a request'],
    ['Scheduler', 'Details'],
  ] as const) {
    await swarm.view(view).click();
    const control = page.getByRole('main').getByRole('button', { name, exact: true });
    await expect(control).toBeVisible();
    await expect.poll(() => overlaps(swarm.inspector, control), view).toBe(false);
  }
});

test('the picture makes room for a panel that would cover its subject anywhere, and returns', async ({ swarm }) => {
  await swarm.show();
  const before = await swarm.card('node5').boundingBox();
  await swarm.clickOn('machine:node1');
  await expect(swarm.selected).toHaveText('node1');
  expect(await swarm.card('node5').boundingBox(), 'there is a free place').toEqual(before);
  await swarm.stage.getByRole('button', { name: /^web\b(?!\.)/ }).click();
  await expect(swarm.selected).toHaveText('web');
  await expect.poll(() => overlaps(swarm.inspector, swarm.stage)).toBe(false);
  await expect(swarm.card('node5')).toBeInViewport({ ratio: 1 });
  // A slow way back shows whether `painted` waits for it, as exports and later tests need.
  await swarm.page.locator('#stage').evaluate((stage) => stage.style.setProperty('transition-duration', '60s'));
  await swarm.page.keyboard.press('Escape');
  await swarm.painted();
  await swarm.page.locator('#stage').evaluate((stage) => stage.style.removeProperty('transition-duration'));
  expect(await swarm.card('node5').boundingBox()).toEqual(before);
});

test('the crown leaves no tooltip behind', async ({ swarm, page }) => {
  await swarm.show();
  const crown = swarm.stage.getByRole('button', { name: 'Look inside the leader' });
  await crown.hover();
  await expect(page.getByRole('tooltip')).toHaveText('Look inside the leader');
  await crown.click();
  await expect(swarm.drawn('leader')).toBeVisible();
  await expect(page.getByRole('tooltip')).toBeHidden();
  await crown.hover({ position: { x: 6, y: 18 } });
  await expect(page.getByRole('tooltip')).toHaveText('Close the view inside the leader');
  // The picture changes under a pointer that rests.
  await swarm.fault('power-off', 'node1');
  await expect(page.getByRole('tooltip').filter({ hasText: 'inside the leader' })).toBeHidden();
});

test('the notice of a new branch covers nothing of the picture', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.advance(10);
  await page.evaluate(() => window.swarmscope.time.look(6));
  await swarm.stage.getByRole('button', { name: 'Kill node5', exact: true }).click();
  const notice = swarm.timeBar.getByText('A new branch began');
  await expect(notice).toBeInViewport({ ratio: 1 });
  expect(await overlaps(notice, swarm.stage)).toBe(false);
});

test('in a short window, the wheel reaches the terminal, and a story brings the picture back', async ({
  swarm,
  page,
}) => {
  await swarm.show({ size: { width: 683, height: 325 } });
  await swarm.caption.hover();
  await page.mouse.wheel(0, 1000);
  await expect(swarm.terminal('node1').box).toBeInViewport({ ratio: 0.99 });
  await swarm.terminal('node1').enter('docker-machine kill node5');
  await swarm.advance(1);
  await expect(swarm.caption).toBeInViewport({ ratio: 0.99 });
  await expect(swarm.stage).toBeInViewport({ ratio: 0.85 });
});

test('with forced colours, the playhead and the chosen view stay visible', async ({ swarm, page }) => {
  await page.emulateMedia({ forcedColors: 'active' });
  await swarm.show();
  const ink = await page.evaluate(() => getComputedStyle(document.body).color);
  await expect(page.locator('.track-playhead')).toHaveCSS('background-color', ink);
  await expect(swarm.view('Overview')).toHaveCSS('outline-style', 'solid');
});

/** Panels measure themselves in effects. This makes that fail inside `selector`, until the returned function is called. */
async function breakPanel(page: Page, selector: string): Promise<() => Promise<void>> {
  const repair = await page.evaluateHandle((broken) => {
    const { observe } = ResizeObserver.prototype;
    ResizeObserver.prototype.observe = function (element, options) {
      if (element.closest(broken)) throw new Error('planted bug');
      observe.call(this, element, options);
    };
    return () => void Object.assign(ResizeObserver.prototype, { observe });
  }, selector);
  return () => repair.evaluate((run) => run());
}

test('the page outlives an error in the caption, which can be tried again', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.terminal('node1').expectText('docker@node1');
  const repair = await breakPanel(page, '[data-caption]');
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  const failure = page.getByRole('alert').filter({ hasText: 'planted bug' });
  await expect(failure).toBeVisible();
  await expect(swarm.card('node1')).toContainText('Powered off');
  await repair();
  await failure.getByRole('button', { name: 'Try again' }).click();
  await expect(swarm.caption).toContainText('node1');
  await swarm.terminal('node2').expectText('docker@node2');
  expect(swarm.errors.splice(0).filter((error) => !error.includes('planted bug'))).toEqual([]);
});
