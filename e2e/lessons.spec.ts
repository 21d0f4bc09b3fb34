/** The lesson player, mostly with a sample lesson that uses every kind of block and setting. */
import { expect } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { test } from './support/swarm-page.ts';

const SCALE = 'Run on node1: docker service scale -d web=5';

test('a lesson sets the scene, asks, checks goals and gives hints @medium', async ({ swarm }) => {
  const { page } = swarm;
  const lesson = new LessonColumn(swarm);
  const spotlight = page.locator('[data-spotlight]');
  await page.setViewportSize({ width: 1280, height: 600 });
  await lesson.openSample();

  await test.step('names and the spotlight point at the picture', async () => {
    await expect(lesson.region.locator('mark')).toHaveText(['deploy:', 'replicas: 2']);
    await expect(spotlight).toHaveAttribute('data-spotlight', /^task:\S+ machine:node3$/);
    await lesson.button('node3').focus();
    await expect(spotlight).toHaveAttribute('data-spotlight', 'machine:node3');
  });

  await test.step('a step runs its own actions, but not again after Back', async () => {
    await lesson.next.click();
    await expect(swarm.view('Application')).toHaveAttribute('aria-selected', 'true');
    await lesson.advanceUntilDone();
    await expect(page.getByLabel('Browser window')).toContainText('Welcome to nginx');
    await lesson.button('Back').click();
    await expect(swarm.view('Overview')).toHaveAttribute('aria-selected', 'true');
    await lesson.next.click();
    await expect(lesson.step).toHaveText('Watch');
    await swarm.advance(2);
    await swarm.terminal('node2').expectText('--name cache');
    expect(await swarm.terminal('node2').text()).not.toContain('Error');
  });

  await test.step('the question hides the action, and its feedback comes when the goals are met', async () => {
    await lesson.next.click();
    await expect(lesson.step).toHaveText('Act');
    await expect(lesson.button(SCALE)).toBeHidden();
    await expect(lesson.goals).toBeHidden();
    await lesson.button('On the workers').click();
    await expect(lesson.button(SCALE)).toBeInViewport();
    await expect(lesson.goals).toBeInViewport({ ratio: 1 });
    await expect(lesson.goals).toHaveText('Try it, and watch what happens: not done yet');
    await expect(page.getByRole('region', { name: 'Still missing' })).toBeHidden();
    await expect(lesson.next).toBeDisabled();
    await lesson.button(SCALE).click();
    await lesson.advanceUntilDone();
    await expect(lesson.region.getByText('Managers run tasks too')).toBeInViewport();
    await expect(lesson.goals).toContainText('One of them runs on node4');
  });

  await test.step('a finished step stays finished', async () => {
    await lesson.next.click();
    await swarm.run('node1', 'docker service scale -d web=1');
    await lesson.button('Back').click();
    await expect(lesson.goals.getByRole('listitem')).toHaveText([/: done$/, /: done$/]);
    await lesson.next.click();
  });

  await test.step('hints come one by one, and then the solution', async () => {
    await swarm.run('node1', 'docker node update --availability pause node5');
    await expect(lesson.region).toContainText('A paused node keeps its tasks.');
    await lesson.button('Hint').click();
    await expect(lesson.region).toContainText('A node has an availability.');
    await expect(lesson.region).not.toContainText('docker node update');
    await lesson.button('Hint').click();
    await lesson.button('Show me').click();
    await lesson.advanceUntilDone();
    await lesson.next.click();
    await lesson.button('Finish').click();
    await expect(lesson.step).toHaveText('Lesson complete');
  });
});

test('a step can be restarted, and the terminal follows its output @long', async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await swarm.page.setViewportSize({ width: 1366, height: 650 });
  await lesson.openSample();
  await lesson.next.click();
  await lesson.advanceUntilDone();
  await lesson.next.click();
  await lesson.button('On the workers').click();
  await lesson.button(SCALE).click();
  await lesson.advanceUntilDone();
  await lesson.button('Restart the step').click();
  await expect(lesson.next).toBeDisabled();
  expect(await swarm.desiredTasks('web')).toHaveLength(2);
  await expect(swarm.page.getByRole('button', { name: 'Back to now' })).toBeHidden();
  await lesson.button(SCALE).click();
  await lesson.advanceUntilDone();
  await swarm.terminal('node1').expectLastLine(/docker@node1:~\$/);
  expect(await swarm.terminal('node1').text()).not.toContain('branch');
  await expect(lesson.button('Edit this lesson')).toBeHidden();
});

test('on a phone, the picture stays in sight above the text @long', async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await swarm.page.setViewportSize(phoneSize);
  await lesson.openSample();
  await expect(swarm.stage.locator('[data-ref="machine:node3"]')).toBeInViewport({ ratio: 0.9 });
  await expect(lesson.next).toBeInViewport({ ratio: 1 });
  await expect(lesson.button('Read on')).toBeVisible();
  await swarm.page.getByRole('button', { name: 'Collapse the panel' }).click();
  await expect(lesson.region).toBeHidden();
  await swarm.page.getByRole('button', { name: 'Read', exact: true }).click();
  await expect(lesson.step).toHaveText('Read');
});

test('a story waits at its decisions, is judged at its end, and can be watched again @long', async ({ swarm }) => {
  test.slow();
  const lesson = new LessonColumn(swarm);
  const [onward, verdict] = [lesson.button('Continue'), lesson.region.getByText('Correct.')];
  const waitsAt = async (caption: string | RegExp): Promise<void> => {
    await expect(swarm.caption).toContainText(caption, { timeout: 40_000 });
    await expect(onward).toBeEnabled();
    await expect(verdict).toBeHidden();
    await expect(lesson.goals).not.toContainText('leader');
  };
  await lesson.open('leader-dies&step=3');
  await lesson.answer([1]);
  await lesson.button('Power off node1').click();
  await waitsAt('started an election');
  await onward.click();
  await waitsAt('is the new leader');
  await swarm.page.keyboard.press('PageDown');
  await waitsAt('node1 is marked Down');

  await test.step('the goals are met by now, but a reload brings no early verdict', async () => {
    await swarm.page.reload();
    await expect(onward).toBeVisible({ timeout: 30_000 });
    await expect(verdict).toBeHidden();
    await lesson.advanceUntilDone();
    await expect(verdict).toBeVisible();
  });

  await test.step('Next ends the replay, so the next step begins after the story', async () => {
    const { now } = await swarm.snapshot();
    await lesson.button('Watch again').click();
    await expect(swarm.caption).toContainText('node1 is powered off');
    await lesson.next.click();
    await expect(lesson.step).toHaveText('What just happened');
    expect((await swarm.snapshot()).now).toBeGreaterThanOrEqual(now);
  });
});

test('a question is judged in the next step, when the request has been followed @long', async ({ swarm }) => {
  test.slow();
  const lesson = new LessonColumn(swarm);
  const verdict = lesson.region.getByText('Not quite.');
  await lesson.open('ten-minutes&step=7');
  await lesson.answer([0]);
  await expect(lesson.next).toBeEnabled();
  await expect(verdict).toBeHidden();
  await lesson.next.click();
  await swarm.stage.getByRole('button', { name: 'Send a request', exact: true }).click();
  await expect(swarm.caption).toContainText('The request enters at node1');
  await expect(lesson.next).toBeDisabled();
  await expect(verdict).toBeHidden();
  await expect(verdict).toBeVisible({ timeout: 40_000 });
  await expect(lesson.next).toBeEnabled();
});

test('the URL of a merged lesson opens its successor, with clients in a swarm that publishes a port @long', async ({
  swarm,
}) => {
  const lesson = new LessonColumn(swarm);
  await lesson.open('no-rebalancing');
  await expect(lesson.region).toHaveAttribute('data-lesson', 'drain');
  await lesson.open('leader-dies');
  expect((await swarm.snapshot()).network?.loads).toMatchObject([{ ambient: true, running: true }]);
});

for (const [kind, message] of Object.entries({ lesson: 'has no lesson “nonsense”', homework: 'has not received' }))
  test(`an unknown ${kind} in the URL is reported in the list of lessons @long`, async ({ swarm, page }) => {
    await swarm.openRunning(`?${kind}=nonsense`);
    const dialog = page.getByRole('dialog', { name: 'Learn' });
    await expect(dialog.getByText(message)).toBeInViewport();
    await page.keyboard.press('Escape');
    await page.getByRole('button', { name: 'Learn' }).click();
    await expect(dialog).toBeVisible();
    await expect(dialog.getByText(message)).toHaveCount(0);
  });
