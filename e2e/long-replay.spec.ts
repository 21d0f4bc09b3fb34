/** Saved work that takes long to replay, cannot be verified or is refused. */
import { readFileSync } from 'node:fs';
import { deflateRawSync } from 'node:zlib';
import { expect, type Locator, type Page } from '@playwright/test';
import { openFile } from './support/open.ts';
import { SwarmPage, test } from './support/swarm-page.ts';

/** Six days take far longer to replay than any test. */
const ENDLESS = 6 * 24 * 3600 * 1e6;

const progress = (page: Page): Locator => page.getByRole('region', { name: 'Replaying the history' });
const notice = (page: Page): Locator => page.getByRole('complementary', { name: 'Saved work' });

async function sessionOf(page: Page, change: object): Promise<string> {
  const { file } = await page.evaluate(() => window.swarmscope.share());
  return JSON.stringify({ ...JSON.parse(file), ...change });
}

const endlessLink = async (page: Page): Promise<string> =>
  `1.${deflateRawSync(await sessionOf(page, { at: ENDLESS, executed: 1e12 })).toString('base64url')}`;

const openSaved = (page: Page, text: string): Promise<void> => openFile(page, { name: 'session.json', text });

test('a cancelled or refused file leaves the cluster as it was, and says so', async ({ swarm, page }) => {
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=4');
  const before = await swarm.snapshot();
  await openSaved(page, await sessionOf(page, { at: ENDLESS, executed: 1e12 }));
  await expect(progress(page)).toContainText('of 144:00:00');
  await progress(page).getByRole('button', { name: 'Cancel' }).click();
  await expect(notice(page)).toContainText('Your cluster was kept');
  await openSaved(page, '{"swarmscope":2}');
  await expect(page.getByRole('dialog', { name: 'The cluster could not be opened' })).toContainText(
    'Your cluster was kept',
  );
  expect(await swarm.snapshot()).toEqual(before);
});

test('a long link with punctuation after it can be cancelled and tried again @long', async ({
  swarm,
  page,
  context,
}) => {
  await swarm.open();
  const link = await endlessLink(page);
  const other = new SwarmPage(await context.newPage());
  await other.page.goto(`./#s=${link}).`);
  await progress(other.page).getByRole('button', { name: 'Cancel' }).click();
  await expect(notice(other.page)).toContainText('A new cluster is running instead.');
  await notice(other.page).getByRole('button', { name: 'Try again' }).click();
  await expect(progress(other.page)).toContainText('your current cluster stays');
  expect(other.errors).toEqual([]);
});

test('a format 1 session that cannot be verified says so @long', async ({ swarm, page }) => {
  const session = JSON.parse(readFileSync('src/testing/testdata/saved-v1/7-session.json', 'utf8'));
  await swarm.open();
  await openSaved(page, JSON.stringify({ ...session, hash: 'another engine' }));
  await expect(notice(page)).toContainText('This cluster could not be verified');
});

test('cancelling the replay of a lesson’s cluster keeps the user’s cluster @long', async ({ swarm, page }) => {
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=4');
  const steps = [{ title: 'First step', text: ['Read me.'] }];
  const file = JSON.stringify({ swarmscopeLesson: 1, title: 'Endless', moment: await endlessLink(page), steps });
  await openFile(page, { name: 'a.lesson.json', text: file }, 'Take the lesson');
  await progress(page).getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('region', { name: 'Lesson', exact: true })).toBeHidden();
  await expect(notice(page)).toContainText('Your cluster was kept');
  expect((await swarm.snapshot()).services[0]!.desired).toBe(4);
});

test('a good link closes the report on a broken one @long', async ({ swarm, page }) => {
  await swarm.open();
  const { address } = await page.evaluate(() => window.swarmscope.share());
  const report = page.getByRole('dialog', { name: 'The cluster could not be opened' });
  await page.goto(address.slice(0, -20));
  await expect(report).toBeVisible();
  await page.goto(address);
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

test('input during a replay acts on neither cluster, and the terminal says so @long', async ({ swarm, page }) => {
  await swarm.open();
  const terminal = await swarm.openTerminal('node1');
  const kill = (await page.getByRole('button', { name: 'Kill node5', exact: true }).boundingBox())!;
  const { address } = await page.evaluate(() => window.swarmscope.share());
  await page.goto(`./#s=${await endlessLink(page)}`);
  await expect(progress(page)).toBeVisible();
  await page.keyboard.type('docker service rm web\n');
  await page.mouse.click(kill.x + kill.width / 2, kill.y + kill.height / 2);
  // This link ends the endless replay, and its cluster replaces the user's.
  await page.goto(address);
  await terminal.expectText(/Not run, .*: docker service rm web/);
  await swarm.advance(5);
  expect((await swarm.snapshot()).services.map(({ name }) => name)).toContain('web');

  await page.goto(`./#s=${await endlessLink(page)}`);
  await expect(progress(page)).toBeVisible();
  await page.mouse.click(kill.x + kill.width / 2, kill.y + kill.height / 2);
  await progress(page).getByRole('button', { name: 'Cancel' }).press('Enter');
  await expect(notice(page)).toContainText('Your cluster was kept');
  expect((await swarm.machine('node5')).power).toBe(true);
});

test('a link opens again after it was cancelled, and after a reload during its replay @long', async ({
  swarm,
  page,
}) => {
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=4');
  const address = `./#s=${await endlessLink(page)}`;
  await page.goto(address);
  await progress(page).getByRole('button', { name: 'Cancel' }).click();
  await notice(page).getByRole('button', { name: 'Try again' }).click();
  await progress(page).getByRole('button', { name: 'Cancel' }).click();
  await expect(notice(page).getByRole('button', { name: 'Try again' })).toBeVisible();
  await expect.poll(() => new URL(page.url()).hash).toBe('');
  await page.goto(address);
  await expect(progress(page)).toBeVisible();
  await page.reload();
  await expect(progress(page)).toBeVisible();
});

test('an edited file is not blamed on the simulator alone @long', async ({ swarm, page }) => {
  await swarm.open();
  const session = JSON.parse(await sessionOf(page, {}));
  session.start.seed += 1;
  await openSaved(page, JSON.stringify(session));
  await expect(notice(page)).toContainText('or the saved data was edited');
});
