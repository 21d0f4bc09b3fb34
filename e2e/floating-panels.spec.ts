/** What opens over the stage covers as little as it can, and never its own subject. */
import { expect, type Locator } from '@playwright/test';
import { test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

async function overlaps(one: Locator, other: Locator): Promise<boolean> {
  const [a, b] = [(await one.boundingBox())!, (await other.boundingBox())!];
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

test('the inspector leaves its node, Services and Clients in sight', async ({ swarm }) => {
  await swarm.open();
  const sidebar = ['Services', 'Clients'].map((name) => swarm.stage.getByRole('region', { name }));
  for (const name of ['node1', 'node2', 'node3', 'node4', 'node5']) {
    await swarm.clickOn(`machine:${name}`);
    await expect(swarm.selected).toHaveText(name);
    for (const part of [swarm.card(name), ...sidebar]) expect(await overlaps(swarm.inspector, part), name).toBe(false);
    await swarm.page.keyboard.press('Escape');
  }
});

test("a panel leaves every view's controls in reach", async ({ swarm, page }) => {
  await swarm.open('?paused');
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
  await swarm.open('?paused');
  const before = await swarm.card('node5').boundingBox();
  await swarm.clickOn('machine:node1');
  await expect(swarm.selected).toHaveText('node1');
  expect(await swarm.card('node5').boundingBox(), 'there is a free place').toEqual(before);
  await swarm.stage.getByRole('button', { name: /^web\b(?!\.)/ }).click();
  await expect(swarm.selected).toHaveText('web');
  await expect.poll(() => overlaps(swarm.inspector, swarm.stage)).toBe(false);
  await expect(swarm.card('node5')).toBeInViewport({ ratio: 1 });
  await swarm.page.keyboard.press('Escape');
  await expect.poll(() => swarm.card('node5').boundingBox()).toEqual(before);
});

test('the crown leaves no tooltip behind', async ({ swarm, page }) => {
  await swarm.open('?paused');
  const crown = swarm.stage.getByRole('button', { name: 'Look inside the leader' });
  await crown.hover();
  await expect(page.getByRole('tooltip')).toHaveText('Look inside the leader');
  await crown.click();
  await expect(swarm.drawn('leader')).toBeVisible();
  await expect(page.getByRole('tooltip')).toBeHidden();
  await crown.hover({ position: { x: 6, y: 18 } });
  await expect(page.getByRole('tooltip')).toHaveText('Close the view inside the leader');
  // The picture changes under a pointer that rests.
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await expect(page.getByRole('tooltip').filter({ hasText: 'inside the leader' })).toBeHidden();
});

test('the notice of a new branch covers nothing of the picture', async ({ swarm, page }) => {
  await swarm.open('?paused');
  await swarm.advance(10);
  await page.evaluate(() => window.swarmscope.time.look(6));
  await swarm.stage.getByRole('button', { name: 'Kill node5', exact: true }).click();
  const notice = swarm.timeBar.getByText('A new branch began');
  await expect(notice).toBeInViewport({ ratio: 1 });
  expect(await overlaps(notice, swarm.stage)).toBe(false);
});

test("a node's menu has five actions, and the other faults one level down", async ({ swarm, page }) => {
  await swarm.open('?paused');
  await swarm.clickOn('machine:node4', 'right');
  await expect(page.getByRole('menuitem')).toHaveText([
    /^Kill node/,
    /^Disconnect/,
    /^Restart daemon/,
    /^Drain/,
    /^Promote/,
    'More faults',
  ]);
  await page.getByRole('menuitem', { name: 'More faults' }).press('ArrowRight');
  await page.getByRole('menuitem', { name: 'Stop daemon' }).click();
  await expect(page.getByRole('menu')).toHaveCount(0);
  await swarm.advance(5);
  expect(await swarm.machine('node4')).toMatchObject({ daemon: 'stopped' });
});

test('the edge of the inspector cuts no word of the picture in two', async ({ swarm }) => {
  await swarm.open();
  const title = swarm.card('node1').getByText('node1');
  await swarm.clickOn('machine:node5');
  await expect(swarm.selected).toHaveText('node5');
  expect(await overlaps(swarm.inspector, title)).toBe(true);
  await expect(title).toHaveCSS('opacity', '0');
  await expect(swarm.card('node5').getByText('node5')).toHaveCSS('opacity', '1');
  await swarm.page.keyboard.press('Escape');
  await expect(title).toHaveCSS('opacity', '1');
});

test('History is as tall as its content, and scrolls once it has the height of the stage @long', async ({ swarm }) => {
  await swarm.open('./?view=raft');
  await swarm.openHistory();
  const stage = (await swarm.stage.boundingBox())!;
  await expect(swarm.inspector.getByText('You are here')).toBeInViewport({ ratio: 1 });
  expect((await swarm.inspector.boundingBox())!.height).toBeLessThan(0.7 * stage.height);
  await swarm.inspector.getByRole('searchbox').fill('node');
  await expect.poll(async () => (await swarm.inspector.boundingBox())!.height).toBeGreaterThan(0.9 * stage.height);
  expect(await overlaps(swarm.inspector, swarm.timeBar)).toBe(false);
});

test("the problem list leaves the problem's node in sight, and the inspector leaves both @long", async ({ swarm }) => {
  await swarm.open();
  for (const name of ['Kill node4', 'Kill node5']) await swarm.stage.getByRole('button', { name, exact: true }).click();
  await swarm.advance(60);
  await swarm.more('Problem list');
  const list = swarm.page.getByRole('region', { name: 'Problem list' });
  await expect(list).toContainText('node5');
  expect(await overlaps(list, swarm.card('node5'))).toBe(false);
  await swarm.clickOn('machine:node5');
  await expect(swarm.selected).toHaveText('node5');
  for (const part of [list, swarm.card('node5')]) expect(await overlaps(swarm.inspector, part)).toBe(false);
});

test('a short listing after a long one takes only its own rows @long', async ({ swarm }) => {
  await swarm.open();
  const terminal = swarm.terminal('node1');
  const rows = terminal.box.locator('.xterm-rows > div');
  await terminal.enter('seq 30');
  await expect(rows).toHaveCount(13);
  await terminal.enter('docker node ls');
  await expect(rows).toHaveCount(8);
  await terminal.expectText(/docker node ls\nID /);
});

test('the output of an import leaves the terminal low, even if that loads late @long', async ({ swarm, page }) => {
  const body = 'services: { a: &a { image: nginx:1.26 }, b: *a, c: *a, d: *a, e: *a }';
  await page.route('**/files/shop.yml', (route) => route.fulfill({ body }));
  const letArrive = await swarm.holdBack(/\/xterm-view-[^/]*\.js$/);
  await swarm.openRunning('./?stack=./files/shop.yml&stack_name=shop');
  await page.getByLabel('Imported stack').getByRole('button', { name: 'Dismiss' }).click();
  await swarm.advanceUntil('the stack', ({ services }) => services.length === 5);
  await swarm.advance(5);
  letArrive();
  const terminal = swarm.terminal('node1');
  await terminal.expectText('Creating service');
  // By the next command's output, the dock has judged the import's.
  await terminal.enter('pwd');
  await terminal.expectText('/home/docker');
  await expect(swarm.dock).toHaveAttribute('data-dock', 'low');
  await terminal.enter('docker service ls');
  await expect(swarm.dock).toHaveAttribute('data-dock', 'raised');
});
