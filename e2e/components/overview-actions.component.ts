/** Selecting and acting in the Overview and its sidebar, by mouse and by keyboard. */
import type { Locator, Page } from '@playwright/test';
import { axeFindings } from '../support/axe.ts';
import type { Point } from '../support/canvas-page.ts';
import { button, expect, test, type WarmPage } from './warm-page.ts';

/** Returns the first task that should run on a node. */
async function taskOn(swarm: WarmPage, node: string) {
  const task = (await swarm.desiredTasks()).find((row) => row.machine === node);
  if (!task) throw new Error(`nothing runs on ${node}`);
  return { ...task, name: `${task.serviceName}.${task.slot}` };
}

test('the selection shows in the picture and the inspector', async ({ swarm }) => {
  const { page, inspector, selected } = swarm;
  await swarm.show();
  await swarm.openHistory();
  const task = await taskOn(swarm, 'node4');
  const marked = swarm.stage.locator('.wired [data-highlight]');
  await swarm.painted();

  await swarm.clickOn('machine:node2');
  await expect(selected).toHaveText('node2');
  await expect(swarm.selectButton('node2, ')).toHaveAttribute('aria-pressed', 'true');

  await swarm.clickOn(`task:${task.id}`);
  await expect(selected).toHaveText(task.name);
  await expect(swarm.object(`task:${task.id}`)).toHaveAttribute('data-highlight', 'selected');
  await inspector.getByRole('tab', { name: 'JSON' }).click();
  await expect(inspector.getByRole('region', { name: /^JSON/ })).toContainText(`"ID": "${task.id}"`);
  await inspector.getByRole('tab', { name: 'Details' }).click();
  await inspector.getByRole('button', { name: 'node4', exact: true }).click();
  await expect(swarm.card('node4')).toHaveAttribute('data-highlight', 'selected');

  await swarm.object(`service:${task.serviceId}`).click();
  await expect(inspector.getByText('6 of 6 running')).toBeVisible();
  await expect(marked).toHaveCount(6);
  await swarm.stage.locator('[data-ref^="network:"]').click();
  await expect(selected).toHaveText('ingress');

  await page.keyboard.press('Escape');
  await page.mouse.move(10, 10);
  await expect(marked).toHaveCount(0);
});

test('a terminal row and its task highlight each other', async ({ swarm, page }) => {
  await swarm.show();
  const task = await taskOn(swarm, 'node1');
  const tile = swarm.object(`task:${task.id}`);
  const terminal = await swarm.openTerminal('node1');
  await terminal.enter('docker service ps web');
  await swarm.advance(1);
  await terminal.waitForPrompt();
  const row = terminal.box.locator('.xterm-rows > div', { hasText: new RegExp(`${task.name}\\b`) });
  const at = (await row.boundingBox())!;
  await page.mouse.move(at.x + 200, at.y + at.height / 2);
  await expect(tile).toHaveAttribute('data-highlight', 'hovered');
  await page.mouse.move(10, 10);
  await expect(tile).not.toHaveAttribute('data-highlight');

  // xterm replaces a row's cells whenever it draws, so the cell is found and read in one step.
  const background = () => row.evaluate((line) => getComputedStyle(line.querySelector('span')).backgroundColor);
  const plain = await background();
  await swarm.selectButton(`${task.name}, `).hover();
  await expect.poll(background).not.toBe(plain);
  await page.mouse.move(10, 10);
  await expect.poll(background).toBe(plain);
});

test('the arrow keys go from node to node', async ({ swarm }) => {
  const { page, selected } = swarm;
  await swarm.show();
  const steps = [
    ['ArrowRight', 1],
    ['ArrowRight', 2],
    ['ArrowDown', 3],
    ['ArrowLeft', 2],
    ['ArrowUp', 1],
    ['ArrowUp', 5],
  ] as const;
  for (const [key, node] of steps) {
    await page.keyboard.press(key);
    await expect(selected).toHaveText(`node${node}`);
  }
  await page.keyboard.press('Alt+t');
  await expect(swarm.terminal('node5').input).toBeFocused();
});

test('a task killed by keyboard keeps the focus, and is replaced after the restart delay of 5 s', async ({ swarm }) => {
  await swarm.show();
  const task = await taskOn(swarm, 'node4');
  await swarm.selectButton(`${task.name}, `).focus();
  await swarm.page.keyboard.press('Tab');
  await expect(swarm.stage.getByRole('button', { name: `Kill ${task.name}`, exact: true })).toBeFocused();
  await swarm.page.keyboard.press('Enter');
  await swarm.terminal('node1').expectText(`docker kill ${task.name}`);
  await swarm.advance(3);
  await expect(swarm.selectButton(`${task.name}, Failed`)).toBeFocused();
  await expect(swarm.selectButton(`${task.name}, Waiting to start`)).toBeVisible();
  await swarm.advance(4);
  await expect(swarm.selectButton(`${task.name}, Running`)).toBeVisible();
  await swarm.advance(4);
  await expect(swarm.selectButton(`${task.name}, `)).toHaveCount(1);
});

const choose = (page: Page, name: string) => page.getByRole('menuitem', { name, exact: true }).click();

async function submit(page: Page, name: string): Promise<void> {
  await button(page.getByRole('dialog'), name).click();
  await expect(page.getByRole('dialog')).toBeHidden();
}

async function centreOf(element: Locator): Promise<Point> {
  const { x, y, width, height } = (await element.boundingBox())!;
  return { x: x + width / 2, y: y + height / 2 };
}

test('a dragged task stays, its offer can be undone, and a cable disconnects its node', async ({ swarm, page }) => {
  await swarm.show();
  const tile = swarm.selectButton('web.3, Running');
  const home = await centreOf(tile);
  const { x, y } = await centreOf(swarm.card('node5'));
  // The tooltip shows that the gestures' code has arrived.
  await expect(async () => {
    await swarm.card('node4').getByText('Worker').hover();
    await expect(page.getByRole('tooltip')).toContainText('Worker: it runs', { timeout: 2000 });
  }).toPass({ timeout: 30_000 });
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

test("the search finds the actions in a beginner's words, and the forms work by keyboard", async ({ swarm, page }) => {
  await swarm.show();
  const search = async (query: string) => {
    await swarm.blur();
    await page.keyboard.press('Control+k');
    await page.getByRole('combobox').fill(query);
  };
  const forms = {
    'new version': 'Roll out a new version of web',

    'add network': 'Add network',

    'attach the secret': 'Attach to web',
  };
  for (const [query, name] of Object.entries(forms)) {
    await search(query);
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog', { name })).toBeVisible();
    expect(await axeFindings(swarm, 'dialog, [data-overlay]')).toEqual([]);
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

async function drag(page: Page, path: readonly Point[], release = true): Promise<void> {
  const [first, ...rest] = path;
  await page.mouse.move(first!.x, first!.y);
  await page.mouse.down();
  for (const { x, y } of rest) await page.mouse.move(x, y, { steps: 4 });
  if (release) await page.mouse.up();
}

async function chooseTool(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: /^(Partition|Link)/.test(name) ? 'Faults' : 'Tools', exact: true }).click();
  await page.getByRole('menuitem', { name }).click();
  await expect(page.getByRole('menu')).toBeHidden();
}

test('several nodes are selected by Shift-click, lasso or keys, and acted on together', async ({ swarm, page }) => {
  await swarm.show();
  await page.keyboard.down('Shift');
  await swarm.clickOn('machine:node4');
  await swarm.painted();
  await swarm.clickOn('machine:node5');
  await page.keyboard.up('Shift');
  const bar = page.getByRole('group', { name: 'Selection' });
  await expect(bar).toContainText('2 selected: node4, node5');
  await bar.getByRole('button', { name: 'Disconnect' }).click();
  await expect(bar.getByRole('button', { name: 'Reconnect' })).toBeVisible();
  expect([(await swarm.machine('node4')).cable, (await swarm.machine('node5')).cable]).toEqual([false, false]);
  await swarm.terminal('node1').expectText('docker-machine ssh node5 sudo ip link set eth0 down');
  await page.keyboard.press('Alt+c');
  await expect.poll(async () => (await swarm.machine('node5')).cable).toBe(true);
  await bar.getByRole('button', { name: 'Clear the selection' }).click();
  await expect(bar).toBeHidden();

  await swarm.painted();
  const [{ box: left }, { box: right }] = [await swarm.locate('machine:node4'), await swarm.locate('machine:node5')];
  await chooseTool(page, 'Select several');
  await drag(page, [
    { x: left.x + 10, y: left.y + 4 },
    { x: right.x + right.w - 10, y: right.y + 4 },
    { x: right.x + right.w - 10, y: right.y + right.h - 6 },
    { x: left.x + 10, y: left.y + left.h - 6 },
  ]);
  await expect(bar).toContainText('2 selected: node4, node5');
  await bar.getByRole('button', { name: 'Drain' }).click();
  await expect
    .poll(async () => (await swarm.snapshot()).nodes.filter((node) => node.availability === 'drain').length)
    .toBe(2);
  await swarm.terminal('node1').expectText('docker node update --availability drain node5');

  await swarm.blur();
  for (const key of ['Escape', 'ArrowRight', 'Shift+ArrowRight', 'Shift+ArrowRight']) await page.keyboard.press(key);
  await expect(bar).toContainText('3 selected: node1, node2, node3');
});

test("sliders set a link's delay and loss, from the context menu or the Tools menu", async ({ swarm, page }) => {
  await swarm.show();
  await swarm.clickOn('machine:node3', 'right');
  await page.getByRole('menuitem', { name: 'More faults' }).click();
  await page.getByRole('menuitem', { name: 'Link quality…' }).click();
  const panel = page.getByRole('region', { name: 'Link quality' });
  const delay = panel.getByRole('slider', { name: 'Delay' });
  await expect(delay).toBeFocused();
  await panel.getByRole('combobox', { name: 'Second node' }).selectOption('node1');
  for (let stops = 0; stops < 8; stops++) await delay.press('ArrowRight');
  const link = async () => (await swarm.snapshot()).links?.find(({ from, to }) => from === 'node3' && to === 'node1');
  await expect.poll(async () => (await link())?.delayMs).toBe(200);
  await expect(delay).toHaveAttribute('aria-valuetext', '200 ms');
  await swarm.terminal('node1').expectText('Link node3 ↔ node1: delay 200 ms');
  await panel.getByRole('slider', { name: 'Loss' }).press('End');
  await expect.poll(async () => (await link())?.loss).toBe(1);
  const direction = panel.getByRole('group', { name: 'From node3 to node1' });
  await direction.getByRole('button', { name: 'Cut' }).click();
  await expect(direction.getByRole('button', { name: 'Restore' })).toBeVisible();
  await panel.getByRole('button', { name: 'Reset' }).click();
  await expect.poll(async () => (await swarm.snapshot()).links).toEqual([]);
  await page.keyboard.press('Escape');
  await expect(panel).toBeHidden();

  await chooseTool(page, 'Link quality…');
  await expect(delay).toBeFocused();
});

test("a node's menu has five actions, and the other faults one level down", async ({ swarm, page }) => {
  await swarm.show();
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

test('the Add service form explains its errors, works by keyboard, and every preset runs', async ({ swarm, page }) => {
  await swarm.show();
  await button(page, 'Add').press('Enter');
  await page.getByRole('menuitem', { name: 'Service' }).press('Enter');
  const form = page.getByRole('dialog', { name: 'Add service' });
  await form.getByLabel('Name').fill('web');
  await form.getByLabel('Published port').fill('80:80');
  await page.keyboard.press('Enter');
  await expect(form.getByRole('alert').locator('p')).toHaveText([
    'The name web is already in use.',
    'web already publishes port 80.',
  ]);
  await expect(form.getByLabel('Name')).toBeFocused();
  expect(await axeFindings(swarm, 'dialog')).toEqual([]);
  await button(page, 'Web server').press('Enter');
  await form.getByLabel('Image').fill('nginx:a:b');
  await page.keyboard.press('Enter');
  await expect(form.getByRole('alert'), "Docker's own error is shown").toContainText('is not a valid repository');
  await page.keyboard.press('Escape');

  for (const preset of ['Web server', 'Cache', 'Agent']) {
    await button(page, 'Add').press('Enter');
    await page.getByRole('menuitem', { name: 'Service' }).press('Enter');
    await button(page, preset).press('Enter');
    await button(page, 'Create service').press('Enter');
    await expect(form).toBeHidden();
  }
  await swarm.advance(30);
  const counts = (await swarm.snapshot()).services.map(({ name, running }) => `${name} ${running}`);
  expect(counts.sort()).toEqual(['agent 5', 'cache 1', 'web 6', 'web2 3']);
});

for (const [place, opener, name] of [
  ['the inspector', /^web\b(?!\.)/, /^Roll back$/],
  ["the service's row", null, /^Roll back web/],
] as const)
  test(`a double click in ${place} rolls back once`, async ({ swarm, page }) => {
    await swarm.show();
    await swarm.run('node1', 'docker service update -d --image nginx:9.9 web');
    await swarm.advance(30);
    if (opener) await page.getByRole('button', { name: opener }).first().click();
    await page.getByRole('button', { name }).first().dblclick({ delay: 40 });
    await swarm.terminal('node1').expectText('docker service rollback');
    await swarm.advance(90);
    expect((await swarm.snapshot()).services).toMatchObject([{ image: 'nginx:1.26', running: 6 }]);
  });

test('a double click in the inspector scales twice, and drains once', async ({ swarm, page }) => {
  await swarm.show();
  await page
    .getByRole('button', { name: /^web\b(?!\.)/ })
    .first()
    .click();
  await button(page, 'Scale up').dblclick();
  await swarm.terminal('node1').expectText('web=8');
  await swarm.selectButton('node4, ').click();
  await button(page, 'Drain').dblclick({ delay: 200 });
  await swarm.advance(10);
  expect((await swarm.snapshot()).nodes.find(({ machine }) => machine === 'node4')?.availability).toBe('drain');
});

const item = (page: Page, name: string) => page.getByRole('menuitem', { name, exact: true });

async function addService(page: Page, preset: string): Promise<void> {
  await button(page, 'Add').click();
  await item(page, 'Service').click();
  await button(page, preset).click();
  await submit(page, 'Create service');
}

/** Chooses from the menu of a service's first task, and returns its node. */
async function act(swarm: WarmPage, service: string, action: string): Promise<string> {
  const { id, machine } = (await swarm.desiredTasks(service)).find(({ slot }) => slot === 1)!;
  await swarm.clickOn(`task:${id}`, 'right');
  await item(swarm.page, action).click();
  return machine!;
}

test('Logs and Shell work in paused time, and without a shell in the image', async ({ swarm }) => {
  const { page } = swarm;
  const screen = page.locator('.xterm-rows').filter({ visible: true });
  await swarm.show();
  await addService(page, 'API');
  await swarm.advance(10);
  const { now } = await swarm.snapshot();
  await act(swarm, 'api', 'Logs');
  await expect(screen).toContainText(/docker logs --tail 20.*Starting up/);
  expect((await swarm.snapshot()).now).toBe(now);

  const node = await act(swarm, 'api', 'Shell');
  await swarm.terminal(node).expectText('nicolaka/netshoot bash');
  await swarm.terminal(node).expectLastLine(/#$/);
  await page.keyboard.type('echo $((6 * 7))x\n');
  await expect(screen).toContainText('42x');
});

const viewport = { width: 1366, height: 650 };

interface Selected {
  /** Clicks the same spot again, this many seconds after the first click by the events' timestamps. */
  clickAfter(seconds: number): Promise<void>;
  isRunning(): Promise<boolean>;
}

/** Clicks web.4 in a wider window, whose shrinking then moves "Kill web.4" under the pointer. */
async function selectTask(swarm: WarmPage): Promise<Selected> {
  const { page } = swarm;
  await swarm.show();
  const { id } = (await swarm.desiredTasks('web')).find(({ slot }) => slot === 4)!;
  const box = (await swarm.stage.getByRole('button', { name: 'Kill web.4' }).boundingBox())!;
  const spot = { x: box.x + box.width / 2, y: box.y + box.height / 2 };
  const nameAtSpot = () =>
    page.evaluate(({ x, y }) => document.elementFromPoint(x, y)?.closest('button')?.ariaLabel, spot);
  let { width } = viewport;
  await expect(async () => {
    width += 30;
    await swarm.resize({ ...viewport, width });
    expect(await nameAtSpot()).toMatch(/^web\.4, /);
  }).toPass({ intervals: [0], timeout: 20_000 });
  const input = await page.context().newCDPSession(page);
  const began = Date.now() / 1000;
  const clickAfter = async (seconds: number): Promise<void> => {
    const press = { ...spot, button: 'left', clickCount: 1, timestamp: began + seconds } as const;
    for (const type of ['mousePressed', 'mouseReleased'] as const)
      await input.send('Input.dispatchMouseEvent', { type, ...press });
  };
  await page.mouse.move(spot.x, spot.y);
  await clickAfter(0);
  await expect(swarm.selected).toHaveText('web.4');
  await swarm.resize(viewport);
  await expect.poll(nameAtSpot).toBe('Kill web.4');
  const isRunning = async (): Promise<boolean> => {
    await swarm.advance(3);
    return (await swarm.desiredTasks('web')).some((task) => task.id === id);
  };
  return { clickAfter, isRunning };
}

test('a second click on a task does not kill it, but a click that insists does', async ({ swarm }) => {
  const { clickAfter, isRunning } = await selectTask(swarm);
  for (const seconds of [5, 5.5]) await clickAfter(seconds);
  expect(await isRunning()).toBe(true);
  await clickAfter(8);
  expect(await isRunning()).toBe(false);
});
