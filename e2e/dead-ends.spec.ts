/** A lesson whose cluster the learner has damaged says what is wrong, and can always go on. */
import { expect, type Locator } from '@playwright/test';
import { phoneSize } from './support/layout-checks.ts';
import { LessonColumn } from './support/lesson-column.ts';
import { type SwarmPage, test } from './support/swarm-page.ts';

const RESTORED = 'The cluster was restored to the start of this step.';
const SCALE = 'Run on node1: docker service scale -d web=5';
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

/** Opens the sample at the step that scales web. */
async function openScaleStep(swarm: SwarmPage): Promise<LessonColumn> {
  const lesson = new LessonColumn(swarm);
  await lesson.openSample();
  await lesson.next.click();
  await lesson.advanceUntilDone();
  await lesson.next.click();
  await lesson.button('On the workers').click();
  return lesson;
}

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

test('the next command ends the confirmation of a restore @long', async ({ swarm }) => {
  const lesson = new LessonColumn(swarm);
  await lesson.open('init-and-join');
  await swarm.terminal('node1').enter('docker swarm init');
  await lesson.advanceUntil(() => restoreButton(lesson).isVisible());
  await restoreButton(lesson).click();
  await expect(lesson.region).toContainText(RESTORED, RESTORING);
  await swarm.terminal('node1').enter('pwd');
  await expect(lesson.region).not.toContainText(RESTORED);
});

test('Show me restores the cluster first if it has to @long', async ({ swarm }) => {
  const lesson = await openKillStep(swarm, () => powerOff(swarm, 'node2'));
  await lesson.button('Show me').click();
  await expect(lesson.region).toContainText(`is shown from the start of the step. ${RESTORED}`, RESTORING);
  await lesson.advanceUntilDone();
  expect(await swarm.machine('node1')).toMatchObject({ power: false });
});

test('Restart helps when the damage is older than the step @long', async ({ swarm }) => {
  const lesson = await openKillStep(swarm, () => powerOff(swarm, 'node2'));
  await settle(swarm);
  await expect(lesson.region).toContainText("Something may be in this step's way");
  await lesson.button('Restart the step').click();
  await expect(lesson.region).toContainText(RESTORED, RESTORING);
  expect(await swarm.machine('node2')).toMatchObject({ power: true });
});

test('the notice goes when the learner repairs the damage, and harmless damage stays @long', async ({ swarm }) => {
  const lesson = await openKillStep(swarm);
  await expect(lesson.region).not.toContainText('this text may not match');
  await powerOff(swarm, 'node5');
  await settle(swarm);
  await expect(lesson.region).toContainText('this text may not match');
  await powerOff(swarm, 'node2');
  await settle(swarm);
  await expect(restoreButton(lesson)).toBeVisible();
  await swarm.page.evaluate(() => window.swarmscope.fault('power-on', 'node2'));
  await lesson.advanceUntil(() => restoreButton(lesson).isHidden());
  await lesson.button('Show me').click();
  await lesson.advanceUntilDone();
  await expect(lesson.region).not.toContainText(RESTORED);
  expect(await swarm.machine('node5')).toMatchObject({ power: false });
});

test("a user's lesson notices a removed service, also after a reload @long", async ({ swarm }) => {
  const { page } = swarm;
  const lesson = await openScaleStep(swarm);
  await page.waitForFunction(() => sessionStorage.getItem('swarmscope.kept') !== null);
  await swarm.run('node1', 'docker service rm web');
  await expect(lesson.region).toContainText('The service web was removed.');

  await page.reload();
  await expect(lesson.step).toHaveText('Act');
  await expect(lesson.button('On the workers')).toHaveAttribute('aria-pressed', 'true');
  await expect(lesson.region).toContainText('The service web was removed.');
  await restoreButton(lesson).click();
  await expect(lesson.region).toContainText(RESTORED, RESTORING);
  await lesson.button(SCALE).click();
  await lesson.advanceUntilDone();
});

test('Show me ends a command that occupies the terminal @long', async ({ swarm }) => {
  const lesson = await openScaleStep(swarm);
  const terminal = await swarm.openTerminal('node1');
  await terminal.type('docker events');
  await terminal.press('Enter');
  await lesson.button('Show me').click();
  await lesson.advanceUntilDone();
  await terminal.expectText('web scaled to 5');
});

test('the notice appears before the question is answered, and in the collapsed bar of a phone @long', async ({
  swarm,
}) => {
  const { page } = swarm;
  const lesson = new LessonColumn(swarm);
  await page.setViewportSize(phoneSize);
  await lesson.open('leader-dies');
  await lesson.next.click();
  await lesson.next.click();
  await expect(lesson.step).toHaveText('Kill the leader');
  await powerOff(swarm, 'node1');
  await powerOff(swarm, 'node2');
  await settle(swarm);
  await expect(restoreButton(lesson)).toBeInViewport({ ratio: 1 });
  await page.getByRole('button', { name: 'Collapse the panel' }).click();
  await page.getByRole('button', { name: /This step cannot continue like this/ }).click();
  await restoreButton(lesson).click();
  await expect(lesson.region).toContainText(RESTORED, RESTORING);
  await expect(lesson.region.getByRole('button', { name: /10 to 20 seconds/ })).toBeEnabled();
});
