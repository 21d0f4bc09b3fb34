/** The Scheduler view: decisions, the task history and node heartbeats. */
import AxeBuilder from '@axe-core/playwright';
import { expect } from '@playwright/test';
import { expectCleanLayout, laptopSizes, phoneSize } from './support/layout-checks.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { lowStages, resizeStage } from './support/low-stages.ts';
import { deployRealStacks } from './support/real-stacks.ts';
import { test } from './support/swarm-page.ts';

test('the picture follows a lost node, and Next goes through the decision', async ({ swarm }) => {
  const { page, stage } = swarm;
  await swarm.open('./?view=scheduler&start=voting-app&paused');
  const heading = stage.getByRole('heading');
  const node3 = stage.getByRole('group', { name: 'node3' });
  const step = stage.locator('[aria-current=step]');
  await stage.getByText('vote.2', { exact: true }).click();
  await expect(heading).toContainText('Why vote.2 went to');
  await page.keyboard.press('Escape');
  await stage.getByRole('button', { name: 'Kill node3' }).click();
  await expect(heading).toHaveText('How a task gets its node');
  await expect(node3).toContainText(/Powered off.*db\.1.*Leader sees: Ready/);

  await swarm.nextUntilDrawn(stage.getByText('Which node gets db.1?'));
  await expect(step).toContainText('Eligible nodes: 4 of 5');
  await expect(node3).toContainText('Its status is Down.');
  await page.getByRole('button', { name: 'Step forward' }).click();
  await expect(step).toContainText('Rank');
  await page.getByRole('button', { name: 'Step forward' }).click();
  await expect(stage.locator('[data-standing=chosen]').getByText('db.1')).toBeVisible();
  await page.getByRole('button', { name: 'Step back' }).click();
  await expect(step).toContainText('Rank');

  await stage.getByRole('button', { name: /^db \d/ }).click();
  await page.getByRole('menuitemradio', { name: 'vote' }).click();
  await expect(heading).toContainText('Earlier: Why vote.2');
  await expect(node3).toContainText(/Powered off.*Had \d/);
  await stage.getByRole('button', { name: 'Follow the caption' }).click();
  await expect(heading).toHaveText('Which node gets db.1?');
});

for (const start of ['voting-app', '3%2B9'])
  test(`no node moves between the Overview and the Scheduler view in ${start}`, async ({ swarm }) => {
    const { page, stage } = swarm;
    await swarm.open(`./?start=${start}&paused`);
    const boxesIn = async (view: 'Overview' | 'Scheduler') => {
      await swarm.view(view).click();
      await expect(stage.getByRole('region', { name: 'Scheduling decision' })).toHaveCount(
        Number(view === 'Scheduler'),
      );
      await swarm.painted();
      return stage
        .getByRole('group', { name: /^node\d+$/ })
        .evaluateAll((all) => all.map((one) => [one.ariaLabel, one.getBoundingClientRect().toJSON()]));
    };
    for (const isSplit of [false, true]) {
      if (isSplit) await page.evaluate(() => window.swarmscope.fault('partition', 'node2', ['node4']));
      for (const size of [{ width: 1366, height: 650 }, { width: 1920, height: 950 }, phoneSize]) {
        await page.setViewportSize(size);
        await boxesIn('Scheduler');
        const before = await boxesIn('Overview');
        expect(before.length).toBeGreaterThan(4);
        expect(await boxesIn('Scheduler'), `${size.width} px`).toEqual(before);
      }
    }
  });

test('a partition has its wall and its way back, and a decision that is over has its time', async ({ swarm }) => {
  const { page, stage } = swarm;
  await swarm.open('./?view=scheduler&paused');
  await page.evaluate(() => window.swarmscope.fault('partition', 'node1', ['node4']));
  await swarm.advance(70);
  await expect(stage.getByText(/^web\.\d was assigned at \d:\d\d$/)).toBeVisible();
  const restore = page.getByRole('button', { name: 'Restore all links' });
  for (const size of [{ width: 1366, height: 650 }, phoneSize]) {
    await page.setViewportSize(size);
    await expect(stage.locator('[data-island]')).toHaveCount(2);
    await expect(stage.getByRole('region', { name: 'Network faults' })).toContainText('no quorum');
    await expect(restore).toBeVisible();
  }
  await stage.getByRole('button', { name: 'Details' }).click();
  await restore.click();
  await expect(restore).toBeHidden();
});

test('an update goes through the slots two at a time, and failed tasks are replaced @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.view('Scheduler').click();
  await swarm.stage.getByRole('button', { name: 'Details' }).click();
  const lane = (slot: number) => page.getByRole('button', { name: new RegExp(`^web\\.${slot}: `) });
  await expect(lane(6)).toBeVisible();
  await expect(swarm.stage.getByText('This view shows what the managers believe.')).toBeVisible();
  await expect(lane(1)).toHaveAccessibleName(/^web\.1: Running on (node\d); web\.1 \1$/);

  const command = 'docker service update -d --image nginx:1.27 --update-parallelism 2 --update-delay 3s web';
  await page.evaluate((line) => window.swarmscope.run('node1', line), command);
  await swarm.advance(1);
  await swarm.painted();
  const changing = async () => {
    const names = await page
      .getByRole('button', { name: /^web\.\d: / })
      .evaluateAll((all) => all.map((one) => one.ariaLabel));
    // A name lists the slot's tasks, and then the words of its label.
    return names.filter((name) => /; (?!web\.)/.test(name!)).length;
  };
  await expect.poll(changing).toBe(2);
  await swarm.advance(40);
  await swarm.painted();
  await expect(page.getByText('update completed', { exact: true })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Scheduling decision' })).toContainText(/Why web\.\d went to node\d/);

  await lane(3).click();
  await expect(swarm.selected).toContainText('web.3');
  const task = (await swarm.desiredTasks('web')).find(({ slot }) => slot === 3)!;
  await page.evaluate(
    ([host, container]) => window.swarmscope.fault('container-crash', host!, container!, 1),
    [task.machine!, task.containerId!],
  );
  await swarm.advance(12);
  await swarm.painted();
  await expect(lane(3)).toHaveAccessibleName(/Failed on node\d; Running on (node\d); web\.3 \1$/);
});

test('a global service has a lane for each node, and axe finds nothing serious @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await page.evaluate(() =>
    window.swarmscope.run('node1', 'docker service create -d --name agent --mode global redis:7'),
  );
  await swarm.advance(10);
  await page.getByRole('tab', { name: 'Scheduler' }).click();
  await expect(swarm.stage).toContainText('there is nothing to rank');
  expect((await new AxeBuilder({ page }).include('#stage').analyze()).violations).toEqual([]);
  await swarm.stage.getByRole('button', { name: 'Details' }).click();
  await expect(page.getByRole('button', { name: 'node5: Running on node5' })).toBeVisible();
  const { violations } = await new AxeBuilder({ page }).analyze();
  expect(violations.filter(({ impact }) => impact === 'serious' || impact === 'critical').map(({ id }) => id)).toEqual(
    [],
  );
});

test('a task without a suitable node is explained, and the filter narrows services and nodes @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  const letOverlaysArrive = await swarm.holdBack(/\/overlays-[^/]*\.js$/);
  await swarm.open('./?lens=orchestration');
  await swarm.run('node1', 'docker service create -d --name gpu --constraint node.labels.gpu==yes redis:7');
  await swarm.advance(2);
  await page.getByRole('button', { name: 'Filter', exact: true }).click();
  // Keys that are typed before the filter's form has loaded must not be lost.
  await page.keyboard.type('gpu node2');
  await page.keyboard.press('Enter');
  letOverlaysArrive();
  await expect(page.getByRole('button', { name: 'Filter: gpu node2' })).toBeFocused();
  const decision = page.getByRole('region', { name: 'Scheduling decision' });
  await expect(decision).toContainText('Why gpu.1 has no node');
  await expect(decision).toContainText('Eligible nodes: 0 of 5');
  await expect(decision.getByRole('group', { name: /^node/ })).toHaveText([/^node2.*requires node.labels.gpu==yes/]);
  await swarm.stage.getByRole('button', { name: 'Details' }).click();
  await expect(decision.locator('tbody tr')).toHaveText([/^node2Constraints: The task requires node.labels.gpu==yes/]);
  await decision.getByRole('button', { name: 'gpu 0/1' }).click();
  await expect(page.getByRole('menuitemradio')).toHaveText(['gpu']);
});

for (const start of ['voting-app', '10x40']) {
  test(`nothing overlaps or is cut off in ${start} @long`, async ({ swarm }) => {
    await swarm.open(`./?lens=orchestration&start=${start}`);
    await swarm.advance(20);
    await expect(swarm.page.getByRole('region', { name: 'Scheduling decision' })).toContainText('Rank');
    for (const size of [...laptopSizes, phoneSize]) {
      await swarm.page.setViewportSize(size);
      await expectCleanLayout(swarm.page.locator('#stage'), `${size.width} px`, { mayScroll: true });
    }
  });
}

for (const start of ['first-swarm', 'microservices']) {
  test(`a low view shows the whole decision in ${start} @long`, async ({ swarm }) => {
    await swarm.open(`./?lens=orchestration&start=${start}`);
    await swarm.advance(5);
    await expect(swarm.page.getByRole('region', { name: 'Scheduling decision' })).toContainText('Rank');
    for (const { mayScroll, ...size } of lowStages)
      await expectCleanLayout(swarm.page.locator('#stage'), await resizeStage(swarm.page, size), { mayScroll });
  });
}

test('a low view writes the stack of a long name once @long', async ({ swarm }) => {
  test.slow();
  const { page } = swarm;
  await swarm.open('./?lens=orchestration');
  await deployRealStacks(swarm);
  for (const service of ['storefront-frontend', 'synonyms-database']) {
    await swarm.stage.getByRole('button', { name: /^(Service|\S+ \d+\/\d+)$/ }).click();
    await page.getByRole('menuitemradio', { name: service }).click();
    await expect(page.getByRole('heading', { name: new RegExp(`Why ${service}\\.\\d `) })).toBeVisible();
    for (const { mayScroll, ...size } of lowStages) {
      const name = await resizeStage(page, size);
      await expectCleanLayout(page.locator('#stage'), `${service} at ${name}`, { mayScroll });
    }
  }
});

const CHOOSING_LESSON = `---
title: Two services
view: scheduler
cluster: { managers: 1, workers: 1 }
---

~~~setup
node1: docker service create -d --name big --replicas 3 --reserve-memory 15G nginx
node1: docker service create --name web nginx
~~~

## History

~~~step
draw: [slot web]
~~~

One task.

## Reservations

~~~step
spotlight: [big]
panels: [terminal, reservations]
~~~

Two of three fit.
`.replaceAll('~', '`');

test("a lesson's step chooses the service, and keeps its history in sight @long", async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await lesson.openOwn(CHOOSING_LESSON);
  await swarm.advance(90);
  const decision = swarm.stage.getByRole('region', { name: 'Scheduling decision' });
  await expect(swarm.stage.getByRole('region', { name: 'Task history of web' })).toContainText(/1:20.*Created/);
  await expect(decision.getByRole('table')).toBeHidden();
  await lesson.next.click();
  await expect(decision).toContainText('insufficient resources');
  await expect(swarm.stage.getByRole('row', { name: /^Pending big\.\d/ })).toBeVisible();
  await expect(swarm.stage.locator('[data-hint^="big."][data-hint$=": 15 GiB"]')).toHaveCount(3);
});
