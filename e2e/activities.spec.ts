/** Each activity keeps to its own cluster, and Undo, Back and Reload work in all of them. */
import { expect } from '@playwright/test';
import { ASSIGNMENT } from '../src/testing/walk/walk.ts';
import { ActivityPage } from './support/activity-page.ts';
import { HomeworkPage } from './support/homework-page.ts';
import { openFile } from './support/open.ts';
import { SwarmPage, test } from './support/swarm-page.ts';

const CREATE = 'docker service create -d --name mine nginx:1.26';

async function begin(swarm: SwarmPage, address = './'): Promise<ActivityPage> {
  const activities = new ActivityPage(swarm);
  await swarm.openRunning(address);
  await activities.settle();
  return activities;
}

test('Undo names a fault and takes it back for good, and so does Ctrl+Z with Start over', async ({ swarm, page }) => {
  const { undo, redo } = await begin(swarm);
  const activities = new ActivityPage(swarm);
  await expect(undo).toHaveAttribute('aria-disabled', 'true');
  await swarm.run('node1', CREATE);
  await page.getByRole('button', { name: 'Kill node3' }).click();
  await swarm.advance(20);
  await expect(undo).toHaveAccessibleName('Undo: kill node3');
  await undo.click();
  await expect(redo).toHaveAccessibleName('Redo: kill node3');
  await swarm.advance(30);
  expect(await activities.poweredOff()).toEqual([]);
  expect(await page.evaluate(() => window.swarmscope.branches())).toHaveLength(1);
  await page.keyboard.press('Control+Shift+z');
  await expect.poll(() => activities.poweredOff()).toEqual(['node3']);

  await swarm.more('Start over');
  await expect(undo).toHaveAccessibleName('Undo: start over');
  expect(await activities.services()).toEqual(['web']);
  await page.keyboard.press('Control+z');
  await expect(redo).toHaveAccessibleName('Redo: start over');
  expect([await activities.services(), await activities.poweredOff()]).toEqual([['mine', 'web'], ['node3']]);
});

test('a lesson is an entry of the history, and leaving it returns to your cluster @long', async ({ swarm, page }) => {
  const activities = await begin(swarm);
  const { lesson } = activities;
  await swarm.run('node1', CREATE);
  await activities.start('Learn', 'The leader dies');
  await expect(page).toHaveURL(/\?lesson=leader-dies$/);
  await expect(page).toHaveTitle(/^The leader dies/);
  await lesson.next.click();
  await expect(page).toHaveURL(/step=2$/);
  await activities.go('back');
  await expect(lesson.region).toBeHidden();
  expect(await activities.services()).toContain('mine');
  await activities.go('forward');
  await expect(lesson.region).toContainText('Step 2 of');
  await activities.leave();
  await activities.reload();
  await expect(lesson.region).toBeHidden();
  expect([await activities.services(), new URL(page.url()).search]).toEqual([['mine', 'web'], '']);
  // Its title resumes it.
  await activities.start('Learn', 'The leader dies');
  await expect(lesson.region).toContainText('Step 2 of');
});

test('a scene leaves nothing behind for the plain address @long', async ({ swarm, page, context }) => {
  const activities = await begin(swarm);
  await swarm.run('node1', CREATE);
  await activities.saved();
  await begin(swarm, './?scene=leader-dies');
  await page.close();
  const again = await begin(new SwarmPage(await context.newPage()));
  await expect(again.page.getByRole('button', { name: 'Teach' })).toBeVisible();
  expect(await again.describe()).toMatchObject({ kind: 'free', hasTerminal: true });
  expect(await again.services()).toContain('mine');
});

test('a step is a place: linked, shown again by Back, and worth nothing if skipped', async ({ swarm, page }) => {
  const activities = await begin(swarm, './?lesson=leader-dies&step=4');
  const { lesson, undo } = activities;
  await expect(lesson.step).toHaveText('What just happened');
  expect(await activities.poweredOff()).toEqual(['node1']);
  await expect(undo).toHaveAttribute('aria-disabled', 'true');
  await lesson.button('Back').click();
  await lesson.button('Back').click();
  await activities.settle();
  await expect.poll(() => activities.poweredOff()).toEqual([]);
  // An experiment in an earlier step stays there.
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node4'));
  await undo.click();
  await expect(undo).toHaveAttribute('aria-disabled', 'true');
  expect(await activities.poweredOff()).toEqual([]);
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node5'));
  await activities.goToStep(4);
  await expect.poll(() => activities.poweredOff()).toEqual(['node1']);
  // A jump builds another cluster, and Back returns to this one.
  await page.evaluate(() => window.swarmscope.fault('power-off', 'node4'));
  await activities.goToStep(8);
  await activities.go('back');
  await expect(lesson.step).toHaveText('What just happened');
  expect(await activities.poweredOff()).toEqual(['node1', 'node4']);
  await activities.go('forward');
  await lesson.next.click();
  await expect(lesson.region).toContainText('You have skipped steps');
  await expect(lesson.region).not.toContainText(/Lesson complete|All steps completed/);
  const progress = await page.evaluate(() => JSON.parse(localStorage['swarmscope.lessons']));
  expect(progress).toMatchObject({ done: [], steps: { 'leader-dies': 0 } });
});

test('a goal that was reached outlasts a reload, and follows Undo and Redo @long', async ({ swarm, page }) => {
  const activities = await begin(swarm, './?lesson=leader-dies&step=7');
  const { lesson, undo, redo } = activities;
  const leader = await swarm.leader();
  await page.evaluate((node) => window.swarmscope.fault('power-off', node), leader);
  await swarm.advance(30);
  await page.evaluate((node) => window.swarmscope.fault('power-on', node), leader);
  await lesson.advanceUntilDone();
  await activities.reload();
  await expect(lesson.next).toBeEnabled();
  await undo.click();
  await undo.click();
  await expect(undo).toHaveAttribute('aria-disabled', 'true');
  await expect(lesson.next).toBeDisabled();
  await redo.click();
  await redo.click();
  await expect(lesson.next).toBeEnabled();
});

test("a half-finished lesson's title resumes its cluster, and Undo leaves no notice @long", async ({ swarm }) => {
  const activities = await begin(swarm);
  const { lesson, undo, redo } = activities;
  await activities.start('Learn', 'Create and scale');
  await swarm.run('node1', 'docker service create --name web --replicas 2 -p 80:80 traefik/whoami');
  await lesson.advanceUntilDone();
  await swarm.advance(1);
  await undo.click();
  await expect(lesson.next).toBeDisabled();
  await swarm.painted();
  await expect(lesson.region).not.toContainText('differs from the lesson');
  await redo.click();
  await lesson.advanceUntilDone();
  await activities.leave();
  await activities.start('Learn', 'Create and scale');
  await expect(undo).toHaveAccessibleName(/--name web/);
  await expect(lesson.next).toBeEnabled();
});

test('the list of an assignment has an address, and Back returns to it @long', async ({ swarm, page }) => {
  const activities = new ActivityPage(swarm);
  const homework = new HomeworkPage(swarm);
  await homework.open(ASSIGNMENT);
  await homework.enterName('Student');
  await expect(page).toHaveURL(/\?homework=walk$/);
  await expect(page).toHaveTitle(/^Walk/);
  await activities.reload();
  const list = page.getByRole('dialog', { name: 'Walk' });
  await expect(list).toBeVisible();
  await homework.take('The leader dies');
  await activities.go('back');
  await expect(list).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page).not.toHaveURL(/homework/);
});

test('on a phone, a mistake is named while the terminal covers the lesson @long', async ({ swarm, page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  const { lesson } = await begin(swarm, './?lesson=create-and-scale');
  await lesson.region.getByRole('button', { name: /Collapse/ }).click();
  await swarm.run('node1', 'docker service create --name wbe --replicas 2 -p 80:80 traefik/whoami');
  await expect(page.getByRole('button', { name: /Hint: The service must be named web/ })).toBeVisible();
});

test("a lesson's button at a busy terminal says so, and can interrupt @long", async ({ swarm }) => {
  const { lesson } = await begin(swarm, './?lesson=one-machine');
  const button = lesson.region.getByRole('button', { name: /docker compose up/ });
  const host = /^Run on (\S+):/.exec((await button.getAttribute('aria-label'))!)![1]!;
  await swarm.terminal(host).enter('sleep 600');
  await button.click();
  await expect(lesson.region).toContainText(/is still running: sleep 600/);
  await lesson.button('Interrupt it').click();
  await lesson.advanceUntilDone();
  await expect(lesson.button('Interrupt it')).toBeHidden();
});

test('a framed page adds no entry to the history of its host @long', async ({ swarm, page }) => {
  await page.route('**/host.html', (route) =>
    route.fulfill({ contentType: 'text/html', body: '<iframe src="./" width="1366" height="700"></iframe>' }),
  );
  await page.goto('./host.html');
  const frame = page.frameLocator('iframe');
  const before = await page.evaluate(() => history.length);
  await frame.getByRole('button', { name: /intro/i }).click();
  await frame.getByRole('button', { name: 'Leave the lesson' }).click();
  await expect(frame.getByRole('button', { name: 'Kill the leader' })).toBeVisible();
  expect([await page.evaluate(() => history.length), swarm.errors]).toEqual([before, []]);
});

for (const isScripted of [false, true])
  test(`an unattended tab ${isScripted ? 'that a script drives plays on' : 'pauses, and says so'} @long`, async ({
    swarm,
    page,
  }) => {
    await page.clock.install();
    await swarm.openRunning();
    await expect(swarm.terminal('node1').input).toBeAttached();
    if (isScripted) await swarm.snapshot();
    const pause = page.getByRole('button', { name: 'Pause', exact: true });
    const idle = async (minutes: number): Promise<void> => {
      for (let minute = 0; minute < minutes; minute++) await page.clock.fastForward('01:00');
    };
    await idle(20);
    await page.mouse.move(300, 300);
    await idle(25);
    await expect(pause).toBeVisible();
    await idle(6);
    if (isScripted) return expect(pause).toBeVisible();
    const notice = page.getByRole('complementary', { name: 'Paused' });
    await expect(notice).toContainText('30 minutes');
    await expect(pause).toBeHidden();
    await notice.getByRole('button', { name: 'Continue' }).click();
    await expect(pause).toBeVisible();
    await expect(notice).toBeHidden();
  });

test('at the limit of its history, a cluster starts over with its files @long', async ({ swarm, page }) => {
  await begin(swarm, './?start=1+0');
  await swarm.run('node1', 'echo remember > note.txt');
  const { file } = await page.evaluate(() => window.swarmscope.share({ include: ['note.txt'] }));
  const session = JSON.parse(file);
  const filler = { kind: 'abandon', at: session.at, after: session.executed };
  session.inputs.push(...Array(49_990).fill(filler));
  await openFile(page, { name: 'long.json', text: JSON.stringify(session) });
  await expect(page.getByRole('dialog')).toBeHidden();
  await swarm.run('node1', 'for n in $(seq 20); do docker config create c$n note.txt; done');
  const notice = page.getByRole('complementary', { name: 'Saved work' });
  await expect(notice).toContainText('Everything so far is saved');
  await notice.getByRole('button', { name: 'Start over with my files' }).click();
  await expect(notice).toBeHidden();
  await expect
    .poll(async () => (await swarm.run('node1', 'cat note.txt; docker config ls -q')).screen)
    .toBe('remember');
});
