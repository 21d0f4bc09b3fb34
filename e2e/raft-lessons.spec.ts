/** The Raft lessons and scenes that hold messages, played in the page. */
import { expect, type Locator, type Page } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { PresenterBar } from './support/presenter-bar.ts';
import { test } from './support/swarm-page.ts';

const logOf = (page: Page): Locator => page.getByRole('region', { name: 'Replicated log' });

/** The terms of each manager's entry at this index, or '' where it has none. */
const termsAt = (page: Page, index: number): Promise<string[]> =>
  logOf(page)
    .locator(`[data-log-index="${index}"]`)
    .evaluateAll((cells) => cells.map((cell) => cell.querySelector('[data-term]')?.getAttribute('data-term') ?? ''));

test.use({ viewport: { width: 1366, height: 650 } });

test('Figure 8 can be followed term by term at 1024x768 @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize({ width: 1024, height: 768 });
  const lesson = new LessonColumn(swarm);
  const playStep = async (buttons: (string | RegExp)[], terms: string[]): Promise<void> => {
    await expect(lesson.button('Hint')).toBeEnabled();
    for (const name of buttons) await page.getByRole('button', { name, exact: name === 'Deliver all' }).click();
    await expect.poll(() => termsAt(page, 27)).toEqual(terms);
    await expect(logOf(page).getByRole('table')).toBeInViewport({ ratio: 0.99 });
    await lesson.next.click();
  };
  await lesson.open('figure-8');
  await playStep(['Write an entry on node1', 'Deliver from node1 to node2'], ['2', '2', '', '', '']);
  await playStep(['Deliver from node3 to node5', 'Deliver from node4 to node5'], ['2', '2', '', '', '3']);
  await playStep(['Deliver from node1 to node3', 'Deliver from node3 to node1'], ['2', '2', '2', '', '3']);
  await lesson.region.getByText('node5, which has the latest last term').click();
  await playStep([/^Time out.*node5/, 'Deliver all', 'Deliver all'], ['2', '2', '2', '', '3']);
  await expect(lesson.button('Hint')).toBeEnabled();
  for (let round = 0; round < 4; round++) await page.getByRole('button', { name: 'Deliver all', exact: true }).click();
  await expect.poll(() => termsAt(page, 27)).toEqual(['2', '2', '3', '3', '3']);
  await page.getByRole('button', { name: 'Deliver all', exact: true }).click();
  await expect(lesson.next).toBeEnabled();
});

test('without the commit rule an entry is lost, which survives a reload and can be undone @long', async ({ swarm }) => {
  const { page } = swarm;
  const lesson = new LessonColumn(swarm);
  test.slow();
  const notice = page.locator('[data-raft-experiment]');
  const press = async (...names: string[]): Promise<void> => {
    await expect(lesson.button('Hint')).toBeEnabled();
    for (const name of names) await page.getByRole('button', { name, exact: true }).click();
  };
  await lesson.open('commit-rule');
  await press('Switch the commit rule off');
  await expect(notice).toContainText('Experiment: the commit rule is off.');
  await page.locator('[data-held="node3 node1"]').click();
  await expect(page.getByRole('dialog')).toContainText('etcd adds the index');
  await page.keyboard.press('Escape');
  await press('Deliver from node3 to node1');
  await expect(notice).toContainText('node1 committed entry 27 of term 2');
  await lesson.next.click();
  await lesson.region.getByText('Yes, its last entry has the latest term').click();
  await press('Time out node5', 'Deliver all', 'Deliver all');
  await lesson.next.click();
  await press(...Array<string>(5).fill('Deliver all'));
  await expect.poll(() => termsAt(page, 27)).toEqual(['3', '3', '3', '3', '3']);
  await expect(lesson.next).toBeEnabled();
  await page.reload();
  await expect(notice).toContainText('entry 27 was lost');
  await expect(page.getByText('Invariant violated')).toBeHidden();
  for (let move = 0; move < 2; move++)
    await page.locator('[data-caption]').getByRole('button', { name: 'Undo' }).click();
  await expect(notice).toContainText('node1 committed entry 27 of term 2');
  await press('Deliver all', 'Deliver all');
  await lesson.next.click();
  await expect(notice).toContainText('The commit rule is on again.');
  await press('Kill node3', 'Kill node4', ...Array<string>(6).fill('Deliver all'));
  await expect(lesson.next).toBeEnabled();
});

test('the staging of a step cannot be undone, and a learner who ends it can go on @long', async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  const press = (name: string | RegExp): Promise<void> => swarm.page.getByRole('button', { name }).click();
  await lesson.open('votes-and-timers');
  for (let step = 1; step < 5; step++) await lesson.next.click();
  await lesson.answer([2]);
  await expect(lesson.button('Hint')).toBeEnabled();
  await expect(swarm.page.getByRole('button', { name: 'Undo', disabled: true })).toHaveCount(2);
  await press('Restart the step');
  await expect.poll(async () => (await swarm.machine('node1')).power).toBe(false);
  await expect(lesson.button('Hint')).toBeEnabled();
  await press('Hold messages');
  await swarm.advance(40);
  await lesson.button('Hint').click();
  await lesson.button('Show me').click();
  await expect(lesson.next).toBeEnabled({ timeout: 30_000 });
});

test('a scene goes back from the vote to the candidate, and only a Raft move keeps its hold @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  const vote = async () => (await swarm.machine('node3')).raft?.votedFor;
  const isHeld = () => page.evaluate(async () => Boolean((await window.swarmscope.snapshot()).raftHold));
  await swarm.openRunning('./?scene=leader-dies');
  await presenter.expectAt(1);
  await page.evaluate(() => window.swarmscope.time.speed(1000));
  for (let position = 2; position <= 9; position++) {
    await page.keyboard.press('PageDown');
    await presenter.expectAt(position);
  }
  expect(await vote()).toBe('node2');
  await page.keyboard.press('PageUp');
  await presenter.expectAt(8);
  expect(await vote()).not.toBe('node2');
  await presenter.toggleControls();
  await page.getByRole('button', { name: /^Time out.*node3/ }).click();
  await expect.poll(vote).toBe('node3');
  expect(await isHeld()).toBe(true);
  await page.getByRole('button', { name: /^Start node1/ }).click();
  await expect.poll(isHeld).toBe(false);
});

test('on a phone, the scroll cue is clear of the tabs of the Raft view @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize(phoneSize);
  await new LessonColumn(swarm).open('leader-dies');
  const tab = page.getByRole('tab', { name: 'Replicated log' });
  await expect(tab).toBeInViewport({ ratio: 1 });
  const [own, cue] = [await tab.boundingBox(), await page.locator('[data-scroll-cue] svg').boundingBox()];
  expect(cue!.x).toBeGreaterThanOrEqual(own!.x + own!.width);
});

test("the spotlight goes around a follower's ring and the label of its timer @long", async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await lesson.open('leader-dies');
  await lesson.next.click();
  const outline = swarm.page.locator('[data-spotlight="machine:node2 machine:node3"] g[stroke] rect');
  await expect(outline).toHaveCount(4);
  const timer = (await swarm.page.locator('[data-ref="machine:node3"] [data-election-timer]').boundingBox())!;
  const around = (await outline.last().boundingBox())!;
  expect(around.y + around.height).toBeGreaterThan(timer.y + timer.height);
});
