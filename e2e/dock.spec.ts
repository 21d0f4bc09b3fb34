/** The dock rises over the stage for a listing and sinks for a story, and typing always reaches the terminal. */
import { expect } from '@playwright/test';
import { type SwarmPage, test } from './support/swarm-page.ts';

test.use({ viewport: { width: 1366, height: 650 } });

const button = ({ page }: SwarmPage, name: string) => page.getByRole('button', { name, exact: true });
const rows = (swarm: SwarmPage, host = 'node1') => swarm.terminal(host).box.locator('.xterm-rows > div').count();
const expectDock = ({ dock }: SwarmPage, state: string, message?: string) =>
  expect(dock, message).toHaveAttribute('data-dock', state);

async function listTasks(swarm: SwarmPage): Promise<void> {
  await swarm.terminal('node1').enter('docker service ps web | head -7');
  await swarm.advance(1);
  await swarm.terminal('node1').expectText(/head -7\nID +NAME.*(\n.*web.*){6}\n.*\$$/);
}

test('a listing raises the terminal, and a story, Escape or a click on the picture lowers it', async ({ swarm }) => {
  const terminal = swarm.terminal('node1');
  await swarm.open();
  await terminal.waitForPrompt();
  const stage = await swarm.stage.boundingBox();
  await terminal.enter('pwd');
  await terminal.expectText('/home/docker');
  await expectDock(swarm, 'low');

  await listTasks(swarm);
  expect(await rows(swarm), 'it covers no more than it has to').toBe(9);
  expect(await swarm.stage.boundingBox()).toEqual(stage);
  await terminal.enter('docker service scale web=9');
  await swarm.advance(0.5);
  await expectDock(swarm, 'low');
  await swarm.advance(30);
  await terminal.expectText('converged');
  await expectDock(swarm, 'low', 'the progress display does not raise it');

  await listTasks(swarm);
  await swarm.page.keyboard.press('Escape');
  await expectDock(swarm, 'low');
  await listTasks(swarm);
  await swarm.stage.click({ position: { x: 1100, y: 10 } });
  await expectDock(swarm, 'low');
});

test('choosing a view or a tool lowers the terminal, which would cover it @long', async ({ swarm, page }) => {
  await swarm.open();
  await listTasks(swarm);
  await expectDock(swarm, 'raised');
  await page.getByRole('tab', { name: 'Raft', exact: true }).click();
  await expectDock(swarm, 'low');

  await listTasks(swarm);
  await expectDock(swarm, 'raised');
  await button(swarm, 'Faults').click();
  await page.getByRole('menuitem', { name: /^Partition/ }).click();
  await expectDock(swarm, 'low');
});

test("Compose's progress display gets its rows beforehand @long", async ({ swarm }) => {
  await swarm.open();
  await swarm.run('node1', 'echo "services: { a: &a { image: nginx:1.26 }, b: *a, c: *a, d: *a }" > compose.yaml');
  await swarm.terminal('node1').enter('docker compose up -d');
  await expect.poll(() => rows(swarm)).toBeGreaterThanOrEqual(13);
  await swarm.advance(30);
  await swarm.terminal('node1').expectText(/(Container .* Started.*\n.*){4}/);
});

test('every kind of story lowers the terminal @long', async ({ swarm }) => {
  await swarm.open();
  for (const command of [
    'docker service scale -d web=7',
    'docker service scale -d web=8',
    'docker service create -d --name db redis',
    'docker service update -d --force web',
    'docker node update --availability drain node4',
    'docker-machine kill node5',
    'docker-machine start node5',
    'docker-machine kill node1',
  ]) {
    await swarm.raiseTerminal();
    await swarm.terminal('node1').enter(command);
    for (const seconds of [0.1, 0.4, 1]) await swarm.advance(seconds);
    await expectDock(swarm, 'low', command);
    if (command.includes('start')) await swarm.advance(60);
  }
});

test("the engine's own stories and scrubbing move nothing @long", async ({ swarm }) => {
  await swarm.open();
  await swarm.terminal('node1').enter('docker service create -d --name brief alpine sleep 20');
  await swarm.advance(15);
  await listTasks(swarm);
  await swarm.advanceUntil('the task exits', ({ story }) => story?.steps.includes('task-fails') ?? false);
  await expectDock(swarm, 'raised');
  for (const key of ['Home', 'ArrowRight', 'End']) {
    await swarm.timeBar.getByRole('slider', { name: 'Playhead' }).press(key);
    await swarm.painted();
    await expectDock(swarm, 'raised');
  }
});

test('a second click follows its control, and never presses another one @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const input = await page.context().newCDPSession(page);
  /** The clicks carry their own times, which a busy machine cannot stretch. */
  const clickTwice = async (name: string): Promise<void> => {
    const box = (await button(swarm, name).boundingBox())!;
    const click = { x: box.x + box.width / 2, y: box.y + box.height / 2, button: 'left', clickCount: 1 } as const;
    const now = Date.now() / 1000;
    for (const timestamp of [now, now + 0.7]) {
      for (const type of ['mousePressed', 'mouseReleased'] as const)
        await input.send('Input.dispatchMouseEvent', { ...click, type, timestamp });
      await swarm.painted();
    }
  };
  await clickTwice('History');
  await expect(button(swarm, 'History')).toHaveAttribute('aria-expanded', 'false');
  await swarm.raiseTerminal();
  await clickTwice('More room for the picture');
  await expect(button(swarm, 'More room for the terminal')).toBeFocused();
  await expect(swarm.inspector).toBeHidden();
});

test('the place of the divider is remembered @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const divider = page.getByRole('separator', { name: 'Height of the terminal' });
  await divider.hover();
  await page.mouse.down();
  await page.mouse.move(600, 400);
  await page.mouse.up();
  const height = await divider.getAttribute('aria-valuenow');
  await swarm.open();
  await expect(divider).toHaveAttribute('aria-valuenow', height!);
  await button(swarm, 'Kill node5').click();
  await swarm.advance(1);
  await expect(divider, 'a story leaves it there').toHaveAttribute('aria-valuenow', height!);
});

for (const [where, address] of [
  ['on its own', './'],
  ['in a lesson', './?lesson=leader-dies'],
]) {
  test(`service ps shows its header and ten unwrapped rows ${where} @long`, async ({ swarm }) => {
    const name = 'production-webshop-europe_orders';
    await swarm.open(address);
    await swarm.run('node1', `docker service create -d --replicas 2 --name ${name} postgres`);
    await swarm.advance(90);
    const terminal = await swarm.openTerminal('node1');
    await terminal.enter(`docker service ps ${name} | head -11`);
    await swarm.advance(1);
    await terminal.waitForPrompt();
    const table = (await terminal.lines()).slice(-12, -1);
    expect(table[0]).toMatch(/^ID .* ERROR +PORTS$/);
    for (const row of table.slice(1)) expect(row).toMatch(/^\w{12} .*_orders\.\d .* ago/);
    await expect(terminal.box.locator('.xterm-rows')).toHaveCSS('font-variant-ligatures', 'none');
  });
}

test('the Browser is a tab, and can stand beside the terminal @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  const picture = await swarm.stage.boundingBox();
  await swarm.openBrowser();
  await expect(page.getByRole('heading', { name: 'Load generator' })).toBeVisible();
  await expect(terminal.box).toBeHidden();
  await button(swarm, 'Beside the terminal').click();
  await expect(terminal.box).toBeVisible();
  expect(await swarm.stage.boundingBox()).toEqual(picture);
});

test('a command stays in sight once its line has scrolled out @long', async ({ swarm, page }) => {
  const pinned = page.locator('[data-pinned-command]');
  await swarm.open();
  const terminal = swarm.terminal('node1');
  await terminal.enter('pwd');
  await terminal.expectText('/home');
  await expect(pinned).toBeHidden();
  await terminal.enter('docker service inspect web');
  await expect(pinned).toContainText('node1 $ docker service inspect web');
});

test('a command typed after a click goes to the terminal, and presses nothing @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await button(swarm, 'Kill the leader').click();
  await swarm.advance(30);
  await page.keyboard.type('docker service scale -d web=7\n');
  await swarm.advance(2);
  await swarm.terminal('node2').expectText('web scaled to 7');
  expect((await swarm.snapshot()).machines.filter(({ power }) => !power)).toHaveLength(1);
  await expect(button(swarm, 'Exit presentation mode')).toHaveCount(0);
});

test('no key is lost while the terminal is still loading @long', async ({ swarm }) => {
  const letArrive = await swarm.holdBack(/\/xterm-view-[^/]*\.js$/);
  await swarm.open();
  await button(swarm, 'Kill node5').focus();
  await swarm.page.keyboard.type('echo a != b\n');
  letArrive();
  await swarm.terminal('node1').expectText('\na != b');
  expect((await swarm.machine('node5')).power).toBe(true);
});

test('when the focused control disappears, a harmless neighbour gets the focus @long', async ({ swarm }) => {
  await swarm.open();
  await button(swarm, 'Kill node4').click();
  await swarm.advance(60);
  await swarm.page.evaluate(() => window.swarmscope.fault('power-on', 'node4'));
  await swarm.advance(0.5);
  await button(swarm, 'Step by step').press('Shift');
  await swarm.advance(60);
  const focused = swarm.page.getByRole('main').locator(':focus');
  await expect(focused).toHaveCount(1);
  await expect(focused).not.toHaveAccessibleName(/^Kill/);
});

test('at 150 % zoom, the raised terminal has ten rows @long', async ({ swarm }) => {
  await swarm.page.setViewportSize({ width: 911, height: 433 });
  await swarm.open();
  await swarm.openTerminal('node1');
  await expect.poll(() => rows(swarm)).toBeGreaterThanOrEqual(10);
  expect((await swarm.stage.boundingBox())!.height).toBeGreaterThanOrEqual(190);
});
