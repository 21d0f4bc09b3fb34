/** Takes lessons as a learner would, and opens a shared link. */
import { expect, type Locator, type Page } from '@playwright/test';
import { chapters } from '../src/content/lessons/course.ts';
import type { Snapshot } from '../src/protocol/snapshot.ts';
import { SwarmPage, test } from './support/swarm-page.ts';

const lessonOf = (page: Page) => page.getByRole('region', { name: 'Lesson', exact: true });
const next = (page: Page) => lessonOf(page).getByRole('button', { name: /^(Next|Finish)$/ });

/** Opens the lesson list, starts a lesson and pauses its clock. */
async function begin(swarm: SwarmPage, title: string): Promise<Locator> {
  const { page } = swarm;
  await page.getByRole('button', { name: 'Learn' }).click();
  await page.getByRole('dialog', { name: 'Learn' }).getByRole('button', { name: title }).click();
  const lesson = lessonOf(page);
  await expect(lesson.getByRole('heading', { level: 2 })).toHaveText(title);
  await pauseLesson(swarm);
  return lesson;
}

/** Waits until the lesson has created its cluster and started the clock, then pauses it again. */
async function pauseLesson(swarm: SwarmPage): Promise<void> {
  await expect(lessonOf(swarm.page).getByRole('heading', { level: 2 })).toBeVisible();
  await expect(lessonOf(swarm.page).getByText('Setting up the cluster for this lesson')).toBeHidden();
  await swarm.page.evaluate(() => window.swarmscope.time.pause());
}

/** Advances time until the step is done. */
async function advanceUntilDone(swarm: SwarmPage, limitSeconds = 90): Promise<void> {
  for (let passed = 0; passed < limitSeconds; passed += 2) {
    if (await next(swarm.page).isEnabled()) return;
    await swarm.advance(2);
  }
  await expect(next(swarm.page)).toBeEnabled();
}

/**
 * Returns a snapshot that can be compared between pages. The start of a leaderless period is left out: it depends on
 * when a page first saw it.
 */
async function comparableSnapshot(swarm: SwarmPage): Promise<Snapshot> {
  const snapshot = await swarm.snapshot();
  return { ...snapshot, quorum: snapshot.quorum && { ...snapshot.quorum, leaderlessSince: null } };
}

/** Presses each button in the step's text, advancing time after each, and continues to the next step. */
async function takeStep(swarm: SwarmPage, title: string): Promise<void> {
  const lesson = lessonOf(swarm.page);
  await expect(lesson.getByRole('heading', { level: 3 })).toHaveText(title);
  for (const button of await lesson.getByRole('paragraph').getByRole('button').all()) {
    await button.click();
    await swarm.advance(8);
  }
  await advanceUntilDone(swarm);
  await next(swarm.page).click();
}

test('a service is created, scaled and removed, and the lesson stays done', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const lesson = await begin(swarm, 'Create and scale a service');
  await expect(next(page)).toBeDisabled();
  await expect(lesson.getByRole('listitem')).toHaveText([/Three web tasks are running: not done yet/]);
  // The picture shows what is missing until the goal is reached.
  const missing = page.getByRole('region', { name: 'Still missing' });
  await expect(missing).toContainText('3 more web tasks');
  await takeStep(swarm, 'Create a service');
  // The step asks where the next tasks will run, so the hint must not reveal it.
  await expect(missing).toContainText('2 more web tasks');

  // Reaching the goal in another way than the text suggests also counts.
  await lesson.getByRole('radio', { name: 'One on each node, including the managers' }).check();
  await expect(missing).toContainText('node4: 1 more web task');
  await page.evaluate(() => window.swarmscope.run('node2', 'docker service update -d --replicas 5 web'));
  await advanceUntilDone(swarm);
  await expect(lesson.getByText('Correct.')).toBeVisible();
  await expect(missing).toBeHidden();
  await next(page).click();

  await takeStep(swarm, 'Scale down');
  await takeStep(swarm, 'Remove the service');
  await expect(lesson.getByRole('heading', { level: 3 })).toHaveText('Lesson complete');
  await expect(lesson.getByRole('button', { name: 'Next: Self-healing' })).toBeVisible();

  await swarm.open();
  await page.getByRole('button', { name: 'Learn' }).click();
  await expect(page.getByRole('button', { name: /^Create and scale a service \(done\)/ })).toBeVisible();
});

test('a step can be restarted @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const lesson = await begin(swarm, 'Leader election');
  await expect(page.getByRole('tab', { name: 'Raft' })).toHaveAttribute('aria-selected', 'true');
  await next(page).click();
  await lesson.getByRole('button', { name: 'Power off node1' }).click();
  await swarm.advance(3);
  expect((await swarm.snapshot()).machines[0]!.power).toBe(false);
  await expect(next(page)).toBeDisabled();
  await lesson.getByRole('button', { name: 'Restart the step' }).click();
  await expect.poll(async () => (await swarm.snapshot()).machines[0]!.power).toBe(true);
  await takeStep(swarm, 'The leader fails');
  await takeStep(swarm, 'The old leader returns');
  await expect(lesson.getByRole('heading', { level: 3 })).toHaveText('Lesson complete');
});

test('the goals and buttons of a long step stay in sight on a school laptop @long', async ({ swarm }) => {
  await swarm.page.setViewportSize({ width: 1366, height: 650 });
  await swarm.openRunning('?lesson=ports');
  await pauseLesson(swarm);
  await expect(lessonOf(swarm.page).getByRole('list', { name: 'Goals' })).toBeInViewport({ ratio: 1 });
  await expect(next(swarm.page)).toBeInViewport({ ratio: 1 });
});

// `all-lessons.spec.ts` takes every lesson by keyboard.
test('three lessons from the first click to the last @long', async ({ swarm }) => {
  await swarm.open();
  for (const id of ['init-and-join', 'self-healing', 'routing-mesh']) {
    const { title, steps } = chapters.flatMap(({ lessons }) => lessons).find((lesson) => lesson.id === id)!;
    const lesson = await begin(swarm, title);
    for (const step of steps) await takeStep(swarm, step.title);
    await expect(lesson.getByRole('heading', { level: 3 })).toHaveText('Lesson complete');
  }
});

test('a learner who is stuck gets a hint and can be shown the solution @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  const lesson = await begin(swarm, 'Control task placement');
  await page.evaluate(() =>
    window.swarmscope.run('node1', 'docker service create -d --name metrics prom/node-exporter'),
  );
  await expect(lesson.getByText('This service is replicated')).toBeVisible();
  await page.evaluate(() => window.swarmscope.run('node1', 'docker service rm metrics'));
  await swarm.advance(15);
  await expect(lesson.getByText('This service is replicated')).toBeHidden();
  await page.evaluate(() => window.swarmscope.time.speed(100));
  await lesson.getByRole('button', { name: 'Show me' }).click();
  await expect(next(page)).toBeEnabled({ timeout: 20_000 });
  await expect(lesson.getByRole('listitem')).toHaveText([/metrics is running on all five nodes: done/]);
});

test('a shared link opens the same moment in another page, which continues from there @long', async ({
  swarm,
  context,
}) => {
  const { page } = swarm;
  await swarm.open();
  await page.evaluate(() => window.swarmscope.run('node2', 'docker service scale -d web=4'));
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node1'));
  await swarm.advance(12.3);
  await swarm.view('Raft').click();
  await page.getByRole('button', { name: 'Share this moment' }).click();
  const link = await page.getByLabel('Link to this moment').inputValue();
  expect(link.length).toBeLessThan(2000);

  const other = new SwarmPage(await context.newPage());
  await other.openRunning(link);
  await other.painted();
  expect(await comparableSnapshot(other)).toEqual(await comparableSnapshot(swarm));
  await expect(other.view('Raft')).toHaveAttribute('aria-selected', 'true');
  for (const each of [swarm, other]) await each.advance(40);
  expect(await other.snapshot()).toEqual(await swarm.snapshot());
  expect(other.errors).toEqual([]);

  // A truncated link is reported, and a cluster still opens.
  await other.page.goto('about:blank');
  await other.openRunning(link.slice(0, -30));
  await expect(other.page.getByRole('alert')).toContainText('This link is broken');
  expect((await other.snapshot()).machines).toHaveLength(5);
});

test('the URL can name a lesson @long', async ({ swarm }) => {
  await swarm.openRunning('?lesson=split-brain');
  await expect(lessonOf(swarm.page).getByRole('heading', { level: 2 })).toHaveText('No split brain');
  await expect.poll(async () => (await swarm.snapshot()).machines.length).toBe(5);
});

test('an unknown lesson in the URL opens the list of lessons @long', async ({ swarm }) => {
  await swarm.openRunning('?lesson=nonsense');
  await expect(swarm.page.getByRole('dialog', { name: 'Learn' })).toBeVisible();
});
