import { expectCleanLayout, phoneSize } from '../support/layout-checks.ts';
import { lowStages, resizeStage } from '../support/low-stages.ts';
import { expect, test } from './warm-page.ts';

test('the picture follows a lost node, and Next goes through the decision', async ({ swarm }) => {
  const { page, stage } = swarm;
  await swarm.show({ view: 'Scheduler', start: 'voting-app' });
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

test('no node moves between the Overview and the Scheduler view', async ({ swarm }) => {
  const { stage } = swarm;
  await swarm.show({ start: 'voting-app' });
  const boxesIn = async (view: 'Overview' | 'Scheduler') => {
    await swarm.view(view).click();
    await expect(stage.getByRole('region', { name: 'Scheduling decision' })).toHaveCount(Number(view === 'Scheduler'));
    await swarm.painted();
    return stage
      .getByRole('group', { name: /^node\d+$/ })
      .evaluateAll((all) => all.map((one) => [one.ariaLabel, one.getBoundingClientRect().toJSON()]));
  };
  for (const isSplit of [false, true]) {
    if (isSplit) await swarm.fault('partition', 'node2', ['node4']);
    for (const size of [{ width: 1366, height: 650 }, phoneSize]) {
      await swarm.resize(size);
      await boxesIn('Scheduler');
      const before = await boxesIn('Overview');
      expect(before.length).toBeGreaterThan(4);
      expect(await boxesIn('Scheduler'), `${size.width} px`).toEqual(before);
    }
  }
});

test('an update goes through the slots two at a time, and failed tasks are replaced', async ({ swarm, page }) => {
  await swarm.show();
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

test('a task without a suitable node is explained, and the filter narrows services and nodes', async ({
  swarm,
  page,
}) => {
  await swarm.show({ view: 'Scheduler' });
  await swarm.run('node1', 'docker service create -d --name gpu --constraint node.labels.gpu==yes redis:7');
  await swarm.advance(2);
  await page.getByRole('button', { name: 'Filter', exact: true }).click();

  await page.keyboard.type('gpu node2');
  await page.keyboard.press('Enter');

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

test('a low view shows the whole decision', async ({ swarm }) => {
  await swarm.show({ view: 'Scheduler', start: 'microservices' });
  await swarm.advance(5);
  await expect(swarm.page.getByRole('region', { name: 'Scheduling decision' })).toContainText('Rank');
  for (const { mayScroll, ...size } of lowStages)
    await expectCleanLayout(swarm.page.locator('#stage'), await resizeStage(swarm.page, size), { mayScroll });
});
