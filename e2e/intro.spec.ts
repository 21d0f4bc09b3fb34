/** The intro, as a first-time visitor meets it. */
import { expect, type Locator } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const offerOf = ({ page }: SwarmPage): Locator => page.getByRole('button', { name: /intro$/i });

test('is offered at every size @long', async ({ swarm }) => {
  await swarm.open();
  for (const [width, height] of [
    [1366, 650],
    [1024, 700],
    [911, 433],
    [721, 600],
    [390, 844],
    [320, 568],
  ] as const) {
    await swarm.page.setViewportSize({ width, height });
    await expect(offerOf(swarm)).toBeInViewport({ ratio: 1 });
    await offerOf(swarm).click({ trial: true });
  }
});

test('is offered to a newcomer once the swarm has recovered from killing the leader', async ({ swarm, page }) => {
  const offer = page.getByRole('complementary', { name: 'Intro' });
  await swarm.open('?paused');
  await page.getByRole('button', { name: 'Kill the leader' }).click();
  await swarm.advance(5);
  await expect(offer, 'the election has the stage').toBeHidden();
  await page.evaluate(() => window.swarmscope.waitFor(({ story }) => story?.phase.is === 'recap'));
  await offer.getByRole('button', { name: 'Start the intro' }).click();
  await expect(new LessonColumn(swarm).step).toHaveText('Five machines, one swarm');
  await expect(offer).toBeHidden();
});

test('reveals the picture layer by layer, and moves no node @long', async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  const layer = (name: string): Locator => swarm.stage.locator(`[data-layer=${name}]:visible`).first();
  const controls = swarm.page.locator(
    '[data-control]:not([data-control=views], [data-control=cluster], [data-caption]):visible',
  );
  const node = swarm.stage.locator('[data-ref="machine:node5"]').first();
  await lesson.open('ten-minutes');
  await expect(swarm.stage.locator('[data-layer]:visible')).toHaveCount(0);
  await expect(controls).toHaveCount(0);
  const box = await node.boundingBox();

  await lesson.next.click();
  await expect(layer('tasks')).toBeVisible();
  expect(await node.boundingBox()).toEqual(box);
  await lesson.next.click();
  await lesson.button('Start a new container').click();
  await lesson.region.locator('[data-move]').click();
  await lesson.advanceUntilDone();
  await expect(layer('managers')).toBeHidden();

  await lesson.next.click();
  await expect(layer('managers')).toBeVisible();
  await expect(layer('network')).toBeHidden();
  await swarm.advance(10);
  await expect(swarm.caption, 'the recap of the crash is stale').toHaveText('');

  await test.step('a command of the learner’s own shows every layer', async () => {
    await swarm.page.keyboard.type('docker network ls');
    await swarm.terminal('node1').expectText('docker network ls');
    await swarm.page.keyboard.press('Enter');
    await expect(layer('network')).toBeVisible();
  });

  await lesson.button('Leave the lesson').click();
  await expect(swarm.scenarioButton).toBeVisible();
  await expect(swarm.view('Raft')).toBeVisible();
});

for (const size of [phoneSize, { width: 911, height: 433 }])
  test(`at ${size.width} px, opens at its first step and keeps in sight what its text points at @long`, async ({
    swarm,
  }) => {
    const lesson = new LessonColumn(swarm);
    await swarm.page.setViewportSize(size);
    await swarm.open();
    await offerOf(swarm).click();
    await expect(lesson.step).toHaveText('Five machines, one swarm');
    await expect(swarm.page.getByText('Lesson complete')).toBeHidden();
    await expect(swarm.page.getByRole('dialog')).toBeHidden();
    await expect(lesson.next).toBeEnabled();
    const expectInSight = async (selector: string, count: number): Promise<void> => {
      const all = swarm.stage.locator(selector);
      await expect(all).toHaveCount(count);
      for (const one of await all.all()) await expect(one).toBeInViewport({ ratio: 0.99 });
    };
    await expectInSight('[data-node]', 5);
    await lesson.next.click();
    await expectInSight('[data-tile]', 6);
    await expectInSight('[data-ref^="service:"]', 1);
    await lesson.next.click();
    await lesson.button('Start a new container').click();
    await lesson.region.locator('[data-move]').click();
    await lesson.advanceUntilDone();
    await lesson.next.click();
    await lesson.next.click();
    await expectInSight('[data-node]', 5);
    await expectInSight('[aria-label=Clients]', 1);
  });

test('on a phone, nothing covers the Raft title or the ports @long', async ({ swarm }) => {
  test.slow();
  const lesson = new LessonColumn(swarm);
  const boxOf = async (locator: Locator) => {
    await expect(locator).toBeVisible();
    return (await locator.boundingBox())!;
  };
  await swarm.page.setViewportSize(phoneSize);
  await lesson.open('ten-minutes');
  const solveUntil = async (step: number): Promise<void> => {
    while (!(await lesson.region.getByText(`Step ${step} of`).isVisible())) {
      const title = await lesson.step.innerText();
      for (const control of [
        lesson.region.locator('fieldset [aria-pressed]').first(),
        lesson.region.locator('[data-move]'),
      ]) {
        await swarm.painted();
        if (await control.isVisible()) await control.click();
      }
      await swarm.painted();
      const send = swarm.stage.getByRole('button', { name: 'Send a request', exact: true });
      if (await send.isVisible()) {
        await send.click();
        await swarm.page.getByRole('button', { name: 'Back to now' }).first().click();
      }
      await lesson.advanceUntilDone();
      await lesson.next.click();
      await expect(lesson.step).not.toHaveText(title);
    }
  };

  await solveUntil(6);
  const title = await boxOf(swarm.raftTitle);
  const flag = await boxOf(swarm.stage.getByRole('region', { name: 'Still missing' }).locator('span'));
  expect(flag.y >= title.y + title.height - 1 || flag.x + flag.width <= title.x).toBe(true);

  await solveUntil(9);
  const port = await boxOf(swarm.stage.locator('[data-ports=node5]'));
  expect(port.y + port.height).toBeLessThanOrEqual((await boxOf(swarm.stage.locator('[aria-label=Clients]'))).y);
});

test('can be finished with Tab and Enter @long', async ({ swarm }) => {
  test.slow();
  const { page } = swarm;
  const lesson = new LessonColumn(swarm);
  const press = async (target: Locator, key = 'Tab'): Promise<void> => {
    await expect(target).toBeEnabled();
    for (let count = 0; count < 60 && !(await target.evaluate((one) => one.matches(':focus'))); count++)
      await page.keyboard.press(key);
    await expect(target).toBeFocused();
    await page.keyboard.press('Enter');
  };
  const next = async (): Promise<void> => {
    await lesson.advanceUntilDone();
    await press(lesson.next);
    await expect(lesson.step).toBeFocused();
  };
  const move = lesson.region.locator('[data-move]');
  const answer = lesson.region.locator('fieldset [aria-pressed]').first();
  await swarm.open();
  await press(offerOf(swarm));
  const send = swarm.stage.getByRole('button', { name: 'Send a request', exact: true });
  const scaleUp = swarm.stage.getByRole('button', { name: 'Scale up web' });
  for (const targets of [[], [], [answer, move], [], [answer, move], [move], [answer], [send], [move]]) {
    for (const target of targets) await press(target);
    if (targets[0] !== send) await next();
    else {
      await lesson.advanceUntilDone();
      await press(lesson.next, 'Shift+Tab');
    }
  }
  await press(scaleUp);
  await swarm.advance(2);
  await press(scaleUp);
  await press(swarm.stage.getByRole('button', { name: 'Kill node5', exact: true }));
  await lesson.advanceUntilDone();
  await press(lesson.next, 'Shift+Tab');
  await next();
  await expect(lesson.step).toHaveText('Lesson complete');
  await expect(lesson.region).toContainText('Essentials: 1 of 12 completed');
});
