/** The shell at every window size: the picture's share, the buttons in sight, and panels that open on demand. */
import { expect } from '@playwright/test';
import { expectCleanLayout, laptopSizes, phoneSize } from './support/layout-checks.ts';
import { type SwarmPage, test, viewNames } from './support/swarm-page.ts';

const mainButtons = ['Kill the leader', 'Kill node1', 'Kill node5', 'Kill web.3', 'Add'];
const button = ({ page }: SwarmPage, name: string) => page.getByRole('button', { name, exact: true });
const pictureHeight = async (swarm: SwarmPage) => (await swarm.stage.boundingBox())!.height;

/** Checks the top bar, the time bar and the terminal's header, and that the page itself does not scroll. */
async function expectCleanShell({ page, timeBar }: SwarmPage, situation: string, smallestTarget = 24): Promise<void> {
  for (const region of [page.getByRole('banner'), timeBar, page.locator('#terminal-tabs')])
    await expectCleanLayout(region, situation, { smallestTarget, ignore: '.truncate' });
  const overflow = await page.evaluate(() => [
    document.documentElement.scrollWidth - innerWidth,
    document.documentElement.scrollHeight - innerHeight,
  ]);
  expect(overflow, situation).toEqual([0, 0]);
}

for (const { width, height } of laptopSizes) {
  test(`at ${width}x${height} every view has 55 % of the window, and the buttons are in sight${width === 1366 ? '' : ' @long'}`, async ({
    swarm,
  }) => {
    const { page } = swarm;
    await page.setViewportSize({ width, height });
    await swarm.open();
    await swarm.terminal('node1').waitForPrompt();
    for (const name of [...mainButtons, 'Learn', 'Teach', 'Share this moment', 'More', 'History'])
      await expect(button(swarm, name), name).toBeInViewport({ ratio: 1 });
    await expect(swarm.inspector).toHaveCount(0);
    await expectCleanShell(swarm, 'first screen');

    await button(swarm, 'Kill the leader').click();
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
}

test.describe('on a school laptop', () => {
  test.use({ viewport: { width: 1366, height: 650 } });

  test('panels open on demand, and Escape closes them one by one @long', async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open();
    const whole = await swarm.stage.boundingBox();
    await swarm.clickOn('machine:node2', 'right');
    await expect(page.getByRole('menu')).toBeVisible();
    await expect(swarm.inspector, 'a context menu does not move the picture').toHaveCount(0);
    await page.keyboard.press('Escape');

    await swarm.openHistory();
    await swarm.clickOn('machine:node2');
    await expect(swarm.selected).toHaveText(/^node2/);
    await page.keyboard.press('Escape');
    await expect(swarm.selected).toHaveText('History');
    await page.keyboard.press('Escape');
    await expect(swarm.inspector).toHaveCount(0);
    await expect.poll(() => swarm.stage.boundingBox()).toEqual(whole);
  });

  test('a lesson has a full-height column beside the picture @long', async ({ swarm }) => {
    await swarm.open('./?lesson=leader-dies');
    const lesson = swarm.page.getByRole('region', { name: 'Lesson', exact: true });
    await expect.poll(async () => (await lesson.boundingBox())?.height).toBeGreaterThan(580);
    const [column, picture] = [(await lesson.boundingBox())!, (await swarm.stage.boundingBox())!];
    expect(picture.x).toBeGreaterThanOrEqual(column.x + column.width);
    await expectCleanShell(swarm, 'beside a lesson');
  });
});

test('the URL and Alt+1 to Alt+5 choose the view @long', async ({ swarm }) => {
  for (const [query, view] of [
    ['lens=orchestration', 'Scheduler'],
    ['view=application', 'Application'],
    ['lens=cluster', 'Overview'],
  ] as const) {
    await swarm.open(`./?${query}`);
    await expect(swarm.view(view)).toHaveAttribute('aria-selected', 'true');
  }
  for (const [index, view] of viewNames.entries()) {
    await swarm.page.keyboard.press(`Alt+${index + 1}`);
    await expect(swarm.view(view)).toHaveAttribute('aria-selected', 'true');
  }
});

test('a tooltip appears on hover and on keyboard focus, and Escape hides it @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await button(swarm, 'Play').hover();
  await expect(page.getByRole('tooltip')).toHaveText(/^Play/);
  await page.keyboard.press('Escape');
  await expect(page.getByRole('tooltip')).toHaveCount(0);
  await button(swarm, 'Step forward').press('Shift+Tab');
  await expect(button(swarm, 'Play')).toHaveAccessibleDescription(/^Play/);
});

test('a menu whose code arrives late loses neither the click nor the keys @long', async ({ swarm }) => {
  const { page } = swarm;
  const letArrive = await swarm.holdBack(/\/overlays-[^/]*\.js$/);
  await swarm.open();
  await button(swarm, 'More').press('Enter');
  await page.keyboard.press('End');
  await page.keyboard.press('Enter');
  letArrive();
  await expect(page.getByRole('dialog', { name: 'Help and shortcuts' })).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: phoneSize, hasTouch: true, isMobile: true });

  test('has the same tabs and buttons, and nothing runs off the edge @long', async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open();
    await expectCleanShell(swarm, 'first screen', 43);
    expect(await pictureHeight(swarm)).toBeGreaterThan(phoneSize.height * 0.55);
    for (const name of mainButtons) await expect(button(swarm, name), name).toBeInViewport({ ratio: 0.99 });
    await expect(button(swarm, 'Kill node1')).toHaveText('Kill');
    await page.getByRole('group', { name: 'Suggested commands' }).getByRole('button', { name: 'node ls' }).tap();
    await swarm.advance(1);
    await swarm.terminal('node1').expectText(/node5 +Ready/);
    await expectCleanShell(swarm, 'terminal open', 43);
    await button(swarm, 'Hide the terminal').tap();
    for (const view of viewNames) {
      await swarm.view(view).tap();
      await expectCleanShell(swarm, view, 43);
    }
  });

  test('a script can pause a lesson that is still starting @long', async ({ swarm }) => {
    await swarm.page.goto('./?lesson=leader-dies');
    await swarm.page.waitForFunction(() => 'swarmscope' in window);
    await swarm.page.evaluate(() => window.swarmscope.time.pause().then(() => window.swarmscope.ready));
    await swarm.painted();
    await expect(swarm.page.getByRole('region', { name: 'Lesson', exact: true })).toBeVisible();
    await expectCleanShell(swarm, 'with a lesson', 43);
  });

  test('the main job can be done by thumb', async ({ swarm }) => {
    const { page } = swarm;
    await swarm.open();
    await button(swarm, 'Kill the leader').tap();
    await expect(swarm.hostButton).toHaveText('node2');
    await swarm.advance(70);
    await expect(swarm.card('node1')).toContainText('Down');

    await swarm.selectButton('node1, ').tap();
    await expect(swarm.selected).toHaveText(/^node1/);
    const low = (await swarm.inspector.boundingBox())!.height;
    await button(swarm, 'Expand the panel').tap();
    await expect.poll(async () => (await swarm.inspector.boundingBox())!.height).toBeGreaterThan(low * 1.5);
    await swarm.actionButton('Start node').tap();
    await swarm.advanceUntil('node1 is back', ({ nodes }) => nodes.every(({ state }) => state === 'ready'));
    // The story of its return slows time until it is over.
    await swarm.advance(30);

    await swarm.speedButton.tap();
    await page.getByRole('menuitemradio', { name: '×10', exact: true }).tap();
    await expect(swarm.speedButton).toHaveText('×10');
    await button(swarm, 'Play').tap();
    await expect(button(swarm, 'Pause')).toBeVisible();
  });
});

test('a window that becomes narrow keeps its caption, and leaves no menu behind @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node4'));
  await expect(swarm.caption).toContainText('node4');
  await swarm.clickOn('machine:node4', 'right');
  await expect(page.getByRole('menu')).toBeVisible();
  await page.setViewportSize(phoneSize);
  await expect(page.getByRole('menu')).toBeHidden();
  await expect(swarm.caption).toContainText('node4');
});
