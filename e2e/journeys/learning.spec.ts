/** A student takes lessons, an exercise and a puzzle, and reads a lesson. */
import { expect, type Locator, type Page } from '@playwright/test';
import { LessonColumn } from '../support/lesson-column.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';

const SCALE = 'Run on node1: docker service scale -d web=5';

const RESTORED = 'The cluster was restored to the start of this step.';

/** Restoring plays the earlier steps again. */
const RESTORING = { timeout: 30_000 };

const restoreButton = (lesson: LessonColumn): Locator => lesson.button('Restore the cluster');

async function powerOff(swarm: SwarmPage, host: string): Promise<void> {
  await swarm.page.evaluate((name) => window.swarmscope.fault('power-off', name), host);
  await swarm.advance(1);
}

/** A lesson warns only once the story has ended. */
const settle = (swarm: SwarmPage) =>
  swarm.advanceUntil('the story ends', ({ story }) => !story || story.phase.is === 'recap');

/** Opens "The leader dies" at the step that kills node1. `before` is done while the step before it is shown. */
async function openKillStep(swarm: SwarmPage, before?: () => Promise<void>): Promise<LessonColumn> {
  const lesson = new LessonColumn(swarm);
  await lesson.open('leader-dies');
  await lesson.next.click();
  await before?.();
  await lesson.next.click();
  await expect(lesson.step).toHaveText('Kill the leader');
  await lesson.region.getByRole('button', { name: /10 to 20 seconds/ }).click();
  return lesson;
}

const lessonOf = (page: Page) => page.getByRole('region', { name: 'Lesson', exact: true });

const buttonOf = (page: Page, name: string) => lessonOf(page).getByRole('button', { name, exact: true });

async function guess(page: Page, cause: string): Promise<void> {
  await page.getByRole('radio', { name: cause }).check();
  await buttonOf(page, 'Check').click();
}

const button = ({ page }: SwarmPage, name: string | RegExp) => page.getByRole('button', { name, exact: true });

const link = (from: number, to: number) => [new RegExp(`, from node${from} to node${to}`), 'Deliver'];

async function openPuzzle(swarm: SwarmPage, id: string) {
  const column = new LessonColumn(swarm);
  await column.open(id);
  return column;
}

test('a lesson sets the scene, asks, checks goals and gives hints', async ({ swarm }) => {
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

test('after one kill too many, the lesson says so and restores the cluster', async ({ swarm }) => {
  const lesson = await openKillStep(swarm);
  await lesson.button('Power off node1').click();
  await powerOff(swarm, 'node2');
  await settle(swarm);
  await expect(lesson.region).toContainText('This step cannot continue like this');
  await expect(lesson.region).toContainText('no quorum, so it accepts no changes. node2 is powered off.');
  await expect(restoreButton(lesson)).toBeInViewport({ ratio: 1 });

  await restoreButton(lesson).click();
  await expect(lesson.region).toContainText(RESTORED, RESTORING);
  expect((await swarm.snapshot()).machines.filter(({ power }) => !power)).toEqual([]);
  await lesson.button('Power off node1').click();
  await lesson.advanceUntilDone();
  await expect(lesson.region, 'the answer is kept').toContainText('Correct.');
  await expect(restoreButton(lesson)).toBeHidden();
});

test('an incident hides its fault until the learner names the cause, and is then fixed', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.openRunning('?lesson=incident-3-data-port-closed');
  await expect(buttonOf(page, 'Name the cause')).toBeEnabled();
  await page.evaluate(() => window.swarmscope.time.pause());
  const node = (await swarm.snapshot()).machines.find(({ closedPorts }) => closedPorts.length > 0)!.name;
  expect(await page.locator('body').ariaSnapshot()).not.toContain('4789');

  await buttonOf(page, 'Name the cause').click();
  await guess(page, 'Nodes are drained');
  await expect(page.getByRole('dialog')).toContainText('That is not the cause');
  await guess(page, 'A firewall blocks overlay traffic');
  await expect(page.locator('#stage')).toContainText('4789');

  await page.evaluate(
    (host) => window.swarmscope.run(host, 'sudo iptables -D INPUT -p udp --dport 4789 -j DROP'),
    node,
  );
  await new LessonColumn(swarm).advanceUntilDone();
  await buttonOf(page, 'Next').click();
  await expect(lessonOf(page)).toContainText(`sudo iptables -S INPUT on ${node} showed`);
  await buttonOf(page, 'Finish').click();
  await expect(lessonOf(page)).toContainText('The fix removed the cause');
  await expect(lessonOf(page)).toContainText(`${node} no longer blocks 4789/udp`);
  expect(page.url()).not.toContain('data-port-closed');
  await expect(lessonOf(page)).toContainText('Problem fixed');
});

test('a puzzle is solved by keyboard', async ({ swarm }) => {
  const { region } = await openPuzzle(swarm, 'puzzle-lose-entry');
  for (const name of ['+10 s', 'Time out node3', ...link(3, 2), 'Deliver all', 'Deliver all']) {
    while (!(await button(swarm, name).evaluate((element) => element === document.activeElement)))
      await swarm.page.keyboard.press('Tab');
    await swarm.page.keyboard.press('Enter');
    await swarm.painted();
  }
  await expect(region).toContainText('Solved in 5 moves');
});

test('the figure follows the reader, keeps a prediction open, and saves nothing', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('/read/ten-minutes.html#step-5');
  const entries = await page.evaluate(() => history.length);
  const picture = page.frameLocator('iframe').locator('#stage');
  await page.locator('.live[data-ready]').waitFor();
  await expect(picture).toContainText('term 2');
  await expect(picture).not.toContainText('Powered off');

  await page.locator('#step-5').getByText('Show the answer').click();
  await expect(picture).toContainText('Powered off');
  await page.locator('#step-8').evaluate((step) => step.scrollIntoView());
  await expect(page.frameLocator('iframe').locator('[data-caption]')).toContainText(/answered after.*routing mesh/);
  const traces = async () => [history.length, localStorage.length, sessionStorage.length, await indexedDB.databases()];
  expect(await page.evaluate(traces)).toEqual([entries, 0, 0, []]);

  await page.getByRole('link', { name: 'Try it from here' }).click();
  await expect(page).toHaveURL(/\/\?lesson=ten-minutes&step=8$/);
});
