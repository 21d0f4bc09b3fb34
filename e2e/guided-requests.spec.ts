/** Lessons and scenes follow requests, and go on unharmed. */
import { expect, type Locator, type Page } from '@playwright/test';
import { LessonColumn } from './support/lesson-column.ts';
import { PresenterBar } from './support/presenter-bar.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const captionOf = (page: Page): Locator => page.locator('[data-caption]');
const wayBack = (page: Page): Locator => captionOf(page).getByRole('button', { name: 'Back to now' });

async function openStep(swarm: SwarmPage, id: string, step: number): Promise<LessonColumn> {
  const lesson = new LessonColumn(swarm);
  await lesson.open(`${id}&step=${step}`);
  return lesson;
}

test('a step retells the request of the one before, and Next and Back leave its story', async ({ swarm, page }) => {
  const lesson = await openStep(swarm, 'routing-mesh', 2);
  await lesson.answer([2]);
  await swarm.stage.getByRole('button', { name: 'Send a request', exact: true }).click();
  await expect(swarm.stage).toContainText('node1:80 from outside');
  await wayBack(page).click();
  await lesson.advanceUntilDone();
  // The learner reads for longer than the caption offers a request.
  await swarm.advance(60);
  await lesson.next.click();
  await expect(captionOf(page)).toContainText('The request enters at node1');
  await expect(swarm.stage).toContainText('node1:80 from outside');
  await lesson.button('Back').click();
  await expect(lesson.step).toHaveText('Call the wrong node');
  await expect(wayBack(page)).toBeHidden();
  await lesson.next.click();
  await expect(wayBack(page)).toBeVisible();
  await lesson.next.click();
  await expect(lesson.goals).toContainText('not done yet');
  await expect(wayBack(page)).toBeHidden();
  await lesson.region.locator('[data-move]').click();
  await expect(lesson.next).toBeEnabled();
  await expect(captionOf(page)).toContainText('spread over 2');
});

test('Show me sends the request from outside, as the button does @long', async ({ swarm, page }) => {
  const lesson = await openStep(swarm, 'routing-mesh', 2);
  await lesson.answer([2]);
  await lesson.button('Show me').click();
  await expect(captionOf(page)).toContainText('The request enters at node1');
  await expect(swarm.stage).toContainText('node1:80 from outside');
  await wayBack(page).click();
  await lesson.advanceUntilDone();
});

test('the step that retells a request has one from outside, even if the learner jumps to it @long', async ({
  swarm,
}) => {
  await openStep(swarm, 'routing-mesh', 3);
  await expect(swarm.stage).toContainText('node1:80 from outside');
});

test('a step without a caption shows the story of the call that failed in its loop @long', async ({ swarm, page }) => {
  test.slow();
  const lesson = await openStep(swarm, 'ports', 6);
  await lesson.answer([1]);
  await expect(captionOf(page)).toBeHidden();
  for (const index of [0, 1]) await lesson.region.locator('[data-move]').nth(index).click();
  await expect(wayBack(page)).toBeVisible({ timeout: 30_000 });
  await expect(page.getByRole('button', { name: 'Step forward' })).toBeVisible();
  await page.getByRole('slider', { name: 'Playhead' }).press('End');
  await expect(captionOf(page)).toContainText('4789');
  await expect(page.locator('.xterm-rows > div').filter({ hasText: /^(Hostname|curl): / })).toHaveCount(3);
  await expect(lesson.next).toBeEnabled();
  await wayBack(page).click();
  await expect(captionOf(page)).toBeHidden();
  await expect(lesson.next).toBeEnabled();
});

test('a vote is followed into the database, and the next command finds it there @long', async ({ swarm, page }) => {
  test.slow();
  const lesson = await openStep(swarm, 'voting-stack', 4);
  await lesson.region.locator('[data-move]').first().click();
  await expect(wayBack(page)).toBeVisible();
  await page.getByRole('slider', { name: 'Playhead' }).press('End');
  await expect(captionOf(page)).toContainText('db.1');
  await lesson.region.locator('[data-move]').last().click();
  await expect(lesson.next).toBeEnabled();
  await expect(wayBack(page)).toBeHidden();
});

test('a button that follows at once meets the goal, also after a restart @long', async ({ swarm, page }) => {
  test.slow();
  const lesson = await openStep(swarm, 'ten-minutes', 8);
  for (let round = 0; round < 2; round++) {
    await swarm.stage.getByRole('button', { name: 'Send a request', exact: true }).click();
    await expect(captionOf(page)).toContainText('The request enters at node1');
    await expect(lesson.goals).toContainText(': done');
    await lesson.button('Restart the step').click();
    await expect(lesson.goals).toContainText('not done yet');
    await expect(lesson.button('Show me')).toBeEnabled();
  }
  await lesson.button('Show me').click();
  await wayBack(page).click();
  await expect(lesson.next).toBeEnabled();
});

test('on a phone, the step’s text returns after its story @long', async ({ swarm, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const lesson = await openStep(swarm, 'routing-mesh', 3);
  await wayBack(page).click();
  await expect(lesson.region.getByText('Here is your request again')).toBeInViewport();
});

const QUESTION = `---
title: Asked first
start: first-swarm
---

## Guess

~~~step
follow: true
time: paused
~~~

~~~run
node1: curl -s -o /dev/null node2
~~~

~~~predict
question: Where did the request enter?
answers: [{ say: node1 }, { say: node2, right: true, feedback: It did. }]
~~~

~~~do
node1: docker service scale -d web=1
~~~

~~~goals
- { say: One task runs, check: { service: web, running: 1 } }
~~~
`.replaceAll('~', '`');

test('the story waits for the answer, and an action ends the pause behind it @long', async ({ swarm, page }) => {
  const lesson = new LessonColumn(swarm);
  await lesson.openOwn(QUESTION);
  await expect(lesson.region.locator('[data-busy]')).toHaveCount(0);
  await swarm.painted();
  await expect(captionOf(page)).toBeHidden();
  await lesson.answer([1]);
  await expect(captionOf(page)).toContainText('The request enters at node2');
  await lesson.region.locator('[data-move]').click();
  await expect(lesson.next).toBeEnabled({ timeout: 30_000 });
});

test('the clicker walks a scene’s request in both directions, also after an export @long', async ({ swarm, page }) => {
  test.slow();
  const presenter = new PresenterBar(page);
  const press = async (key: string, position: number, text: string): Promise<void> => {
    await page.keyboard.press(key);
    await presenter.expectAt(position);
    await expect(presenter.band.getByText(text)).toBeVisible();
  };
  await swarm.openRunning('./?scene=routing-mesh');
  await presenter.expectAt(1);
  await press('PageDown', 2, 'It refuses the connection');
  await press('PageDown', 3, 'The request enters at node1');
  await press('PageUp', 2, 'It refuses the connection');
  await press('PageDown', 3, 'The request enters at node1');
  await press('PageDown', 3, 'The load balancer on node1 picks');
  await expect(presenter.band).not.toContainText('Right answer');

  await page.getByRole('button', { name: 'Export this scene' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Pictures', exact: true }).click();
  await download;
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(presenter.band).toContainText('The load balancer on node1 picks');

  await presenter.finishStory();
  await expect(presenter.band).toContainText('Right answer');
  await press('PageDown', 4, 'Its own task, always');
  await press('PageUp', 3, 'Every node accepts a published port');
  await press('PageUp', 3, 'The reply takes the same way back');

  await presenter.toggleControls();
  await page.getByRole('button', { name: /^Kill node2/ }).click();
  await expect(presenter.band).toContainText('Page Down returns to the scene.');
  await press('PageDown', 3, 'Every node accepts a published port');
});
