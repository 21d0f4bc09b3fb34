/** A teacher grades the saved sample class. The recordings are replayed by the page's own worker. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, type Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { seriousFindings } from './support/axe.ts';
import { ClassResultsPage, dropPaths, SAMPLE_FOLDER } from './support/class-results.ts';
import { test } from './support/swarm-page.ts';

const ASSIGNMENT = join(SAMPLE_FOLDER, 'assignment.md');
const RESULTS = join(SAMPLE_FOLDER, 'results');
const [GOOD, BAD] = ['student-01.json', 'student-02.json'].map((name) => join(RESULTS, name)) as [string, string];

const read = (path: string): string => readFileSync(path, 'utf8');
const edited = (path: string, changes: object): string => JSON.stringify({ ...JSON.parse(read(path)), ...changes });

function write(name: string, content: string | Uint8Array): string {
  const path = test.info().outputPath(name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, content);
  return path;
}

const isPlaying = (page: Page): Promise<boolean> =>
  page.getByRole('button', { name: 'Pause', exact: true, includeHidden: true }).isVisible();

test('a dropped folder is graded, shown by student and question, and downloaded @long', async ({ swarm, page }) => {
  const results = new ClassResultsPage(page);
  await swarm.openFullyLoaded();
  // The sample folder also holds the work of other classes.
  const folder = dirname(write('saved-results/assignment.md', read(ASSIGNMENT)));
  cpSync(RESULTS, join(folder, 'results'), { recursive: true });
  await dropPaths(page, folder);
  // A student could have put this file into the folder.
  await expect(results.dialog).toContainText('saved-results/assignment.md');
  await expect(results.names).toHaveCount(0);
  await results.button('Use this copy').click();
  await expect(results.status).toContainText('2 results');
  const mayLeave = () => dispatchEvent(new Event('beforeunload', { cancelable: true }));
  expect(await page.evaluate(mayLeave)).toBe(false);
  await expect(results.row('Student 01').getByRole('cell')).toContainText(['7/7', '3/3', '0', '100 %', 'Replayed']);
  await expect(results.row('Student 02').getByRole('cell')).toContainText(['0/7', '0/3', '0', '0 %', 'Replayed']);
  await expect(results.dialog).toContainText('It cannot prove who typed, or whether answers were looked up.');

  await results.button('Score').click();
  await expect(results.names).toHaveText(['Student 02', 'Student 01']);
  await results.button('Student 02').click();
  const item = results.dialog.getByRole('region', { name: 'A scored test' });
  await expect(item).toContainText('Answered: VXLAN');
  await expect(item).toContainText('Right: Gossip; VXLAN');
  await expect(item.getByRole('img', { name: 'Goal not met' })).toBeVisible();
  await expect(item.getByRole('region', { name: 'Commands' })).toContainText('-p 8080:81 nginx');
  const missed = results.dialog.getByRole('region', { name: 'What to explain again' });
  await expect(missed).toContainText('Which of these use UDP?');
  await expect(missed).toContainText('answers on port 8080');
  await missed.getByRole('button', { name: /^Show all/ }).click();
  await expect(missed).toContainText('candidates in term 8 at the same moment. What happens next?');
  expect(await seriousFindings(swarm, 'dialog')).toEqual([]);

  expect(await results.downloadCsv()).toMatch(/^\uFEFFName,Score \(%\),.*\r\nStudent 01,100,16,.*\r\nStudent 02,0,0,/);
  await results.dialog.getByLabel('Format of the CSV file').selectOption(';');
  expect(await results.downloadCsv()).toMatch(/\r\nStudent 01;100;16;/);
});

test('a platform’s zip is graded against the chosen copy, and each bad file has its reason @long', async ({
  swarm,
  page,
}) => {
  const results = new ClassResultsPage(page);
  const files = {
    'a/result.json': read(GOOD),
    'b/result.json': edited(BAD, { percent: 100 }),
    'b/easier.md': read(ASSIGNMENT).replace('node1:8080/', 'node1:8081/'),
    'c/result.json': read(GOOD).slice(0, 300),
    'd/result.json': edited(GOOD, { assignment: { id: 'other', title: 'Other' } }),
    'e/result.json': read(GOOD),
    'f/essay.txt': 'Swarm is easy.',
  };
  const zip = zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)])));
  await swarm.openFullyLoaded();
  await dropPaths(page, write('all.zip', zip));
  await results.choose('Choose the assignment’s file', GOOD);
  await expect(results.dialog.getByRole('alert')).toHaveText('This is not the file of an assignment or a lesson.');
  await results.choose('Choose the assignment’s file', ASSIGNMENT);
  await expect(results.status).toContainText('2 results');
  await expect(results.row('Student 02')).toContainText('0 %The file claims 100 %.');
  await expect(results.rejected).toHaveText([
    /c\/result.json.*damaged/,
    /essay.txt.*not a result/,
    /easier.md.*was not used/,
    /d\/result.json.*another assignment/,
    /e\/result.json.*duplicate/,
  ]);

  await results.choose('Add files', write('late.json', edited(GOOD, { name: '=1+1', id: 'copy' })));
  await expect(results.row('=1+1')).toContainText('Same run as Student 01.');
  const csv = await results.downloadCsv();
  expect(csv).toContain("\r\n'=1+1,");
  expect(csv).toContain(',Not counted: This is not a result file.,,all.zip/f/essay.txt');
  // On the ordinary page, this file would open the import.
  await dropPaths(page, write('stack.yml', 'services: { web: { image: nginx } }'));
  await expect(results.rejected.filter({ hasText: 'stack.yml' })).toContainText('not a result');
  await expect(page.getByRole('dialog')).toHaveCount(1);
});

test('a run is watched from where the student took over, and the results stay as they were @long', async ({
  swarm,
  page,
}) => {
  const results = new ClassResultsPage(page);
  await swarm.openFullyLoaded();
  await dropPaths(page, GOOD, BAD, ASSIGNMENT);
  await expect(results.status).toContainText('2 results');
  await results.button('Score').click();
  const before = await results.downloadCsv();
  await results.row('Student 02').getByRole('button', { name: 'Watch' }).click();
  await page.getByRole('menuitem', { name: 'A scored test' }).click();

  const bar = page.getByRole('complementary', { name: 'A student’s run' });
  await expect(bar).toContainText('Run of Student 02 · A scored test · goal not met');
  await page.evaluate(() => window.swarmscope.time.pause());
  expect((await swarm.snapshot()).services).toEqual([]);
  await bar.getByRole('button', { name: 'Skip to the next command' }).click();
  await expect(bar).toContainText('node1 $ docker service create -d --name web -p 8080:81 nginx');
  await swarm.advanceUntil('the student’s service', ({ services }) => services.length === 1);
  await bar.getByRole('button', { name: 'Goals and commands' }).click();
  await expect(page.getByRole('dialog', { name: 'Goals and commands' })).toContainText('-p 8080:81 nginx');
  await page.keyboard.press('Escape');
  await swarm.run('node1', 'docker service create -d --name mine nginx');
  await expect(bar).toContainText('no longer the student’s run');

  await bar.getByRole('button', { name: 'Back to the results' }).click();
  await expect(results.names).toHaveText(['Student 02', 'Student 01']);
  await expect(results.button('Student 02')).toBeFocused();
  expect(await results.downloadCsv()).toBe(before);
  await results.button('Close').click();
  await page.evaluate(() => window.swarmscope.load('first-swarm'));
  await expect(bar).toBeHidden();
});

test('the teacher’s own copy is found, and grading pauses time and can be cancelled @long', async ({ swarm, page }) => {
  const results = new ClassResultsPage(page);
  const own = { 'sample-homework': { title: 'My own copy', items: [{ id: 'incident-18-easy' }] } };
  await page.addInitScript((text) => {
    localStorage.setItem('swarmscope.own-assignments', text);
    // The second replay waits for the test, so that grading is still going on when it is cancelled.
    const post = Worker.prototype.postMessage;
    let replays = 0;
    Worker.prototype.postMessage = function (this: Worker, ...message: Parameters<typeof post>) {
      const send = (): void => post.apply(this, message);
      if (message[0]?.call?.call === 'replay-challenge' && ++replays === 2) addEventListener('release', send);
      else send();
    } as typeof post;
  }, JSON.stringify(own));
  await swarm.openFullyLoaded();
  await swarm.timeBar.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => isPlaying(page)).toBe(true);
  await dropPaths(page, RESULTS);
  await expect(results.dialog.getByRole('heading', { name: 'My own copy' })).toBeVisible();
  await expect(results.names).toHaveText(['Student 01']);
  await expect(results.dialog.getByRole('progressbar')).toHaveAttribute('aria-valuenow', '1');
  await expect(results.button('Download CSV')).toBeDisabled();
  expect(await isPlaying(page)).toBe(false);

  await results.button('Cancel').click();
  await page.evaluate(() => dispatchEvent(new Event('release')));
  await expect(results.status).toContainText('Stopped after 1 of 2 files.');
  await results.button('Continue').click();
  await expect(results.names).toHaveText(['Student 01', 'Student 02']);
  await expect(results.row('Student 02')).toContainText('goal not met');
  await expect(results.rejected).toHaveCount(0);
  await page.keyboard.press('Escape');
  await expect.poll(() => isPlaying(page)).toBe(true);

  await page.getByRole('button', { name: 'Teach', exact: true }).click();
  await page.getByRole('button', { name: 'Grade My own copy' }).click();
  await expect(results.names).toHaveCount(2);
  await results.button('Another class').click();
  await results.button('Close').click();
  await page.getByRole('button', { name: 'Teach', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Grade My own copy' })).toBeVisible();
  await dropPaths(page, BAD);
  await expect(results.names).toHaveText(['Student 02']);
});

test('a dropped folder without results still leads to the import @long', async ({ swarm, page }) => {
  await swarm.openFullyLoaded();
  write('shop/settings.json', '{}');
  await dropPaths(page, dirname(write('shop/stack.yml', 'services: { web: { image: nginx } }')));
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Import/ })
    .click();
  await swarm.advanceUntil('the stack', ({ services }) => services.some(({ name }) => name === 'shop_web'));
});
