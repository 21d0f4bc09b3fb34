import { axeFindings, seriousFindings } from '../support/axe.ts';
import { expectCleanLayout, laptopSizes, phoneSize } from '../support/layout-checks.ts';
import { button, expect, test, type WarmPage } from './warm-page.ts';

const picture = (swarm: WarmPage) => swarm.stage.locator('.wired');

test('every node and task of the voting app has a Kill button, and real fonts fit at every size', async ({ swarm }) => {
  await swarm.show({ start: 'voting-app' });
  const { machines } = await swarm.snapshot();
  const names = [
    ...machines.map(({ name }) => name),
    ...(await swarm.desiredTasks()).map(({ serviceName, slot }) => `${serviceName}.${slot}`),
  ];
  for (const size of [...laptopSizes, phoneSize]) {
    await swarm.resize(size);
    const situation = `${size.width}x${size.height}`;
    const labels = await picture(swarm)
      .locator('[data-control="faults"]')
      .evaluateAll((all) => all.map((one) => one.ariaLabel));
    expect(labels.sort(), situation).toEqual(names.map((name) => `Kill ${name}`).sort());
    await expectCleanLayout(picture(swarm), situation);
  }
});

test('ten nodes with forty tasks fit the smallest laptop while their leader is replaced', async ({ swarm }) => {
  await swarm.show({ start: '10x40', size: laptopSizes[0] });
  await button(swarm.stage, 'Kill node1').click();
  await expect(button(swarm.stage, 'Start node1')).toBeVisible();
  for (const seconds of [6, 20, 30]) {
    await swarm.advance(seconds);
    await expectCleanLayout(picture(swarm), `after ${seconds} s more`);
  }
  await expect(picture(swarm).getByRole('button', { name: /^Kill web/ })).toHaveCount(40);
  expect(await axeFindings(swarm, '.wired')).toEqual([]);
});

test('tasks without a node, partitions and the filter show in the picture', async ({ swarm }) => {
  await swarm.show();
  await swarm.run('node1', 'docker service create -d --name gpu --replicas 2 --constraint node.labels.gpu==yes nginx');
  await swarm.fault('partition', 'node4', 'node5');
  await swarm.advance(30);
  await expect(swarm.stage.getByRole('group', { name: '2 tasks without a node' })).toContainText('no suitable node');
  await expect(swarm.stage.locator('[data-island]').last()).toHaveAttribute('data-island', /node5/);
  expect((await swarm.tasksShown()).node5).toEqual([expect.stringMatching(/, Still running$/)]);
  await expectCleanLayout(picture(swarm), 'a partition and pending tasks');

  await swarm.stage.getByRole('button', { name: 'Filter' }).click();
  await swarm.page.getByRole('textbox', { name: 'Filter by name, label or stack' }).fill('node2');
  await expect(swarm.stage.locator('[data-node]')).toHaveCount(1);
});

const packet = (swarm: WarmPage) => swarm.stage.locator('[data-followed-packet]');

const press = (swarm: WarmPage, name: string | RegExp) => swarm.page.getByRole('button', { name }).first().click();

async function send(swarm: WarmPage, start: string, command: string, size?: typeof phoneSize) {
  await swarm.show({ start, size });
  await swarm.advance(10);
  await swarm.run('node1', command);
  await swarm.advance(1.5);
}

async function followPaused(swarm: WarmPage) {
  await press(swarm, 'Follow this request');
  await expect(packet(swarm)).toBeVisible();
  await swarm.page.keyboard.press('PageUp');
  await swarm.painted();
}

async function stepUntil(swarm: WarmPage, selector: string) {
  while ((await swarm.stage.locator(selector).count()) === 0) {
    await expect(packet(swarm)).toBeInViewport({ ratio: 0.99 });
    await swarm.page.keyboard.press('PageDown');
    await swarm.painted();
  }
}

test('a followed vote fades the control plane and hides the Browser, and brings them back', async ({ swarm, page }) => {
  await send(swarm, 'voting-app', 'curl -d vote=a node2');
  await swarm.openBrowser();
  const browser = page.getByRole('region', { name: 'Browser window' });
  await followPaused(swarm);
  await expect(browser).toBeHidden();
  await expect(swarm.stage.locator('[data-flight]')).toHaveCount(0);
  const arcs = swarm.stage.locator('.overview-arcs');
  await expect(arcs).not.toHaveCSS('opacity', '1');

  await stepUntil(swarm, '[data-followed-packet="send"]:has-text("redis.1")');
  await expect(swarm.stage.locator('[data-highlight="subject"] b')).toHaveText([/vote|redis/, /vote|redis/]);
  await expect(swarm.stage.locator('.wired-network[data-involved]')).toHaveText('frontend');
  expect(await seriousFindings(swarm, '#stage')).toEqual([]);
  await packet(swarm).click();
  await expect(page.getByRole('dialog')).toContainText('After this step');
  await page.keyboard.press('Escape');

  await press(swarm, 'Back to now');
  await expect(browser).toBeVisible();
  await expect(arcs).toHaveCSS('opacity', '1');
});

/** Asserts that no card changes its place from just after the action until `seconds` later. */
async function expectStill(swarm: WarmPage, seconds: number): Promise<void> {
  const places = new Map<string, Set<string>>();
  await swarm.advance(0.1);
  for (let passed = 0; passed < seconds; passed += 1.5) {
    await swarm.painted();
    const found = await swarm.stage.locator('[data-node]').evaluateAll((all) =>
      all.map((one): [string, string] => {
        const { x, y, width, height } = one.getBoundingClientRect();
        return [one.getAttribute('data-ref')!, [x, y, width, height].join()];
      }),
    );
    for (const [ref, place] of found) places.set(ref, (places.get(ref) ?? new Set<string>()).add(place));
    await swarm.advance(1.5);
  }
  expect(places.size).toBe((await swarm.snapshot()).machines.length);
  expect([...places].filter(([, seen]) => seen.size > 1)).toEqual([]);
}

test('the voting app holds still after node3 is killed', async ({ swarm }) => {
  await swarm.show({ start: 'voting-app', clients: 'visitors' });
  await button(swarm.stage, 'Kill node3').click();
  await expect(swarm.stage).toContainText('Powered off');
  await expectStill(swarm, 60);
});

test('a selected task shows its connections, which break with their node and follow the time bar', async ({
  swarm,
  page,
}) => {
  await swarm.show({ start: 'voting-app', clients: 'visitors' });
  const tasks = await swarm.desiredTasks();
  const [worker, db] = ['worker', 'db'].map((name) => tasks.find(({ serviceName }) => serviceName.endsWith(name))!);
  const labels = swarm.stage.getByRole('list', { name: 'Connections of the selection' }).getByRole('listitem');
  await swarm.advance(3);
  const { now } = await swarm.snapshot();
  await swarm.clickOn(`task:${worker!.id}`);
  await expect(labels).toHaveText(['1 connection', '1 connection']);
  await expect(swarm.inspector).toContainText(/1 to \S*db\.1, /);
  await swarm.fault('power-off', db!.machine!);
  await swarm.advance(3);
  await expect(labels.filter({ hasText: /^1 broken connection, resends in \d s$/ })).toBeVisible();
  await expect(swarm.inspector).toContainText('other end gone');
  await page.evaluate((seconds) => window.swarmscope.time.look(seconds), now / 1e6 - 1);
  await expect(labels).toHaveText(['1 connection', '1 connection']);
});

const openSessions = (swarm, leader) => swarm.drawn('session', `[data-state="open"][data-to="${leader}"]`);

test('a dead worker misses heartbeats, and the leader sends a new task to the node that ranks first', async ({
  swarm,
}) => {
  await swarm.show();
  await expect(openSessions(swarm, 'node1')).toHaveCount(4);
  await expect(swarm.drawn('assignment')).toHaveCount(0);
  await expect(swarm.drawn('ranking')).toHaveCount(0);
  await swarm.stepUntilDrawn(swarm.drawn('node-heartbeat', '[data-from="node5"][data-to="node1"]'), 0.5);

  const { slot } = (await swarm.desiredTasks()).find(({ machine }) => machine === 'node5');
  await swarm.page.getByRole('button', { name: 'Kill node5', exact: true }).click();
  await expect(swarm.card('node5')).toContainText('Powered off');
  await swarm.advance(11.5);
  await expect(swarm.drawn('session', '[data-state="broken"]')).toHaveAttribute('data-from', 'node5');
  await expect(swarm.stage.getByRole('img', { name: 'node5 has missed 2 of 3 heartbeats' })).toBeVisible();
  await expect(swarm.drawn('slot', '[data-state="empty"]')).toHaveAttribute('data-slot', String(slot));

  const assignment = swarm.drawn('assignment', '[data-flight]');
  await swarm.nextUntilDrawn(swarm.drawn('ranking', '[data-verdict="chosen"]').filter({ hasText: `web.${slot}` }));
  const decidedAt = (await swarm.snapshot()).now / 1e6;
  await swarm.nextUntilDrawn(assignment);
  const { machine } = (await swarm.snapshot()).tasks.find((task) => task.slot === slot && !task.successor);
  await expect(swarm.drawn('assignment', `[data-flight][data-from="node1"][data-to="${machine}"]`)).toContainText(
    `new web.${slot}`,
  );
  await expect(swarm.drawn('ranking'), 'the badges give way to the message').toHaveCount(0);
  await swarm.advance(0.5);
  const winner = swarm.drawn('ranking', '[data-verdict="chosen"]');
  await expect(winner).toHaveAttribute('data-of', machine);
  await expect(swarm.drawn('ranking', '[data-of="node1"]')).toHaveText('2 tasks of web');
  await expect(swarm.drawn('ranking', '[data-verdict="rejected"]')).toHaveText(['Down']);
  await expect(swarm.drawn('slot', '[data-state="starting"]')).toHaveAttribute('data-slot', String(slot));

  await swarm.advance(7);
  await expect(swarm.drawn('slot', '[data-state="running"]')).toHaveCount(6);
  await expect(swarm.drawn('ranking')).toHaveCount(0);
  await swarm.page.evaluate((seconds) => window.swarmscope.time.look(seconds), decidedAt);
  await expect(winner).toHaveAttribute('data-of', machine);
});

const DATABASE =
  'docker service create -d --name db -e POSTGRES_PASSWORD=example --constraint node.role==worker --mount src=data,dst=/var/lib/postgresql/data';

const RACKS = 'for i in 1 2 3 4; do docker node update --label-add rack=r$((i % 2)) node$i; done';

const on = (swarm, node, name) => swarm.card(node).locator(`[data-drawing="${name}"]`);

const hostOf = async (swarm, service) => (await swarm.desiredTasks(service))[0].machine;

async function chooseTool(page, name) {
  await page.getByRole('button', { name: 'Tools' }).click();
  await page.getByRole('menuitemcheckbox', { name }).press('Enter');
}

test('a full volume stays behind, and a secret comes and goes with its task', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.run('node1', `echo x | docker secret create pass -; ${DATABASE} --secret pass postgres:15`);
  await swarm.nextUntilDrawn(swarm.drawn('assignment', '[data-secret]'));
  await swarm.advance(20);
  const first = await hostOf(swarm, 'db');
  await expect(swarm.drawn('secret')).toHaveCount(1);
  await expect(on(swarm, first, 'secret')).toHaveText('pass');
  const sql = "create table a (b text); insert into a values ('x'), ('y')";
  await swarm.run(first, `docker exec $(docker ps -qf name=db) psql -U postgres -c "${sql}"`);
  await swarm.advance(1);
  const before = (await swarm.snapshot()).now / 1e6 - 0.5;

  await swarm.run('node1', `docker node update --availability drain ${first}`);
  await swarm.stepUntilDrawn(swarm.drawn('secret', '[data-state="gone"]'));
  await swarm.advance(20);
  const second = await hostOf(swarm, 'db');
  await expect(on(swarm, first, 'secret')).toHaveCount(0);
  await expect(on(swarm, first, 'volume')).toHaveAttribute('data-fill', 'full');
  await expect(on(swarm, first, 'volume')).toContainText('left behind, 2 rows');
  await expect(on(swarm, second, 'volume')).toHaveAttribute('data-fill', 'none');
  await page.evaluate((seconds) => window.swarmscope.time.look(seconds), before);
  await expect(swarm.drawn('volume')).toHaveText(['data2 rows']);
});

test('a label frames its nodes, and one button kills a frame', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.run('node1', RACKS);
  await chooseTool(page, 'Frame the nodes by rack');
  await expect(swarm.drawn('zone')).toContainText(['rack=r02 nodes, 2 tasks', 'rack=r12 nodes, 3 tasks']);
  const off = async () => (await swarm.snapshot()).machines.filter(({ power }) => !power).map(({ name }) => name);
  await page.getByRole('button', { name: 'Kill all nodes with rack=r0' }).click();
  await expect.poll(off).toEqual(['node2', 'node4']);
  await expect(swarm.drawn('zone').first()).toContainText('0 of 2 up, 0 tasks');
  await page.getByRole('button', { name: 'Start all nodes with rack=r0' }).click();
  await expect.poll(off).toEqual([]);
});

test('all of them at once keep the layout clean', async ({ swarm, page }) => {
  await swarm.show();
  await swarm.run('node1', `${RACKS}; ${DATABASE} --health-cmd true --health-interval 2s postgres:15`);
  await swarm.advance(20);
  await chooseTool(page, 'Frame the nodes by rack');
  await chooseTool(page, 'Show certificates');
  await chooseTool(page, 'Look inside the leader');
  for (const size of [...laptopSizes, phoneSize]) {
    await swarm.resize(size);
    await expect(swarm.drawn('certificate')).toHaveCount(5);
    await expectCleanLayout(swarm.stage, `${size.width} wide`, { mayScroll: true });
  }
});

const list = (swarm) => swarm.stage.locator('[data-drawing="backends"]');

const listed = (swarm) =>
  list(swarm).getByRole('list', { name: 'Backends in round-robin order' }).locator('[data-task]');

const outside = (swarm) => list(swarm).getByRole('list', { name: 'Tasks that are not in the list' });

const port = (swarm, node) => swarm.stage.locator(`[data-ports="${node}"]`);

const balancerOn = ({ network }, node) => network.balancers.find(({ machine }) => machine === node);

const boxes = (locator) => locator.evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));

async function expectEnginesList(swarm, node) {
  const snapshot = await swarm.snapshot();
  const { key, destinations } = balancerOn(snapshot, node);
  const { sent, failed, last } = snapshot.network.pointers.find(({ balancer }) => balancer === key);
  await expect(listed(swarm)).toHaveCount(destinations.length);
  for (const [at, { task, endpoint }] of destinations.entries()) {
    const row = listed(swarm).nth(at);
    await expect(row).toHaveAttribute('data-task', task);
    await expect(
      row.getByRole('img', { name: new RegExp(`^${sent[at]} connections?, ${failed?.[at] ?? 0} failed`) }),
    ).toBeVisible();
    if (endpoint === last) await expect(listed(swarm).nth((at + 1) % destinations.length)).toHaveAttribute('data-next');
  }
}

test('a port opens into its list, which keeps a dead task until gossip removes it', async ({ swarm }) => {
  await swarm.show();
  await swarm.advance(10);
  await expect(list(swarm)).toHaveCount(0);
  await port(swarm, 'node2').press('Enter');
  await expectEnginesList(swarm, 'node2');

  const { id } = (await swarm.desiredTasks()).find(({ machine }) => machine === 'node5');
  await swarm.fault('power-off', 'node5');
  await swarm.advance(1);
  const before = (await swarm.snapshot()).now / 1e6;
  await expect(list(swarm).locator('[data-state="dead"]')).toHaveAttribute('data-task', id);
  await swarm.advanceUntil('node2 drops it', (snapshot) => balancerOn(snapshot, 'node2').destinations.length === 5);
  await expect(outside(swarm).locator('[data-drawing="gossip"]')).toHaveText('gossip: node5 failed');
  await expectEnginesList(swarm, 'node2');

  await swarm.page.evaluate((seconds) => window.swarmscope.time.look(seconds), before);
  await expect(list(swarm).locator('[data-drawing="gossip"]')).toHaveCount(0);
  await expectEnginesList(swarm, 'node2');
  await list(swarm).getByRole('button', { name: 'Close' }).press('Enter');
  await expect(list(swarm)).toHaveCount(0);
  await expect(port(swarm, 'node2')).toBeFocused();
});

test('with the terminal raised, repeated requests open the list, and then no Kill button moves by itself', async ({
  swarm,
}) => {
  await swarm.show({ clients: false });
  await swarm.advance(6);
  await swarm.raiseTerminal();
  const buttons = swarm.stage.getByRole('button', { name: /^Kill/ });
  await swarm.run('node3', 'for i in 1 2 3; do curl -s localhost; done');
  await expect(list(swarm)).toHaveAttribute('data-of', 'node3');
  await expect(listed(swarm)).toContainText(['#1', '#2', '#3']);
  const before = await boxes(buttons);
  await swarm.advance(90);
  expect(await boxes(buttons)).toEqual(before);
  await list(swarm).getByRole('button', { name: 'Close' }).press('Enter');
  await swarm.advance(1);
  await expect(list(swarm)).toHaveCount(0);
});
