/** What if: a question as a sentence, its answer, and the runs behind it. */
import { readFileSync } from 'node:fs';
import AxeBuilder from '@axe-core/playwright';
import { expect, type Locator, type Page } from '@playwright/test';
import { positionsOf, talkOfScene } from '../src/course/talks/talk.ts';
import { shippedScenes } from '../src/testing/talks/shipped.ts';
import { PresenterBar } from './support/presenter-bar.ts';
import { SwarmPage, test } from './support/swarm-page.ts';

/** A hundred runs take a few seconds of processor time. */
const ANSWER = { timeout: 90_000 };

const screenOf = (page: Page): Locator => page.getByRole('dialog', { name: 'What if…' });
const answerOf = (page: Page): Locator => screenOf(page).getByRole('status').first();
const press = (page: Page, name: string | RegExp): Promise<void> =>
  screenOf(page).getByRole('button', { name }).click();

async function choose(page: Page, menu: string | RegExp, item: string | RegExp): Promise<void> {
  await press(page, menu);
  await page.getByRole('menuitemradio', { name: item }).click();
}

async function expectAccessible(page: Page): Promise<void> {
  const { violations } = await new AxeBuilder({ page }).include('dialog').analyze();
  expect(violations.filter(({ impact }) => impact === 'serious' || impact === 'critical')).toEqual([]);
}

async function askAboutLostWorker(swarm: SwarmPage): Promise<void> {
  await swarm.open();
  await swarm.page.evaluate(() => window.swarmscope.fault('power-off', 'node5'));
  await swarm.advance(30);
  await swarm.page.getByRole('button', { name: 'What if…' }).click();
}

test('the recap asks about the heartbeat, a dot can be watched, and the change can be made', async ({
  swarm,
  page,
}) => {
  await askAboutLostWorker(swarm);
  const before = await swarm.snapshot();
  const screen = screenOf(page);
  await expect(screen.getByRole('heading', { level: 2 })).toHaveText(
    'What if the heartbeat period had been 1 s when node5 lost power?',
  );
  await expect(answerOf(page)).toContainText(
    /^Better: .*the tasks of web would be back about (9|10) s sooner\./,
    ANSWER,
  );
  await expect(screen.getByRole('row', { name: /Until all tasks run/ })).toBeVisible();
  await expect(screen.getByRole('img', { name: /node5, Powered off/ })).toHaveCount(2, ANSWER);
  await expectAccessible(page);
  await press(page, 'Show all 100 runs');
  const dots = screen.getByRole('region', { name: 'Until all tasks run' }).getByRole('button');
  await expect(dots).toHaveCount(100);
  await expectAccessible(page);

  await press(page, 'Download');
  const saved = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'All runs (CSV)' }).click();
  const rows = readFileSync(await (await saved).path(), 'utf8')
    .trim()
    .split('\n');
  expect([rows[0], rows.length]).toEqual(['variant,run,noticed,recovered,failedRequests', 101]);

  const figure = (await dots.last().getAttribute('aria-label'))!.replace('Watch this run: ', '');
  await dots.last().press('Enter');
  await screen.getByRole('slider', { name: 'Time since the action' }).press('End');
  await expect(screen).toContainText(`Until all tasks run ${figure}`);
  await expect(page.frameLocator('dialog iframe').locator('[data-caption]')).toContainText('All services run normally');
  await page.keyboard.press('Escape');
  await expect(dots).toHaveCount(100);
  expect(await swarm.snapshot()).toEqual(before);

  await press(page, 'Make this change');
  await swarm.advance(2);
  await expect.poll(async () => (await swarm.snapshot()).cluster!.settings.dispatcherHeartbeat).toBe(1e6);
});

test('a link gives the same answer, side by side too @long', async ({ swarm, page, browser }) => {
  await askAboutLostWorker(swarm);
  await choose(page, 'the heartbeat period', 'the restart delay of web');
  await expect(answerOf(page)).toContainText('sooner', ANSWER);
  await press(page, 'Watch side by side');
  await expect(screenOf(page).locator('iframe')).toHaveCount(2);
  const { address } = await page.evaluate(() => window.swarmscope.share());
  await press(page, 'Back to the answer');
  await press(page, 'Show all 100 runs');
  const medians = await page.locator('[data-median]').allTextContents();

  const reader = new SwarmPage(await browser.newPage());
  await reader.page.goto(address);
  await expect(screenOf(reader.page).locator('iframe')).toHaveCount(2, ANSWER);
  await press(reader.page, 'Back to the answer');
  await press(reader.page, 'Show all 100 runs');
  await expect(reader.page.locator('[data-median]')).toHaveText(medians);
  await reader.page.close();
});

test('typed commands show Docker’s error, or no clear difference, and can be cancelled @long', async ({
  swarm,
  page,
}) => {
  await askAboutLostWorker(swarm);
  await choose(page, 'the heartbeat period', /these commands/);
  const field = screenOf(page).getByRole('textbox', { name: 'Commands' });
  await field.fill('docker service scale wbe=2');
  await field.press('Enter');
  await expect(screenOf(page)).toContainText('service wbe not found', ANSWER);
  await field.fill('docker node update --label-add a=b node3');
  await field.press('Enter');
  await press(page, 'Cancel');
  await expect(answerOf(page)).toContainText('Cancelled.');
  await press(page, 'Run again');
  await expect(answerOf(page)).toContainText('The same either way', ANSWER);
});

test('four measures fit a small window, and a removed service cannot be made the change @long', async ({
  swarm,
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 650 });
  await swarm.open();
  for (const node of ['node1', 'node2'])
    await page.evaluate((name) => window.swarmscope.fault('power-off', name), node);
  await swarm.advance(30);
  await page.getByRole('button', { name: 'What if…' }).click();
  const screen = screenOf(page);
  await choose(page, /managers/, /these commands/);
  const field = screen.getByRole('textbox', { name: 'Commands' });
  await field.fill('docker service rm web');
  await field.press('Enter');
  await expect(screen.getByRole('button', { name: 'Watch side by side' })).toBeVisible(ANSWER);
  await expect(answerOf(page)).toContainText('Worse: the change would shut down web.');
  await expect(screen.getByRole('button', { name: 'Make this change' })).toBeHidden();

  await choose(page, 'before', 'instead of');
  await field.fill('!partition node1 node2');
  await field.press('Enter');
  await expect(answerOf(page)).toContainText('Better: the swarm would', ANSWER);
  await press(page, /^Show all/);
  await expect(screen.getByRole('region')).toHaveCount(4);
  for (const measure of await screen.getByRole('region').all()) await expect(measure).toBeInViewport({ ratio: 1 });
});

test('the chart fills a large window @long', async ({ swarm, page }) => {
  await page.setViewportSize({ width: 1920, height: 1080 });
  await askAboutLostWorker(swarm);
  await expect(answerOf(page)).toContainText('sooner', ANSWER);
  await press(page, 'Show all 100 runs');
  const area = (await screenOf(page).locator('[data-chart]').boundingBox())!;
  const last = (await screenOf(page).getByRole('region').last().boundingBox())!;
  expect(area.y + area.height - last.y - last.height).toBeLessThan(area.height / 10);
});

test('the table of managers is run, and a cell can be watched @long', async ({ page }) => {
  await page.goto('./?what-if=quorum&paused');
  await expect(answerOf(page)).toContainText('An even number of managers survives no more', ANSWER);
  await expect(screenOf(page).getByRole('button', { name: /A leader in/ })).toHaveCount(9);
  await press(page, '4 managers, 2 killed: No leader');
  await screenOf(page).getByRole('slider').press('End');
  await expect(screenOf(page)).toContainText('Time without a leader no end');
});

for (const [id, answer] of [
  ['managers', 'The same either way: the swarm would never have a leader without node1 and node2.'],
  ['update-order', 'Better: the update of web would typically cost no failed request'],
  ['publish', 'Worse: web would stay at 5 of 6 tasks.'],
  ['nonsense', 'There is no question “nonsense”.'],
] as const)
  test(`?compare=${id} opens as a question @long`, async ({ page }) => {
    await page.goto(`./?compare=${id}&paused`);
    await expect(answerOf(page)).toContainText(answer, ANSWER);
  });

test('an exercise offers no What if @long', async ({ swarm, page }) => {
  await swarm.openRunning('./?lesson=self-healing');
  await page.getByRole('banner').getByRole('button', { name: 'More', exact: true }).click();
  await expect(page.getByRole('menuitem', { name: 'Help and shortcuts' })).toBeVisible();
  await expect(page.getByRole('menuitem', { name: 'What if…' })).toHaveCount(0);
  await expect(page.evaluate(() => window.swarmscope.whatIf())).rejects.toThrow('not available in a lesson');
});

test('a fault that the change has evaded can hit the node with the task @long', async ({ swarm, page }) => {
  await askAboutLostWorker(swarm);
  await choose(page, 'the heartbeat period', 'the replicas of web');
  await choose(page, /^12$/, /^1$/);
  await expect(answerOf(page)).toContainText('No fair test: the change moves web', ANSWER);
  const button = screenOf(page).getByRole('button', { name: /^Let the fault hit/ });
  const host = /node\d/.exec((await button.textContent())!)![0];
  await button.click();
  await expect(screenOf(page).getByRole('heading', { level: 2 })).toHaveText(
    `What if the replicas of web had been 1 when ${host} lost power?`,
  );
  await expect(answerOf(page)).toContainText(/^Worse: .* failed requests instead of/, ANSWER);
  const [, alone, usual] = /(\d+) failed requests instead of (\d+)/.exec((await answerOf(page).textContent())!)!;
  expect(Number(alone)).toBeGreaterThan(2 * Number(usual));
  await expect(button).toBeHidden();
});

test('the failed node and the kind of failure are menus, and split data is not offered as a change @long', async ({
  swarm,
  page,
}) => {
  await swarm.open();
  const redis = '--mount src=data,dst=/data redis redis-server --appendonly yes';
  await page.evaluate(async (options) => {
    const { run, fault } = window.swarmscope;
    await run('node1', 'docker node update --availability pause node5');
    await run('node1', `docker service create --name db --constraint node.role==worker ${options}`);
    await run('node1', 'docker node update --availability active node5');
    await run('node4', 'docker exec $(docker ps -qf name=db) redis-cli set a 1');
    await fault('power-off', 'node3');
  }, redis);
  await swarm.advance(30);
  await page.getByRole('button', { name: 'What if…' }).click();
  const screen = screenOf(page);
  await choose(page, 'the heartbeat period', /^the failure/);
  await choose(page, /^node5$/, /^node4/);
  await expect(answerOf(page)).toContainText('Worse: db would leave 1 key behind on node4.', ANSWER);
  await choose(page, 'lost power', 'lost its disk');
  await expect(answerOf(page)).toContainText('Worse: db would lose 1 key.', ANSWER);

  await choose(page, 'the failure', 'the replicas of web');
  await choose(page, 'the replicas of web', 'the replicas of db');
  await expect(screen.getByRole('heading', { level: 2 })).toHaveText(
    'What if the replicas of db had been 2 when node4 lost its disk?',
  );
  await expect(answerOf(page)).toContainText('Worse: db would keep 2 separate sets of data.', ANSWER);
  await expect(screen.getByRole('img', { name: /node5, Worker, db/ })).toHaveCount(2, ANSWER);
  await expect(screen.getByRole('button', { name: 'Make this change' })).toBeHidden();

  await choose(page, /^node4$/, /^web$/);
  await expect(screen.getByRole('heading', { level: 2 })).toContainText('when web lost a task?');
  await expect(answerOf(page)).toContainText('Worse: db would keep 2 separate sets of data.', ANSWER);
});

test('a change is made in the order in which it was tried @long', async ({ swarm, page }) => {
  await askAboutLostWorker(swarm);
  await choose(page, 'the heartbeat period', /these commands/);
  const field = screenOf(page).getByRole('textbox', { name: 'Commands' });
  await field.fill('docker node update --availability drain node4\nwait 20\n!power-off node4');
  await field.press('Enter');
  await screenOf(page).getByRole('button', { name: 'Make this change' }).click(ANSWER);
  const isOn = async (): Promise<boolean> =>
    (await swarm.snapshot()).machines.find(({ name }) => name === 'node4')!.power;
  await swarm.advance(10);
  expect((await swarm.snapshot()).nodes.find(({ machine }) => machine === 'node4')!.availability).toBe('drain');
  expect(await isOn()).toBe(true);
  await swarm.advance(15);
  await expect.poll(isOn).toBe(false);
});

test('a change that was tried before a bad update is made before it @long', async ({ swarm, page }) => {
  await swarm.open();
  await swarm.run('node1', 'docker service update -d --image nginx:nosuch web');
  await swarm.advance(40);
  await page.getByRole('button', { name: 'What if…' }).click();
  await choose(page, 'the failure action of web', 'the update order of web');
  await expect(answerOf(page)).toContainText('Without the change: The update of web was paused.', ANSWER);
  await press(page, 'Rewind and make this change');
  await expect(screenOf(page)).toBeHidden();
  await swarm.advance(10);
  await expect
    .poll(async () => (await swarm.snapshot()).services[0])
    .toMatchObject({ image: 'nginx:1.26', running: 6, updatePolicy: { order: 'start-first' } });
});

test('the clicker opens the experiment of a scene and leaves it, from either window @long', async ({
  swarm,
  page,
  context,
}) => {
  const talk = talkOfScene(shippedScenes().find(({ id }) => id === 'split-vote')!);
  const last = positionsOf(talk).length - 1;
  const presenter = new PresenterBar(page);
  await swarm.openRunning('./?scene=split-vote');
  await presenter.expectAt(1);
  for (let index = 1; index <= last; index++) await presenter.stepTo(talk, index);
  await expect(page.getByRole('button', { name: 'Try it on many copies' })).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(answerOf(page)).toContainText(/Worse: .* never have a leader .* in \d+ of 50 runs/, ANSWER);
  // These runs end before any task is replaced.
  await expect(answerOf(page)).not.toContainText('tasks');
  await page.keyboard.press('PageDown');
  await expect(screenOf(page)).toBeHidden();

  await page.keyboard.press('PageUp');
  await presenter.expectAt(last);
  await presenter.stepTo(talk, last);
  const opening = context.waitForEvent('page');
  await presenter.bar.getByRole('button', { name: 'Speaker notes' }).click();
  const notes = await opening;
  await expect(notes.getByText('Next: the experiment')).toBeVisible();
  await notes.keyboard.press('PageDown');
  await expect(screenOf(page)).toBeVisible();
  await notes.keyboard.press('PageDown');
  await expect(screenOf(page)).toBeHidden();
});
