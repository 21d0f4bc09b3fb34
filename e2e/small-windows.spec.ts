/** Zoomed laptops, frames and forced colours. */
import { expect } from '@playwright/test';
import { correctAnswers } from '../src/course/format/lesson.ts';
import { courseLessons } from '../src/testing/lessons/course-files.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { test } from './support/swarm-page.ts';

for (const { id, leastText, ...size } of [
  { id: 'create-and-scale', width: 683, height: 325, leastText: 130 },
  { id: 'leader-dies', width: 714, height: 666, leastText: 260 },
  { id: 'create-and-scale', width: 341, height: 162, leastText: 100 },
])
  test(`a lesson can be finished with the mouse at ${size.width}x${size.height} @long`, async ({ swarm }) => {
    test.slow();
    const column = new LessonColumn(swarm);
    const { region } = column;
    const advanceWhile = (selector: string): Promise<void> =>
      column.advanceUntil(async () => (await region.locator(selector).count()) === 0);
    // In a single column, the terminal collapses the lesson to a bar.
    const reopen = async (): Promise<void> => {
      await swarm.painted();
      if (await region.isHidden())
        await swarm.page.getByRole('complementary', { name: 'Guide' }).getByRole('button').first().click();
    };
    await swarm.page.setViewportSize(size);
    await column.open(id);
    for (const step of courseLessons().find((lesson) => lesson.id === id)!.steps) {
      await expect(column.step).toHaveText(step.title);
      await expect(column.step).toBeInViewport();
      await advanceWhile('[data-busy]');
      expect((await region.locator('[data-step-text]').boundingBox())!.height).toBeGreaterThanOrEqual(leastText);
      for (const index of step.predict ? correctAnswers(step.predict) : [])
        await region.locator(`[data-answer="${index}"]`).click();
      if (step.solution) {
        for (const _ of step.clues ?? []) await column.button('Hint').click();
        await column.button('Show me').click();
      } else
        for (const button of await region.locator('[data-move]').all()) {
          await button.click();
          await reopen();
          await advanceWhile('[data-move][aria-busy=true]');
        }
      await column.advanceUntil(async () => {
        await reopen();
        return (await column.next.and(region.locator(':enabled')).count()) > 0;
      });
      expect(await swarm.page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(size.width);
      await column.next.click();
    }
    await expect(column.step).toHaveText('Lesson complete');
  });

test('in a short window, the wheel reaches the terminal, and a story brings the picture back @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  await page.setViewportSize({ width: 683, height: 325 });
  await swarm.open();
  await swarm.caption.hover();
  await page.mouse.wheel(0, 1000);
  await expect(swarm.terminal('node1').box).toBeInViewport({ ratio: 0.99 });
  await swarm.terminal('node1').enter('docker-machine kill node5');
  await swarm.advance(1);
  await expect(swarm.caption).toBeInViewport({ ratio: 0.99 });
  await expect(swarm.stage).toBeInViewport({ ratio: 0.85 });
});

test('only a framed page offers full screen @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await expect(page.getByRole('button', { name: 'Full screen' })).toHaveCount(0);
  const body = '<iframe src="./" width="714" height="666"></iframe>';
  await page.route('**/course', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./course');
  for (const [name, count] of [
    ['Full screen', 1],
    ['Exit full screen', 0],
  ] as const) {
    await page.frameLocator('iframe').getByRole('button', { name, exact: true }).click();
    await expect(page.locator('iframe:fullscreen')).toHaveCount(count);
  }
});

test('with forced colours, the playhead and the chosen view stay visible @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.emulateMedia({ forcedColors: 'active' });
  await swarm.open();
  const ink = await page.evaluate(() => getComputedStyle(document.body).color);
  await expect(page.locator('.track-playhead')).toHaveCSS('background-color', ink);
  await expect(swarm.view('Overview')).toHaveCSS('outline-style', 'solid');
});
