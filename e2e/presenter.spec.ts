/** A lecture: rehearsed scenes by a clicker's keys, notes in a second window, blank screen and spotlight. */
import { expect } from '@playwright/test';
import { positionsOf, talkOfScene } from '../src/course/talks/talk.ts';
import { shippedScenes } from '../src/testing/talks/shipped.ts';
import { phoneSize } from './support/layout-checks.ts';
import { PresenterBar } from './support/presenter-bar.ts';
import { test } from './support/swarm-page.ts';

const talks = shippedScenes().map(talkOfScene);
const talkOf = (scene: string) => talks.find(({ id }) => id === scene)!;

test("a clicker's keys play a scene, the same way each time, with notes in a second window", async ({
  swarm,
  context,
}) => {
  const { page } = swarm;
  await swarm.openRunning();
  await page.getByRole('button', { name: 'Teach' }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Present to a class' }).click();
  const presenter = new PresenterBar(page);
  const strip = presenter.bar;
  const opening = context.waitForEvent('page');
  await strip.getByRole('button', { name: 'Speaker notes' }).click();
  const notes = await opening;
  await expect(notes.getByRole('heading', { name: 'Choose a scene' })).toBeVisible();
  const leaders: string[] = [];
  for (let round = 0; round < 2; round++) {
    await notes.getByRole('button', { name: /The leader is isolated/ }).click();
    await presenter.expectAt(1);
    await page.bringToFront();
    for (const index of [1, 2, 3, 4, 5]) await presenter.stepTo(talkOf('leader-isolated'), index);
    leaders.push(await swarm.leader());
  }
  expect(leaders[1]).toBe(leaders[0]);
  // The speaker knows the answer while the class still guesses.
  await expect(notes.getByText('A command on the isolated manager fails.')).toBeVisible();
  await expect(presenter.band).not.toContainText('manager fails');
  await swarm.blur();
  for (const { keyboard } of [page, notes]) {
    await keyboard.press('b');
    await expect(page.getByRole('img', { name: /Blank screen/ })).toBeVisible();
    await keyboard.press('.');
    await expect(page.getByRole('img', { name: /Blank screen/ })).toBeHidden();
  }
  // The spotlight is on the selected object.
  await page.keyboard.press('s');
  const spot = page.locator('[data-spot]');
  const round = (await spot.boundingBox())!;
  expect(round.width).toBeCloseTo(round.height);
  await page.keyboard.press('1');
  await swarm.selectButton('node4, Worker').press('Enter');
  const margin = async () => (await spot.boundingBox())!.width - (await swarm.card('node4').boundingBox())!.width;
  await expect.poll(margin).toBeCloseTo(28, 0);
  await page.keyboard.press('s');
  await expect(spot).toBeHidden();
  await page.keyboard.press('PageUp');
  await presenter.expectAt(5);
  await strip.getByRole('button', { name: 'End', exact: true }).click();
  await expect(strip).toBeHidden();
});

test('each scene produces the same events, whether its steps are watched or skipped @long', async ({ swarm }) => {
  // Every scene plays twice, and its stories slow down for every vote.
  test.setTimeout(600_000);
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  const [watched, skipped]: Record<string, string>[] = [{}, {}];
  await swarm.openRunning('./?scene');
  for (const round of [watched!, skipped!])
    for (const talk of talks) {
      await presenter.bar.getByRole('button').first().click();
      await page.getByRole('menuitemradio', { name: talk.title }).first().click();
      await presenter.expectAt(1);
      await expect(page.getByRole('menu')).toBeHidden();
      await page.evaluate(() => window.swarmscope.time.speed(1000));
      for (let index = 1; index < positionsOf(talk).length; index++)
        if (round === skipped) await presenter.stepTo(talk, index);
        else {
          await page.keyboard.press('PageDown');
          await presenter.expectAt(index + 1);
          await presenter.finishStory();
        }
      round[talk.id] = (await page.evaluate(() => window.swarmscope.share())).hash;
    }
  expect(skipped).toEqual(watched);
});

test('scenes open with the log or the clients that their notes describe @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize({ width: 1366, height: 650 });
  await page.goto('./?scene=dies-mid-commit');
  const presenter = new PresenterBar(page);
  await presenter.expectAt(1);
  for (let index = 1; index <= 10; index++) await presenter.stepTo(talkOf('dies-mid-commit'), index);
  const log = page.getByRole('region', { name: 'Replicated log' });
  const entry = log.getByRole('row', { name: /^node2/ }).locator('[data-log-index="36"]');
  await expect(entry).toContainText('Applied');
  await expect(log.getByRole('table')).toBeInViewport({ ratio: 1 });
  await page.keyboard.press('Shift+Digit1');
  await expect(page.getByRole('tab', { name: 'Messages', selected: true })).toBeVisible();
  await page.keyboard.press('Shift+Digit6');
  await presenter.toggleControls();
  await expect(page.getByRole('button', { name: 'Request rate: 2 req/s' })).toBeVisible();
});

test('one press plays a whole step, and the answer appears only at its end @long', async ({ swarm }) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  await swarm.openRunning('./?scene=worker-dies');
  await presenter.expectAt(1);
  for (const index of [1, 2, 3]) await presenter.stepTo(talkOf('worker-dies'), index);
  await page.evaluate(() => window.swarmscope.time.speed(0.001));
  await page.keyboard.press('PageDown');
  await expect(presenter.bar).toHaveAttribute('aria-busy', 'true');
  await expect(presenter.band).toContainText('What becomes of its task?');
  await expect(page.locator('[data-caption]')).toBeHidden();
  await expect(presenter.band).not.toContainText('Right answer');
  await page.evaluate(() => window.swarmscope.time.speed(100));
  await presenter.expectAt(5);
  await expect(presenter.band).toContainText('A new task replaces it');
  expect((await swarm.node('node5')).state).toBe('down');
});

test('the speaker can take over the cluster, and Page Down returns to the scene as it was @long', async ({ swarm }) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  await swarm.openRunning('./?scene=leader-dies');
  await presenter.expectAt(1);
  await presenter.stepTo(talkOf('leader-dies'), 1);
  await presenter.toggleControls();
  await page.getByRole('button', { name: /^Kill node2/ }).click();
  await presenter.expectOutput('docker-machine kill node2');
  await expect(presenter.band).toContainText('Page Down returns to the scene.');
  await page.keyboard.press('PageDown');
  await presenter.expectAt(2);
  await expect(presenter.band).toContainText('What do the followers do');
  expect((await swarm.machine('node2')).power).toBe(true);
});

test('Page Down from the terminal returns to the scene, and focuses nothing in the picture @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  await swarm.openRunning('./?scene=leader-dies');
  await presenter.expectAt(1);
  await presenter.stepTo(talkOf('leader-dies'), 1);
  await page.keyboard.press('t');
  await expect(page.locator('.xterm textarea')).toBeFocused();
  await page.keyboard.type('docker-machine kill node2\n');
  await expect(presenter.band).toContainText('Page Down returns to the scene.');
  await page.keyboard.press('PageDown');
  await expect(presenter.band).toContainText('What do the followers do');
  await presenter.expectAt(2);
  await expect(page.locator('.xterm')).not.toBeInViewport();
  await swarm.painted();
  await swarm.painted();
  await expect(page.locator(':focus')).toHaveCount(0);
  await expect(page.getByRole('tooltip')).toHaveCount(0);
});

test('the answer and the notes of a scene go while an earlier moment is shown @long', async ({ swarm, context }) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  await swarm.openRunning('./?scene=leader-isolated');
  await presenter.expectAt(1);
  const opening = context.waitForEvent('page');
  await presenter.bar.getByRole('button', { name: 'Speaker notes' }).click();
  const answer = (await opening).getByText('A command on the isolated manager fails.');
  await page.bringToFront();
  for (const index of [1, 2, 3, 4, 5]) await presenter.stepTo(talkOf('leader-isolated'), index);
  await expect(answer).toBeVisible();
  await presenter.toggleControls();
  await page.getByRole('region', { name: 'Time' }).getByRole('slider', { name: 'Playhead' }).press('Home');
  await expect(presenter.band).toContainText('Page Down returns to the scene.');
  await expect(answer).toBeHidden();
  await swarm.blur();
  await page.keyboard.press('PageDown');
  await expect(answer).toBeVisible();
});

test('with Step by step, the arrow keys move through the captions of a step @long', async ({ swarm }) => {
  const { page } = swarm;
  const presenter = new PresenterBar(page);
  await swarm.openRunning('./?scene=worker-dies');
  await presenter.expectAt(1);
  await presenter.toggleControls();
  await swarm.toggleStepByStep();
  for (const index of [1, 2, 3]) {
    await page.keyboard.press('PageDown');
    await presenter.expectAt(index + 1);
  }
  await page.evaluate(() => window.swarmscope.time.speed(100));
  const currentStep = page.getByRole('list', { name: 'Steps' }).locator('[aria-current]');
  const waiting = page.getByRole('button', { name: 'Next', exact: true, disabled: false });
  for (const [key, caption] of [
    ['ArrowRight', 'Heartbeats missed'],
    ['PageDown', 'marked Down'],
    ['ArrowLeft', 'Heartbeats missed'],
    ['ArrowRight', 'marked Down'],
  ] as const) {
    await page.keyboard.press(key);
    await expect(currentStep).toContainText(caption);
    await expect(waiting).toBeVisible();
  }
});

for (const size of [phoneSize, { width: 1024, height: 768 }])
  test(`at ${size.width}x${size.height} the presenter's bar covers neither the log nor the time controls @long`, async ({
    swarm,
  }) => {
    const { page } = swarm;
    await page.setViewportSize(size);
    await page.goto('./?scene=far-behind');
    const presenter = new PresenterBar(page);
    const strip = presenter.bar;
    await presenter.expectAt(1);
    await presenter.toggleControls();
    await expect(strip).toBeInViewport({ ratio: 1 });
    const bar = (await strip.boundingBox())!;
    const table = page.getByRole('region', { name: 'Replicated log' }).getByRole('table');
    for (const part of [swarm.timeBar.getByRole('slider'), table, presenter.band]) {
      const { x, y, width, height } = (await part.boundingBox())!;
      expect(y + height <= bar.y + 1 || y >= bar.y + bar.height - 1 || x + width <= bar.x).toBe(true);
      await expect(part).toBeInViewport({ ratio: 0.99 });
    }
  });
