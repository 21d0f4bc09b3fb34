/** The Overview: everything is in sight at every size, and what it draws is what the engine did. */
import AxeBuilder from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { expectCleanLayout, laptopSizes, phoneSize } from './support/layout-checks.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const picture = (swarm: SwarmPage) => swarm.stage.locator('.wired');
const button = (swarm: SwarmPage, name: string) => swarm.stage.getByRole('button', { name, exact: true });
const flights = (swarm: SwarmPage, kind: string) => swarm.stage.locator(`[data-flight="${kind}"]`);

/** Advances to the instant at which the first RequestVote is on its way. */
async function advanceToVoteRequest(swarm: SwarmPage) {
  await swarm.page.evaluate(async () => {
    const { time, snapshot } = window.swarmscope;
    const { machines, now } = await snapshot();
    const timeouts = machines.flatMap(({ power, raft }) =>
      power && raft ? [raft.electionTimerStarted + raft.electionTimeout] : [],
    );
    await time.advance((Math.min(...timeouts) - now - 100) / 1e6);
    for (let step = 0; step < 200; step++) {
      await time.advance(0.00005);
      if ((await snapshot()).messages.some(({ kind }) => kind === 'raft.vote-request')) return;
    }
    throw new Error('no manager asked for votes');
  });
  await swarm.painted();
}

for (const start of ['voting-app', '10x40']) {
  test(`every node and task of ${start} has a Kill button, and real fonts fit at every size @long`, async ({
    swarm,
  }) => {
    await swarm.open(`./?start=${encodeURIComponent(start)}`);
    const { machines } = await swarm.snapshot();
    const names = [
      ...machines.map(({ name }) => name),
      ...(await swarm.desiredTasks()).map(({ serviceName, slot }) => `${serviceName}.${slot}`),
    ];
    for (const size of [...laptopSizes, phoneSize]) {
      await swarm.page.setViewportSize(size);
      await swarm.painted();
      const situation = `${start} at ${size.width}x${size.height}`;
      const labels = await picture(swarm)
        .locator('[data-control="faults"]')
        .evaluateAll((all) => all.map((one) => one.ariaLabel));
      expect(labels.sort(), situation).toEqual(names.map((name) => `Kill ${name}`).sort());
      await expectCleanLayout(picture(swarm), situation);
    }
  });
}

test('ten nodes with forty tasks fit the smallest laptop while their leader is replaced @long', async ({ swarm }) => {
  await swarm.page.setViewportSize(laptopSizes[0]);
  await swarm.open('./?start=10x40');
  await button(swarm, 'Kill node1').click();
  await expect(button(swarm, 'Start node1')).toBeVisible();
  for (const seconds of [6, 20, 30]) {
    await swarm.advance(seconds);
    await expectCleanLayout(picture(swarm), `after ${seconds} s more`);
  }
  await expect(picture(swarm).getByRole('button', { name: /^Kill web/ })).toHaveCount(40);
  const { violations } = await new AxeBuilder({ page: swarm.page }).include('.wired').analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
});

test('killing the leader shows timers, votes, the new leader and the replaced tasks @medium', async ({ swarm }) => {
  await swarm.open();
  await expect(swarm.raftTitle).toHaveText('Raft: 3 of 3 managers, quorum 2, term 2');
  const lost = (await swarm.tasksShown()).node1!.map((tile) => tile.split(',')[0]!);
  await button(swarm, 'Kill node1').click();
  await expect(swarm.card('node1')).toContainText('Powered off');
  await swarm.advance(4);
  expect((await swarm.tasksShown()).node1).toEqual(lost.map((name) => `${name}, Stopped`));
  await expect(swarm.raftTitle).toContainText('no leader');
  await expect(swarm.card('node2')).toContainText(/Election in \d+\ss/);
  await expect(swarm.stage.locator('[data-raft-link][data-broken]')).toHaveCount(2);

  await advanceToVoteRequest(swarm);
  await expect(swarm.stage.locator('[data-tone="candidate"]')).toContainText('1 vote, needs 2');
  await expect(flights(swarm, 'vote').filter({ hasText: 'RequestVote, term 3' }).first()).toBeVisible();

  await swarm.advance(1);
  await expect(swarm.card(await swarm.leader())).toContainText('Leader');
  await expect(swarm.card('node5')).toContainText('Unknown: reconnecting');
  await expect(picture(swarm).locator('[data-belief]'), 'only of the dead node').toHaveAttribute(
    'data-belief',
    'node1',
  );
  await swarm.advance(45);
  await expect(swarm.card('node1')).toContainText('Marked Down');
  for (const name of lost) {
    const { machine } = (await swarm.desiredTasks()).find(({ slot }) => `web.${slot}` === name)!;
    expect((await swarm.tasksShown()).node1).toContain(`${name}, Replaced on ${machine}`);
    await expect(swarm.card(machine!).getByRole('button', { name: `Kill ${name}` })).toBeVisible();
  }

  await button(swarm, 'Start node1').click();
  await expect(button(swarm, 'Kill node1')).toBeVisible();
  await swarm.advance(30);
  await expect(swarm.card('node1')).toHaveText(/^node1ManagerKill$/);
});

test('the requests on screen are real ones, and stand still while time is paused @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.advance(4.2);
  const drawn = await flights(swarm, 'request').evaluateAll((all) =>
    all.map(({ dataset }) => `${dataset.from} ${dataset.to}`),
  );
  const real = (await swarm.snapshot()).network!.requests!.map(({ entry, server }) => `${entry} ${server?.container}`);
  expect(drawn.length).toBeGreaterThan(0);
  expect(real).toEqual(expect.arrayContaining(drawn));
  const before = await swarm.pixels();
  await swarm.painted();
  expect(await swarm.pixels()).toBe(before);

  const moving = () =>
    swarm.stage.evaluate(
      (stage) => [...stage.querySelectorAll('[data-flight]')].flatMap((one) => one.getAnimations()).length,
    );
  await swarm.page.evaluate(() => window.swarmscope.time.play());
  await expect.poll(moving).toBeGreaterThan(0);
  await swarm.page.evaluate(() => window.swarmscope.time.pause());
  expect(await moving()).toBe(0);
});

test('with reduced motion, a typed request shows its route, and a failure says why @long', async ({ swarm }) => {
  await swarm.page.emulateMedia({ reducedMotion: 'reduce' });
  await swarm.open('./?start=3%2B2');
  await swarm.run('node1', 'docker service create --name web -p 80:80 nginx');
  await swarm.run('node4', 'curl -s node5/hello');
  await swarm.painted();
  await expect(flights(swarm, 'request')).toContainText('GET /hello → web.1');
  await expect(flights(swarm, 'request')).toHaveAttribute('data-from', 'node5');
  await expect(swarm.stage.locator('.overview-trail')).toHaveCount(1);
  await swarm.advance(5);
  await swarm.run('node4', 'curl -s node5:81');
  await expect(flights(swarm, 'request')).toHaveText('✕ refused');
});

test('tasks without a node, partitions and the filter show in the picture @long', async ({ swarm }) => {
  await swarm.open();
  await swarm.run('node1', 'docker service create -d --name gpu --replicas 2 --constraint node.labels.gpu==yes nginx');
  await swarm.page.evaluate(() => window.swarmscope.fault('partition', 'node4', 'node5'));
  await swarm.advance(30);
  await expect(swarm.stage.getByRole('group', { name: '2 tasks without a node' })).toContainText('no suitable node');
  await expect(swarm.stage.locator('[data-island]').last()).toHaveAttribute('data-island', /node5/);
  expect((await swarm.tasksShown()).node5).toEqual([expect.stringMatching(/, Still running$/)]);
  await expectCleanLayout(picture(swarm), 'a partition and pending tasks');

  await swarm.stage.getByRole('button', { name: 'Filter' }).click();
  await swarm.page.getByRole('textbox', { name: 'Filter by name, label or stack' }).fill('node2');
  await expect(swarm.stage.locator('[data-node]')).toHaveCount(1);
});

test('a blank cluster says how to begin, and a large one keeps the sidebar beside the map @long', async ({ swarm }) => {
  await swarm.open('./?start=blank');
  await expect(swarm.card('node2')).toContainText('Not in a swarm');
  await swarm.run('node1', (await picture(swarm).locator('code').textContent())!);
  await swarm.advance(2);
  await expect(swarm.card('node1')).toContainText('Leader');
  await swarm.page.evaluate(() => window.swarmscope.load('30x300'));
  await expect(swarm.map).toBeVisible();
  await expect(button(swarm, 'Add')).toBeVisible();
});
