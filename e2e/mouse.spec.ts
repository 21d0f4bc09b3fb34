/** What a new user tries with the mouse: adding, rolling out, dragging a task, cutting the network, and pointing at marks. */
import AxeBuilder from '@axe-core/playwright';
import { expect, type Locator, type Page } from '@playwright/test';
import { expectCleanLayout, phoneSize } from './support/layout-checks.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

type Point = { x: number; y: number };

const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const choose = (page: Page, name: string) => page.getByRole('menuitem', { name, exact: true }).click();
const serviceOf = async (swarm: SwarmPage, name: string) =>
  (await swarm.snapshot()).services.find((service) => service.name === name)!;

async function add(page: Page, what: string): Promise<void> {
  await button(page, 'Add').click();
  await choose(page, what);
}

async function submit(page: Page, name: string): Promise<void> {
  await button(page, name).click();
  await expect(page.getByRole('dialog')).toBeHidden();
}

async function centreOf(element: Locator): Promise<Point> {
  const { x, y, width, height } = (await element.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

test('two services on an overlay, a broken version, a rollback and a partition, by mouse alone', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await add(page, 'Network');
  await submit(page, 'Create network');
  await add(page, 'Service');
  await page.getByLabel('Overlay network').selectOption('backend');
  await button(page, 'Cache').click();
  await submit(page, 'Create service');
  await button(page, 'web').click();
  await swarm.actionButton('Attach').click();
  await page.getByRole('checkbox', { name: 'backend' }).check();
  await submit(page, 'Update service');
  await button(page, 'Close the inspector').click();
  await swarm.advance(90);
  const { networks } = await serviceOf(swarm, 'cache');
  expect(networks).toHaveLength(1);
  expect(await serviceOf(swarm, 'web')).toMatchObject({ networks, running: 6 });

  await button(page, /^Roll out a new version of web/).click();
  await button(page, 'A broken version').click();
  await page.getByLabel('Parallelism').selectOption('2');
  await submit(page, 'Roll out');
  await swarm.advance(30);
  expect(await serviceOf(swarm, 'web')).toMatchObject({ running: 4, updateStatus: { state: 'paused' } });
  await button(page, /^Roll back web/).click();
  await expect(page.getByRole('dialog'), 'Roll back opens no form').toBeHidden();
  await swarm.terminal('node1').expectText('docker service rollback -d web');
  await swarm.advance(60);
  expect(await serviceOf(swarm, 'web')).toMatchObject({ running: 6, image: 'nginx:1.26' });

  const gap = page.locator('[data-gap-after=node2]');
  await gap.click();
  await choose(page, 'Partition the network here');
  await expect(page.locator('[data-island]').first()).toHaveAttribute('data-island', 'node1 node2');
  await gap.click();
  await choose(page, 'Restore all links');
  await expect(page.locator('[data-island]')).toHaveCount(0);
});

test('a dragged task stays, its offer can be undone, and a cable disconnects its node @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const tile = swarm.selectButton('web.3, Running');
  const home = await centreOf(tile);
  const { x, y } = await centreOf(swarm.card('node5'));
  // The tooltip shows that the gestures' code has arrived.
  await expect(async () => {
    await swarm.card('node4').getByText('Worker').hover();
    await expect(page.getByRole('tooltip')).toContainText('Worker: it runs', { timeout: 2000 });
  }).toPass();
  await tile.hover();
  await page.mouse.down();
  await page.mouse.move(x, y, { steps: 3 });
  await expect(page.getByRole('status', { name: 'Tool hint' })).toHaveText('Swarm never moves a task');
  expect(await centreOf(tile)).toEqual(home);
  await page.mouse.up();
  await expect(button(page, 'Run web only on node5')).toBeEnabled();
  await submit(page, 'Drain node3');
  await expect(swarm.card('node3')).toContainText('Drain');
  await button(page, /^Undo: docker node update/).click();
  await expect(swarm.card('node3')).not.toContainText('Drain');

  await page.locator('[data-cable=node4]').first().click();
  await choose(page, 'Disconnect');
  await expect(swarm.card('node4')).toContainText('Disconnected');
  await page
    .locator('[data-cable=node4]')
    .last()
    .click({ position: { x: 12, y: 17 } });
  await choose(page, 'Reconnect');
  await swarm.terminal('node1').expectText('ip link set eth0 up');
  expect((await swarm.machine('node4')).cable).toBe(true);
});

test('marks name themselves on hover and focus @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.openFullyLoaded();
  const tooltip = page.getByRole('tooltip');
  const arc = page.getByRole('img', { name: /^Raft link/ });
  const box = (await arc.boundingBox())!;
  await page.mouse.move(box.x + box.width / 2, box.y + 1);
  await expect(tooltip).toContainText('Raft');
  const clients = button(page, 'Clients: totals');
  const marks: [Locator, Locator, RegExp][] = [
    [swarm.card('node1').getByText('Leader'), button(page, 'node1, Leader'), /^Leader: /],
    [swarm.drawn('slot').first(), page.getByRole('img', { name: /^Filled slots/ }), /slot/i],
    [clients, clients, /^Simulated users/],
  ];
  for (const [hovered, , text] of marks) {
    await hovered.hover();
    await expect(tooltip).toHaveText(text);
  }
  await page.keyboard.press('Tab');
  for (const [, focused, text] of [...marks, [arc, arc, /^Raft link between node1 and/] as const]) {
    await focused.focus();
    await expect(tooltip).toHaveText(text);
  }
});

test("the search finds the actions in a beginner's words, and the forms work by keyboard @long", async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const search = async (query: string) => {
    await swarm.blur();
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').fill(query);
  };
  const forms = {
    'new version': 'Roll out a new version of web',
    'rolling update': 'Roll out a new version of web',
    'add network': 'Add network',
    'make a volume': 'Add volume',
    'attach the secret': 'Attach to web',
    'move task': 'Swarm never moves a task',
  };
  for (const [query, name] of Object.entries(forms)) {
    await search(query);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog', { name })).toBeVisible();
    expect((await new AxeBuilder({ page }).include('dialog, [data-overlay]').analyze()).violations).toEqual([]);
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toBeHidden();
  }
  await search('create secret');
  await page.keyboard.press('Enter');
  await expect(page.getByLabel('Name', { exact: true })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  expect((await swarm.snapshot()).cluster?.secrets).toEqual(['db_password']);
  await search('reset');
  await expect(page.getByRole('option', { name: 'Start over' })).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ viewport: phoneSize, hasTouch: true });

  test('a finger drags a task, taps a cable and opens a rollout @long', async ({ swarm }) => {
    const { page } = swarm;
    await swarm.openFullyLoaded();
    const { x, y } = await centreOf(swarm.selectButton('web.1, Running'));
    const input = await page.context().newCDPSession(page);
    const began = Date.now() / 1000 - 1;
    const touch = (type: 'touchStart' | 'touchMove' | 'touchEnd', seconds: number, ...touchPoints: Point[]) =>
      input.send('Input.dispatchTouchEvent', { type, touchPoints, timestamp: began + seconds });
    await touch('touchStart', 0, { x, y });
    for (const by of [40, 80, 130]) await touch('touchMove', by / 400, { x: x + by, y });
    // The finger rests before it lifts. After a flick, Chromium sends no click for the next tap.
    await touch('touchEnd', 1);
    await expect(button(page, 'Drain node1')).toBeVisible();
    await submit(page, 'Close');
    await page.locator('[data-cable=node2]').first().tap();
    await choose(page, 'Disconnect');
    await expect(swarm.card('node2')).toContainText('Disconnected');
    await button(page, /^Roll out a new version of web/).tap();
    await expectCleanLayout(page.getByRole('dialog'), 'the rollout', { mayScroll: true, smallestTarget: 44 });
  });
});
