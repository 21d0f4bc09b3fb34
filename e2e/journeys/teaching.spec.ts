/** A teacher writes a lesson, makes an assignment and grades a class. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { expect, type Locator, type Page } from '@playwright/test';
import { strToU8, zipSync } from 'fflate';
import { seriousFindings } from '../support/axe.ts';
import { ClassResultsPage, dropPaths, SAMPLE_FOLDER } from '../support/class-results.ts';
import { openFile } from '../support/open.ts';
import { type SwarmPage, test } from '../support/swarm-page.ts';

const button = (within: Page | Locator, name: string): Locator => within.getByRole('button', { name, exact: true });

const dialog = (page: Page, name: string): Locator => page.getByRole('dialog', { name, exact: true });

const itemsIn = (within: Page | Locator): Locator => within.getByRole('list', { name: 'Items' }).getByRole('listitem');

async function download(page: Page): Promise<string> {
  const coming = page.waitForEvent('download');
  await button(page, 'Download as a file').click();
  return readFileSync(await (await coming).path(), 'utf8');
}

/** Leaves the editor open on an assignment of a test and an incident. */
async function makeHomework(swarm: SwarmPage): Promise<Locator> {
  const { page } = swarm;
  await swarm.open();
  await button(page, 'Teach').click();
  await page.getByLabel('Title of a new assignment').fill('Homework 2');
  await button(page, 'Make an assignment').click();
  const editor = dialog(page, 'Edit the assignment');
  await editor.getByLabel('Instructions for students').fill('Due on Friday.\nWork alone.');
  await editor.getByLabel('Find a lesson or test').fill('test consensus');
  await expect(editor.getByRole('region', { name: 'Lessons and tests to add' }).getByRole('listitem')).toHaveText([
    /^Test: Raft consensus\w.+\d min$/,
  ]);
  await button(editor, 'Add Test: Raft consensus').click();
  await editor.getByLabel('Id of an exercise').fill('incident-18-easy');
  await button(editor, 'Add the exercise').click();
  return editor;
}

const lessonOf = (page: Page) => page.getByRole('region', { name: 'Lesson', exact: true });

const next = (page: Page) => lessonOf(page).getByRole('button', { name: /^(Next|Finish)$/ });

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

test('a Markdown file with a mistake is fixed in the editor, and keeps its source', async ({ swarm }) => {
  const { page } = swarm;
  const broken = '---\ntitle: By hand\n---\n<!-- a note -->\n## Look\n\n- A **list**\n\n```do\ndocker node ls\n```\n';
  const fixed = broken.replace('docker', 'node1: docker');
  await swarm.open();
  await openFile(page, { name: 'a.md', text: broken });
  await expect(page.getByRole('alert')).toContainText('Line 10: “docker node ls” is not an action');
  await page.getByRole('button', { name: 'Fix it in the editor' }).click();
  const editor = page.getByRole('region', { name: 'Lesson editor' });
  await editor.getByRole('button', { name: 'Go to line 10' }).click();
  await page.keyboard.type('node1: ');
  await expect(editor.getByRole('status')).toHaveText('1 step, no syntax errors.');
  await editor.getByRole('button', { name: 'Preview' }).click();
  await expect(lessonOf(page)).toContainText('A list');
  await expect(next(page)).toBeEnabled();
  await page.keyboard.press('PageDown');
  await expect(lessonOf(page)).toContainText('Lesson complete');
  await lessonOf(page).getByRole('button', { name: 'Edit this lesson' }).click();
  await expect(editor.getByLabel('Markdown of the lesson')).toHaveValue(fixed);
});

test('an assignment is made, reordered and shared, and its file restores it', async ({ swarm }) => {
  const { page } = swarm;
  const editor = await makeHomework(swarm);
  await button(editor, 'Hard exercise').click();
  await expect(itemsIn(editor)).toHaveText([/Raft consensus\d+ points/, /Troubleshooting 18/, /Hard exercise/]);
  await button(editor, 'Move Troubleshooting 18 up').click();
  await button(editor, 'Remove Troubleshooting 18').click();
  await button(editor, 'Undo the last edit').click();
  await editor.getByLabel('Title').fill('Raft');
  await expect(itemsIn(editor)).toHaveText([/Troubleshooting 18/, /Raft consensus/, /Hard exercise/]);

  await button(editor, 'Share').click();

  const link = await page.getByLabel('Link to this assignment').inputValue();
  expect(link).toMatch(/#a=[\w-]{50,300}$/);
  const file = await download(page);
  expect(file).toMatch(/^assignment: homework-2-[a-z]{6}$/m);
  expect(file).toContain('lesson id=test-consensus');

  await button(page, 'Back to Teach').click();

  await button(page, 'Delete Raft').click();
  await page.reload();
  await button(page, 'Teach').click();
  await button(page, 'Restore it').click();
  await button(page, 'Delete Raft').click();
  await button(page, 'Delete for good').click();
  await openFile(page, { name: 'a.md', text: file }, 'Add it to Teach');
  await expect(button(page, 'Share Raft')).toBeVisible();
  await openFile(page, { name: 'a.md', text: file.replace('title: Raft', 'title: Other') }, 'Add it to Teach');
  await expect(dialog(page, 'Open')).toContainText('another version');
  await button(page, "Keep this browser's version").click();
  await button(page, 'Share Raft').click();
  await expect(page.getByLabel('Link to this assignment')).toHaveValue(link);
  await button(page, 'Try as a student').click();
  await expect(itemsIn(dialog(page, 'Raft'))).toHaveCount(3);
  await expect(page.getByRole('region', { name: 'Instructions' })).toHaveText('Due on Friday.\nWork alone.');
});

test("a platform's zip is graded against the chosen copy, each bad file has its reason, and a run is watched", async ({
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
  expect(await seriousFindings(swarm, 'dialog')).toEqual([]);

  await test.step('a run is watched from where the student took over, and the results stay as they were', async () => {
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

    await expect(results.button('Student 02')).toBeFocused();
    expect(await results.downloadCsv()).toBe(before);
  });
});
