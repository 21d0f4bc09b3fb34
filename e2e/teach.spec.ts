/** Making, editing and sharing an assignment under Teach, and opening it from a link, a file and an address. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type IncomingHttpHeaders } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, type Locator, type Page } from '@playwright/test';
import { seriousFindings } from './support/axe.ts';
import { HomeworkPage } from './support/homework-page.ts';
import { KeepPage } from './support/keep-page.ts';
import { chooseIn, openFile } from './support/open.ts';
import { type SwarmPage, test, waitForAutosave } from './support/swarm-page.ts';

const savedFile = (name: string): URL => new URL(`../src/testing/testdata/saved-results/${name}`, import.meta.url);
const savedLink = new URL(readFileSync(savedFile('assignment.link.txt'), 'utf8').trim()).hash;
const LESSON = '---\ntitle: From afar\n---\n## Look\n\nNothing to do.\n';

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

test('an assignment is made, reordered and shared, and its file restores it @long', async ({ swarm }) => {
  const { page } = swarm;
  const editor = await makeHomework(swarm);
  await button(editor, 'Hard exercise').click();
  await expect(itemsIn(editor)).toHaveText([/Raft consensus\d+ points/, /Troubleshooting 18/, /Hard exercise/]);
  await button(editor, 'Move Troubleshooting 18 up').click();
  await button(editor, 'Remove Troubleshooting 18').click();
  await button(editor, 'Undo the last edit').click();
  await editor.getByLabel('Title').fill('Raft');
  await expect(itemsIn(editor)).toHaveText([/Troubleshooting 18/, /Raft consensus/, /Hard exercise/]);
  expect(await seriousFindings(swarm, 'dialog')).toEqual([]);

  await button(editor, 'Share').click();
  const code = page.getByRole('img', { name: 'QR code of the link' });
  await button(page, 'Fill the screen').click();
  await expect.poll(async () => (await code.boundingBox())!.height).toBeGreaterThanOrEqual(page.viewportSize()!.height);
  await code.click();
  await expect(page.locator(':fullscreen')).toHaveCount(0);
  const link = await page.getByLabel('Link to this assignment').inputValue();
  expect(link).toMatch(/#a=[\w-]{50,300}$/);
  const file = await download(page);
  expect(file).toMatch(/^assignment: homework-2-[a-z]{6}$/m);
  expect(file).toContain('lesson id=test-consensus');

  await button(page, 'Back to Teach').click();
  expect(await seriousFindings(swarm, 'dialog')).toEqual([]);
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

test('an edit of a shared assignment is confirmed, or made in a copy @long', async ({ swarm }) => {
  const { page } = swarm;
  const editor = await makeHomework(swarm);
  const warning = dialog(page, 'Students may have this assignment already');
  await button(editor, 'Share').click();
  await button(page, 'Edit the assignment').click();
  await button(editor, 'Move Troubleshooting 18 up').click();
  await button(editor, 'Remove Troubleshooting 18').click();
  await expect(warning).toContainText(
    'Work on “Troubleshooting 18” counts only for students who hand in the earlier version.',
  );
  await page.keyboard.press('Escape');
  await expect(itemsIn(editor)).toHaveText([/Troubleshooting 18/, /Raft consensus/]);
  await button(editor, 'Remove Troubleshooting 18').click();
  await button(warning, 'Change a copy').click();
  await expect(editor.getByLabel('Title')).toHaveValue('Homework 2 (copy)');
  await expect(itemsIn(editor)).toHaveCount(1);
  await button(page, 'Back to Teach').click();
  await button(page, 'Edit the assignment Homework 2').click();
  await button(editor, 'Easy exercise').click();
  await button(warning, 'Change it anyway').click();
  await expect(itemsIn(editor)).toHaveCount(3);
});

test('a kept lesson earns points once a chapter is an exercise @long', async ({ swarm }) => {
  const { page } = swarm;
  await swarm.open();
  await swarm.run('node1', 'docker service scale -d web=2');
  await swarm.advance(15);
  const keep = new KeepPage(swarm);
  await keep.open();
  await page.getByLabel('Lesson title').fill('Fewer tasks');
  await expect(keep.screen).toContainText('Saved under Teach.');
  await page.keyboard.press('Escape');
  await button(page, 'Teach').click();
  await button(page, 'Share as an assignment').click();
  await expect(page.getByRole('dialog')).toContainText('“Fewer tasks” earns no points');
  const id = /^assignment: .+$/m.exec(await download(page))![0];
  await page.keyboard.press('Escape');

  await keep.open();
  await keep.button('Make it an exercise').click();
  await expect(keep.chapter).toContainText('Your solution meets the goals.');
  await page.reload();
  await button(page, 'Teach').click();
  await button(page, 'Share as an assignment').click();
  await expect(page.getByRole('dialog')).toContainText('differs from the lesson as it is now');
  await button(page, 'Edit the assignment').click();
  await button(page, 'Update the copy').click();
  await expect(page.getByText('now has other steps or answers')).toBeVisible();
  await button(page, 'Change it anyway').click();
  await expect(itemsIn(page)).toHaveText([/^Fewer tasks\d+ points$/]);
  await button(page, 'Share').click();
  const file = await download(page);
  expect(file).toContain(id);
  expect(file).toContain('kind: challenge');
  expect(file).toContain('```solution\n');
  expect(file).not.toContain('```do');
});

test('a lesson is played before it is shared, and a problem leads to its line @long', async ({ swarm }) => {
  const { page } = swarm;
  const action = '```do\nnode1: docker service scale -d web=2\n```\n';
  const goal = '```goals\n- { say: Two run, check: { service: wbe, running: 2 } }\n```\n';
  const source = page.getByLabel('Markdown of the lesson');
  const link = page.getByLabel('Link to this assignment');
  await swarm.open();
  await button(page, 'Teach').click();
  await page.getByLabel('Lesson to copy').selectOption({ label: 'Swarm in ten minutes' });
  await button(page, 'Edit a copy').click();
  await source.fill(LESSON + action + goal);
  for (const name of ['Teach', 'Share as an assignment']) await button(page, name).click();
  await expect(page.getByRole('dialog')).toContainText(/Line 11, step “Look”: .*“Two run”.*wbe/, { timeout: 60_000 });
  await expect(link).toBeHidden();
  await button(page, 'Share anyway').click();
  await expect(link).toBeVisible();
  await page.keyboard.press('Escape');

  for (const name of ['Play the solution', 'Go to line 11']) await button(page, name).click();
  await page.keyboard.press(process.platform === 'darwin' ? 'Shift+Meta+ArrowDown' : 'Control+Shift+End');
  await page.keyboard.insertText('- { say: Two run, check: { service: web, running: 2 } }\n```\n');
  await button(page, 'Save as a file').click();
  await expect(page.getByText('The solution of “From afar” works.')).toBeVisible({ timeout: 60_000 });
  expect((await swarm.snapshot()).services[0]!.desired).not.toBe(2);
});

test('a link keeps the cluster and opens once, also when it is pasted into an open tab @long', async ({ swarm }) => {
  const { page } = swarm;
  const homework = dialog(page, 'Homework 2: Raft');
  const replicas = async (): Promise<unknown> => (await swarm.snapshot()).services[0]?.desired;
  await swarm.open();
  await waitForAutosave(page);
  await swarm.run('node1', 'docker service scale -d web=2');
  await page.evaluate((hash) => location.assign(`${hash}).`), savedLink);
  await expect(itemsIn(homework)).toHaveCount(3);
  await expect(homework).toContainText('comes from a link');
  expect(page.url()).not.toContain('#a=');
  expect(await replicas()).toBe(2);

  await page.evaluate((hash) => location.assign(hash.slice(0, -20)), savedLink);
  await expect(page.getByRole('alert')).toContainText('This link is incomplete');
  await page.evaluate((hash) => location.assign(hash), savedLink);
  await expect(homework).toBeVisible();

  await page.goto('about:blank');
  await swarm.openRunning(`./${savedLink}`);
  await expect(homework).toBeVisible();
  expect(await replicas()).toBe(2);
  await page.reload();
  await button(page, 'Learn').click();
  await expect(homework).toBeHidden();
});

test('Open takes the file of an assignment, and reports one with a mistake @long', async ({ swarm }) => {
  const { page } = swarm;
  const file = `---\nassignment: a\ntitle: Week 1\nlessons: [stack]\n---\n`;
  await swarm.open();
  await openFile(page, { name: 'a.md', text: file.replace('stack', 'gone') });
  await expect(page.getByRole('alert')).toContainText('has no lesson “gone”');
  await openFile(page, { name: 'week.md', text: file }, 'Do the assignment');
  await expect(dialog(page, 'Week 1')).toContainText('comes from week.md');
});

test.describe('?lesson=URL', () => {
  const files: Record<string, string> = {
    '/lesson.md': `${LESSON}\n## Look again\n\nStill nothing.\n`,
    '/test.md': readFileSync(savedFile('../saved-v2/scored.lesson.md'), 'utf8'),
    '/closed.md': LESSON,
    '/page.md': '<!DOCTYPE html>',
    '/large.md': '#'.repeat(4_000_001),
    '/notes.md': '---\nswarmscopeLesson: 2\ntitel: Notes\n---\n',
  };
  const requests: IncomingHttpHeaders[] = [];
  const server = createServer(({ url = '', headers }, response) => {
    requests.push(headers);
    if (url !== '/closed.md') response.setHeader('Access-Control-Allow-Origin', '*');
    response.writeHead(url in files ? 200 : 404).end(files[url]);
  });
  let host = '';
  test.beforeAll(async () => {
    await once(server.listen(0, '127.0.0.1'), 'listening');
    host = `127.0.0.1:${(server.address() as AddressInfo).port}`;
  });
  test.afterAll(() => server.close().closeAllConnections());

  test('opens a test as homework without credentials, names its host and keeps the cluster', async ({
    swarm,
    context,
  }) => {
    const { page } = swarm;
    await context.addCookies([{ name: 'login', value: 'mine', url: `http://${host}` }]);
    await swarm.open();
    await waitForAutosave(page);
    await swarm.run('node1', 'docker service scale -d web=2');
    await swarm.openRunning(`./?lesson=http://${host}/test.md`);
    await expect(page.getByRole('dialog')).toContainText(`comes from ${host}`);
    expect(page.url()).not.toContain('lesson=');
    expect((await swarm.snapshot()).services[0]!.desired).toBe(2);
    expect(requests.map(({ cookie, referer }) => [cookie, referer])).toEqual([[undefined, undefined]]);
  });

  test('starts a plain lesson at once, names its host once, and lets it be handed in @long', async ({ swarm }) => {
    const { page } = swarm;
    const homework = new HomeworkPage(swarm);
    const { lesson } = homework;
    const link = `./?lesson=http://${host}/lesson.md`;
    await swarm.openRunning(link);
    await expect(lesson.region).toContainText(`This lesson comes from ${host}`);
    await homework.next();
    await expect(lesson.step).toHaveText('Look again');
    await expect(lesson.region).not.toContainText(host);

    await swarm.openRunning(link);
    await expect(page).toHaveURL(/\?lesson=own-\w+&step=2$/);
    await expect(lesson.step).toHaveText('Look again');
    await button(page, 'Learn').click();
    await expect(button(page, 'Remove From afar')).toHaveCount(1);
    await expect(page.getByRole('region', { name: 'Your assignments' })).toBeHidden();
    await page.keyboard.press('Escape');

    await lesson.button('Finish').click();
    await lesson.button('Start as an assignment').click();
    await homework.enterName('Ada');
    await homework.take('From afar');
    await homework.next();
    await expect(lesson.region).not.toContainText(host);
    await swarm.openRunning(link);
    expect(JSON.parse((await homework.handIn()).text)).toMatchObject({
      name: 'Ada',
      assignment: { id: 'lesson-from-afar' },
      items: { 'own-from-afar': {} },
    });
  });

  test('names the cause of a failure, and takes the file instead @long', async ({ swarm }) => {
    const { page } = swarm;
    const causes = { missing: 'status 404', closed: 'CORS', page: 'HTML page', large: '4000 kB', notes: 'Line ' };
    for (const [name, cause] of Object.entries(causes)) {
      await page.goto(`./?lesson=http://${host}/${name}.md`);
      await expect(dialog(page, 'The link could not be opened').getByRole('alert')).toContainText(cause);
    }
    await button(page, 'Open a file or My work').click();
    await chooseIn(dialog(page, 'Open'), 'Choose files', { name: 'a.md', text: LESSON }, 'Do it as an assignment');
    await expect(dialog(page, 'From afar')).toBeVisible();
    expect(page.url()).not.toContain('lesson=');
    // The browser logs the requests that failed.
    expect(swarm.errors.splice(0).filter((error) => error.startsWith('uncaught'))).toEqual([]);
  });
});

test('a phone has Teach under More @long', async ({ swarm }) => {
  const { page } = swarm;
  await page.setViewportSize({ width: 390, height: 844 });
  await swarm.open();
  await button(page, 'More').click();
  await page.getByRole('menuitem', { name: 'Teach' }).click();
  await expect(button(dialog(page, 'Teach'), 'Make an assignment')).toBeVisible();
});
